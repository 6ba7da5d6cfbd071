// The office sees a real county's stations: a kiosk that sounds, a telephone line, and a box whose plug is pulled.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { allButColours, violations } from './axe.js';
import { device, open } from './chromium.js';
import { agree, beFirst, password, phone } from './enrol.js';
import { startGateway } from './gateway.js';
import { OwnCounty } from './own.js';
import { shot } from './shots.js';
import { recordPhrase } from './voice.js';

const failures = [];

let county;
let browser;
let gateway;
before(async () => {
  county = await OwnCounty.start(['hancun-post', 'xinzhuang'], ['xinzhuang']);
  gateway = await startGateway();
  await county.configure('hancun-post', gateway.settings);
  browser = await open(county.home);
});
after(async () => {
  gateway?.stop();
  await browser?.close();
  await county?.stop();
});

/** The admin enrols his phone from the stations page, and opens the link of a push there. */
async function setUpPhone(desk) {
  await desk.getByRole('button', { name: '设置手机提醒' }).click();
  const link = await desk.getByRole('dialog', { name: '设置手机提醒' }).getByLabel(/^链接/).inputValue();
  await desk.getByRole('button', { name: '关闭' }).click();
  const own = await device(browser, phone, failures);
  await own.goto(link);
  await agree(own);
  await own.goto(new URL('/admin#health.tab', link).href);
  await own.getByRole('button', { name: /于工/ }).click();
  await own.getByRole('button', { name: '设置手机提醒' }).click();
  await own.getByRole('dialog', { name: '锁屏响铃' }).getByRole('button', { name: /装好了/ }).click();
  await own.getByRole('heading', { name: /^2\/4/ }).waitFor();
  await own.getByRole('button', { name: '以后再说' }).click();
  await own.getByText('还收不到提醒').waitFor({ state: 'detached' });
  await own.close();
}

/** The session ends at the station. The page asks for the password, says nothing else, and then has what it was reading. */
async function signInAgain(page) {
  const reading = await page.waitForRequest('**/v1/changes/waiting');
  await page.evaluate((Authorization) => fetch('/v1/session', { method: 'DELETE', headers: { Authorization } }), reading.headers().authorization);
  await page.reload();
  const dialog = page.getByRole('dialog', { name: '重新登录' });
  await dialog.getByLabel('密码', { exact: true }).fill(password);
  await shot(page, 'sign-in-again');
  assert.deepEqual((await page.getByRole('alert').allTextContents()).filter(Boolean), []);
  await page.keyboard.press('Enter');
  await page.getByRole('region', { name: '人员名单' }).getByText('于工').waitFor();
}

/** The admin records what the post's line lacks, and has it call his phone. */
async function setUpLine(page) {
  const click = (name) => page.getByRole('button', { name, exact: true }).click();
  const [post, dialog] = [page.getByRole('article', { name: '韩村镇派出所' }), page.getByRole('dialog')];
  await post.getByText('缺录音，未启用').waitFor();
  assert.doesNotMatch(await page.getByRole('article', { name: '辛屯村站' }).innerText(), /电话/);
  await shot(page, 'line-unused');
  await click('去录音');
  for (const name of ['警情', '按键提示', '不用去了']) {
    const row = page.getByRole('listitem').filter({ has: page.getByText(name, { exact: true }) });
    await row.getByText('没录').click();
    await recordPhrase(page);
    await row.getByText('已录').waitFor();
  }
  await click('站点');
  await click('试打电话');
  await dialog.getByLabel('您手边的手机号').fill('13800138000');
  await click('开始测试');
  await dialog.getByText('有不确定的项目').waitFor();
  await dialog.getByText('应答检测').waitFor(); // this gateway answers as soon as it has dialled
  await shot(page, 'line-test');
  await page.keyboard.press('Escape');
  assert.match(await post.innerText(), /电话线路\s*正常\s*可同时打\s*30 个电话\s*今天还能打\s*300 个电话/);
  county.command(['login', `http://127.0.0.1:${county.base}`], `yu\n${password}\n`);
  assert.match(county.command(['status']), /(works|正常) +30 +300/);
}

/** The admin looks for the boxes that use the most. The one that has fallen silent keeps its figure. */
async function sortByTraffic(page) {
  await page.getByLabel('只看').selectOption('heavy');
  await page.getByText('只算站点之间的流量').waitFor();
  const [box, post] = await page.getByRole('article').allInnerTexts();
  assert.match(box, /^辛屯村站[^]*本月站间流量\s*(不到 )?\d+ MB/);
  assert.match(post, /^韩村镇派出所[^]*本月站间流量/);
  await shot(page, 'traffic-phone');
  await page.setViewportSize({ width: 1280, height: 800 });
  await shot(page, 'traffic');
  await page.setViewportSize({ width: 390, height: 844 });
}

test('the stations page follows a box by itself', async () => {
  const [page, kiosk] = [await device(browser, { viewport: { width: 1280, height: 800 } }, failures), await device(browser, {}, failures)];
  page.on('pageerror', (e) => failures.push(String(e)));
  const click = (name) => page.getByRole('button', { name, exact: true }).click();
  await kiosk.goto(county.kiosk('xinzhuang'));
  await kiosk.getByRole('heading', { level: 1 }).click();
  await beFirst(page, county.first);
  await signInAgain(page);
  await click('站点');
  const stations = page.getByRole('article');
  await stations.filter({ hasText: '辛屯村站' }).getByText('已打开，有声音').waitFor();
  await page.getByText('共 5 个：').waitFor();

  await setUpLine(page);
  await setUpPhone(page);

  await county.kill('xinzhuang');
  await stations.first().getByText('村干部或网格员').waitFor({ timeout: 120_000 });
  await shot(page, 'health');
  assert.deepEqual(await violations(page, allButColours), []);
  await page.setViewportSize({ width: 390, height: 844 });
  await shot(page, 'phone');
  assert.ok((await stations.first().boundingBox()).y < 844 / 2, 'the controls leave half of the screen to the stations');
  await page.getByLabel('只看').selectOption('planned');
  assert.equal(await stations.count(), 3);
  await sortByTraffic(page);

  await page.getByLabel('只看').selectOption('silent');
  await click('地图');
  await page.locator('.leaflet-container').waitFor();
  await stations.getByText('村干部或网格员').waitFor();
  await shot(page, 'map');
  await page.setViewportSize({ width: 1366, height: 768 });
  await shot(page, 'map-desk');
  assert.ok((await page.locator('.leaflet-container').boundingBox()).height > 500);
  assert.deepEqual(failures, []);
});
