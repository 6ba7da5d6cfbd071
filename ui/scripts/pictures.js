// Plays the demo county and writes the manual's and the README's pictures of its screens into ui/manual: make pictures.
// The pictures are compiled into the program, so they are lossy and small.
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { device, open } from '../e2e/chromium.js';
import { County } from '../e2e/county.js';
import { select } from '../e2e/desk.js';
import { matter } from '../e2e/firstpage.js';
import { choose } from '../e2e/front.js';
import { xinzhuang } from '../e2e/seats.js';

const path = (name) => fileURLToPath(new URL(name, import.meta.url));
const [post, village] = ['hancun-post', 'xinzhuang'];

const screen = { viewport: { width: 1280, height: 800 } };
// The manual's page.css shows a picture named *-narrow.webp at the phone's own width.
const handset = { viewport: { width: 390, height: 760 }, deviceScaleFactor: 1.5, hasTouch: true };

const press = (within, name) => within.getByRole('button', { name, exact: typeof name === 'string' }).click();

async function picture(page, name, clip) {
  await page.mouse.move(0, 0);
  await page.waitForTimeout(2500); // a map does not say when it has drawn its tiles
  await page.screenshot({ path: path(`../manual/${name}.webp`), quality: 70, animations: 'disabled', clip });
}

/** Opens a station's page on a new device, in the light theme, which prints well. */
async function visit(station, address, options) {
  const page = await device(browser, options, []);
  await page.addInitScript(() => localStorage.setItem('hive.theme', 'light'));
  await page.goto(county.at(station, address));
  return page;
}

async function onDuty(station, address, options) {
  const page = await visit(station, address, options);
  await press(page, '开始值守');
  await press(page, '听到了');
  return page;
}

/** Signs in at a station's API, and returns a function that posts to it. */
async function as(station, who) {
  const send = async (route, body, headers) => {
    const answer = await fetch(county.at(station, route), {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', Prefer: 'wait=10', ...headers },
      body: JSON.stringify(body),
    });
    if (!answer.ok) throw new Error(`${route}: ${answer.status} ${await answer.text()}`);
    return answer.json();
  };
  const { token } = await send('/v1/session', who);
  return (route, body) => send(route, body, { Authorization: `Bearer ${token}` });
}

/** The README's picture: the demo's first page in the middle of its story. */
async function search() {
  const page = await visit(post, '/', { viewport: { width: 1280, height: 1000 }, deviceScaleFactor: 1.5 });
  await press(page, /看一遍/);
  await page.getByText(/^民警王强到了/).waitFor({ timeout: 180_000 });
  const { y, height } = await page.getByRole('region', { name: '一个下午的辛屯村' }).boundingBox();
  await picture(page, 'led-search', { x: 0, y: y - 8, width: 1280, height: height + 16 });
}

/** Small matters that are settled before the first picture, so that the history and the village's page are not empty. */
async function morning() {
  for (const scenario of ['leak', 'lamp', 'mediation', 'proposal']) {
    await promisify(execFile)(path('../../bin/hive'), ['replay', scenario, '--url', county.at(post, ''), '--speed', '1000000']);
  }
  const page = await visit(post, '/history?person=disp-li', screen);
  await page.getByRole('region', { name: '各地' }).waitFor();
  await picture(page, 'history');
}

async function office() {
  const page = await visit(post, '/admin?person=admin-yu', screen);
  const tab = (name) => press(page.getByRole('navigation'), name);
  const admin = await as(post, { person: 'admin-yu' });
  await admin('/v1/stations', { do: 'add', name: '柳河村', township: '韩村镇', place: '116.62, 39.25', datum: 'wgs84' });
  await tab('人员');
  await press(page, /^王强/);
  await picture(page, 'office');
  await tab('村庄网格');
  await press(page, /^辛屯村/);
  await page.getByLabel('新的网格或街巷').fill('东街、西街、后街');
  await press(page, '添加街巷');
  await page.getByRole('button', { name: /^后街/ }).waitFor();
  await tab('人员');
  await press(page, /^何春生/);
  await page.getByLabel('范围').selectOption({ label: '辛屯村东街' });
  await press(page, '保存修改');
  await page.getByText('已生效').waitFor();
  await tab('村庄网格');
  await press(page, /^辛屯村/);
  await page.getByRole('main').getByText('何春生').waitFor();
  await picture(page, 'streets');
  await tab('规则');
  await press(page, /^火情/);
  await picture(page, 'rules');
  await tab('站点');
  await page.getByRole('article').first().waitFor();
  await picture(page, 'watching');
  await press(page, '配对设备');
  await page.getByLabel('配对码').fill('123 456 789');
  await page.getByRole('dialog').getByRole('button', { name: /柳河/ }).click();
  await picture(page, 'boxes');
}

async function residents() {
  const cadre = await visit(village, '/patrol?person=cadre-tian', handset);
  await press(cadre, '发通知');
  await cadre.getByLabel(/^通知内容/).fill('明天上午八点到十二点停水，请提前存水。');
  await press(cadre, '发布');
  const kiosk = await onDuty(village, '/kiosk', screen);
  await kiosk.getByRole('button', { name: /^村里通知/ }).waitFor();
  await picture(kiosk, 'kiosk');
  const resident = await visit(post, `/report#for=${village}`, handset);
  await resident.getByRole('button', { name: /^村里通知/ }).waitFor();
  await picture(resident, 'report-narrow');
  await choose(resident, 'public_facility');
  await press(resident, '确认上报');
}

async function quarrel() {
  const kiosk = await as(village, { kiosk: true });
  const answers = { about: 'neighbours', blows: 'no', first: 'village' };
  await kiosk('/v1/alerts', { category: 'dispute', note: '邻居的柴垛堵了过道，两家吵起来了', answers });
  const worker = await onDuty(village, '/patrol?person=grid-zhou', handset);
  await matter(worker, /柴垛/).click();
  await press(worker, '我来办');
  await worker.getByRole('button', { name: '说和了' }).waitFor();
  await picture(worker, 'village-narrow');
}

async function fire() {
  const located = { ...handset, geolocation: { longitude: 116.497, latitude: 39.319, accuracy: 10 }, permissions: ['geolocation'] };
  const phone = await onDuty(village, '/patrol?person=vol-lin', located);
  const desk = await onDuty(post, '/dispatch?person=disp-li', screen);
  const dispatcher = await as(post, { person: 'disp-li' });
  const place = { ...xinzhuang, words: '老槐树下' };
  const { incident } = await dispatcher('/v1/alerts', { category: 'fire', place, note: '柴房起火，屋里没有人' });
  for (const person of ['officer-wang', 'leader-zhang']) {
    await (await as(post, { person }))(`/v1/incidents/${incident}/events`, { kind: 'accepted' });
  }
  await phone.getByRole('alertdialog').getByRole('button', { name: '我去' }).waitFor();
  await picture(phone, 'phone-narrow');
  await press(phone, '我去');
  await select(desk, /着火了/);
  await picture(desk, 'desk');
}

/** It comes last, because its drill would be in the other pictures. */
async function inputs() {
  const admin = await as(post, { person: 'admin-yu' });
  const add = (name, station, category, more) => admin('/v1/inputs', { name, station, category, ...more });
  const smoke = await add('敬老院厨房烟感', village, 'fire', { place: { words: '敬老院厨房' }, silent_minutes: 26 * 60 });
  const camera = await add('小学后门摄像头', village, 'security', { place: { words: '小学后门' } });
  await add('县热线平台', post, 'other');
  await admin(`/v1/inputs/${camera.id}`, { do: 'pause' });
  await fetch(`${smoke.url}/alive`, { method: 'POST' });
  const gate = await add('门卫室按钮', village, 'panic', { place: { words: '小学门卫室' } });
  const page = await visit(post, '/admin?person=admin-yu#inputs.tab', screen);
  await press(page, /^门卫室按钮/);
  await press(page, '测试');
  await page.getByText(/^请现在按/).waitFor();
  await fetch(gate.url, { method: 'POST' });
  await page.getByText(/^演练已收到/).waitFor();
  await picture(page, 'inputs');
}

const browser = await open();
let county;

/** Plays scenes one after the other in a new demo county. */
async function play(...scenes) {
  county = await County.start();
  try {
    for (const scene of scenes) {
      await scene();
      await Promise.all(browser.contexts().map((context) => context.close()));
    }
  } finally {
    await county.stop();
  }
}

try {
  await play(search);
  await play(morning, office, residents, quarrel, fire, inputs);
} finally {
  await browser.close();
}
