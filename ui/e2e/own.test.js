// The main scenario in a real county: everybody authenticates, and the police post fails in the middle of it.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { device, open } from './chromium.js';
import { send } from './desk.js';
import { beFirst, enrolPhone, invite, phone, setPassword } from './enrol.js';
import { raise } from './front.js';
import { more, numberAndPIN, stayAt } from './receipt.js';
import { atLastVillage, OwnCounty } from './own.js';
import { shot } from './shots.js';
import { until } from './until.js';

const desk = { viewport: { width: 1440, height: 900 } };
/** 徐芳's position, between the two villages. */
const westEnd = { longitude: 116.49559, latitude: 39.32036 };
const atPost = { longitude: 116.52323, latitude: 39.32811 };

let county;
let browser;
const strangers = [];
const failures = [];

before(async () => {
  county = await OwnCounty.start();
  browser = await open(county.home);
});

after(async () => {
  await browser?.close();
  await county?.stop();
});

const at = async (options) => {
  const page = await device(browser, options, strangers);
  page.on('pageerror', (e) => failures.push(`${page.url()}: ${e}`));
  return page;
};
const tones = (page) => page.evaluate(() => Number(document.documentElement.dataset.tones ?? 0));
const queue = (page) => page.getByRole('region', { name: '警情队列' });

test('people enrol in a county, handle one incident, and a phone keeps working when the post fails', { timeout: 300_000 }, async () => {
  const admin = await at(desk);
  await beFirst(admin, county.first);
  await shot(admin, 'admin');
  const li = await invite(admin, { name: '李静', station: '韩村镇派出所', role: '调度员' });
  const wang = await invite(admin, { name: '王强', station: '韩村镇派出所', role: '民警' });
  const xu = await invite(admin, { name: '徐芳', station: '张永村站', role: '志愿者', phone: '13800000002' });
  await shot(admin, 'invited');

  const dispatch = await at(desk);
  await dispatch.goto(li.link);
  await setPassword(dispatch, 'lijing');
  await dispatch.getByRole('button', { name: '开始值守' }).or(queue(dispatch)).first().waitFor();
  await dispatch.getByText('已连接').waitFor();
  await shot(dispatch, 'dispatch');

  const officer = await at({ ...phone, geolocation: atPost });
  await enrolPhone(officer, wang.link);
  const volunteer = await at({ ...phone, geolocation: westEnd, serviceWorkers: 'allow' });
  await enrolPhone(volunteer, xu.link, (name) => shot(volunteer, name));
  await volunteer.getByText('位置：设备定位').waitFor();
  await shot(volunteer, 'patrol');

  // A kiosk in one village raises an alert, a phone in the next village sounds, and the dispatcher sends an officer.
  const kiosk = await at(desk);
  await kiosk.goto(county.kiosk('xinzhuang'));
  await raise(kiosk, 'missing');
  const alarm = volunteer.getByRole('alertdialog', { name: /走丢了/ });
  await alarm.waitFor();
  await shot(volunteer, 'alarm');
  await alarm.getByRole('button', { name: '我去' }).click();
  await queue(dispatch).getByRole('button', { name: /走丢了/ }).click();
  const detail = dispatch.getByRole('region', { name: '警情详情' });
  await detail.getByRole('listitem').filter({ hasText: '徐芳' }).filter({ hasText: '答应去' }).first().waitFor();
  await send(dispatch, '王强');
  await officer.waitForFunction(() => document.documentElement.dataset.tone === 'assigned');
  await shot(dispatch, 'sent');
  await stayAt(kiosk);

  // Once her phone has its offline copy, all stations except her own village's fail, including the one that served her page.
  await volunteer.waitForFunction(() => navigator.serviceWorker.controller);
  for (const station of ['caojiawu-works', 'hancun-post', 'caojiawu-post', 'xinzhuang']) await county.kill(station);
  await atLastVillage(volunteer);
  await volunteer.reload();
  await atLastVillage(volunteer);
  await shot(volunteer, 'post-dead');
  await stayAt(kiosk);
  await dispatch.keyboard.press(':');
  await dispatch.keyboard.type('D wq');
  await dispatch.getByText(/查不到谁能去.*打电话/).waitFor();
  await shot(dispatch, 'desk-alone');
  const before = await tones(volunteer);
  const own = await at(desk);
  await own.goto(county.kiosk('zhangyong'));
  await own.getByRole('button', { name: /^知道了/ }).click();
  await raise(own, 'fire');
  await volunteer.getByRole('alertdialog', { name: /着火了/ }).waitFor();
  await until(async () => (await tones(volunteer)) > before); // it sounds

  // The first kiosk's visit goes on at that station. The second checks a PIN without any post.
  await atLastVillage(kiosk);
  await more(kiosk, '找到了', '是，找到了');
  await kiosk.getByText(/您说人找到了/).waitFor();
  const digits = await numberAndPIN(own);
  await own.getByRole('button', { name: '回首页' }).click();
  await own.getByRole('button', { name: /查进度/ }).click();
  await own.keyboard.type(digits);
  await more(own);
  await own.getByRole('button', { name: '报错了' }).waitFor();
});

test('no page failed or sent a request to another host', () => {
  assert.deepEqual({ failures, strangers }, { failures: [], strangers: [] });
});
