// A post is cut off from the other voters. Its office says what is waiting, and catches up when they are back.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { password } from './enrol.js';
import { OwnCounty } from './own.js';
import { shot } from './shots.js';
import { until } from './until.js';

const [post, ...others] = ['hancun-post', 'xinzhuang', 'caojiawu-post'];

const road = { type: 'Feature', properties: { highway: 'primary' }, geometry: { type: 'LineString', coordinates: [[116.3, 39.2], [116.7, 39.5]] } };
const roads = { name: '道路.geojson', mimeType: 'application/geo+json', buffer: Buffer.from(JSON.stringify({ type: 'FeatureCollection', features: [road] })) };

let county;
let browser;
before(async () => {
  county = await OwnCounty.start([post, ...others], [], ['--voters', [post, ...others].join()]);
  browser = await open(county.home);
});
after(async () => {
  await browser?.close();
  await county?.stop();
});

test('a waiting change is named after a reload, and shows when it is recorded', { timeout: 300_000 }, async () => {
  const admin = await county.as();
  await until(async () => (await admin.get('/v1/mesh')).cells[0].voters.length === 3);
  const page = await device(browser, { viewport: { width: 390, height: 844 } }, []);
  const press = (name) => page.getByRole('button', { name, exact: true }).click();
  const add = async (name) => {
    await press('添加人员');
    await page.getByLabel('姓名', { exact: true }).fill(name);
    await press('添加');
  };
  await page.goto(county.at(post, '/admin'));
  await page.getByLabel(/^登录名/).fill('yu');
  await page.getByLabel('密码', { exact: true }).fill(password);
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: /于工/ }).waitFor();

  await Promise.all(others.map((s) => county.kill(s)));
  await add('李一');
  const line = page.getByText(/本站有 1 项更改在等待记入县记录：.*的人员/);
  await line.waitFor();
  await page.reload();
  await line.waitFor();

  await add('李二');
  const refusal = page.getByRole('alert').filter({ hasText: '上一次更改还在等待' });
  await refusal.waitFor();
  await shot(page, 'phone');
  const [above, shown] = [await line.boundingBox(), await refusal.boundingBox()];
  assert.ok(shown.y >= above.y + above.height && shown.y + shown.height <= 844, `the refusal is at ${shown.y}`);
  assert.deepEqual(await violations(page), []);

  await page.setViewportSize({ width: 1280, height: 800 });
  await shot(page, 'desk');

  await press('底图');
  for (const title of ['图一', '图二']) {
    await page.locator('input[type=file]').setInputFiles(roads);
    await page.getByLabel('这张图叫什么').fill(title);
    await page.getByLabel(/^数据是谁的/).fill('县自然资源局');
    await press('预览');
    await press('启用');
    await page.getByText(/2 项更改.*的人员、底图/).waitFor();
  }
  await page.getByRole('region', { name: /预览/ }).getByText(/上一次更改还在等待/).waitFor();

  await Promise.all(others.map((s) => county.begin(s)));
  await page.getByText(/本站有 \d 项更改/).waitFor({ state: 'detached' });
  await page.getByText('现在的底图 图一').waitFor();
  await press('启用');
  await page.getByText(/对比已经更新/).waitFor();
  await shot(page, 'map');
  await press('启用');
  await page.getByRole('heading', { name: '图二' }).waitFor();

  await press('人员');
  await page.getByRole('button', { name: /李一/ }).waitFor();
  assert.equal(await page.getByLabel('姓名', { exact: true }).inputValue(), '李二');

  // The station shows a number in another spelling than it was typed in.
  await page.getByRole('button', { name: /李一/ }).click();
  await page.locator('input[type=tel]').fill('+86 138-0013-８００１');
  await press('保存修改');
  await page.getByText('已生效').waitFor();

  await page.route(/AuditPart/, (route) => route.abort());
  await press('审计记录');
  await page.getByText(/这一页没能打开/).waitFor();
  await shot(page, 'offline');
  await page.unroute(/AuditPart/);
  await press('刷新');
  await page.getByText(/李一/).filter({ visible: true }).first().waitFor();
});
