// The office imports villages, adds one on the map, corrects a station and removes a village, in a real county.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { allButColours, violations } from './axe.js';
import { device, open } from './chromium.js';
import { agree, beFirst, invite, phone } from './enrol.js';
import { OwnCounty } from './own.js';
import { shot } from './shots.js';

const failures = [];

let county;
let browser;
before(async () => {
  county = await OwnCounty.start(['hancun-post']);
  browser = await open(county.home);
});
after(async () => {
  await browser?.close();
  await county?.stop();
});

/** 400 villages as 高德 places them, with their township in the first row of each. The last is far from the post. */
function villages() {
  const rows = Array.from({ length: 400 }, (_, k) => [k + 1, k % 200 ? '' : ['韩村镇', '曹家务乡'][k / 200], `新${k % 200}村`, 116.4 + (k % 20) / 80, 39.2 + Math.floor(k / 20) / 100]);
  rows[399][2] = '远方村';
  return { name: '村名单.csv', mimeType: 'text/csv', buffer: Buffer.from(['序号,乡镇,村名,经度,纬度', ...rows].join('\r\n')) };
}

let page;

test('villages exist before their boxes', async () => {
  page = await device(browser, { viewport: { width: 1280, height: 800 } }, failures);
  page.on('pageerror', (e) => failures.push(String(e)));
  const click = (name) => page.getByRole('button', { name, exact: true }).click();
  const choose = async (name) => {
    await page.getByRole('searchbox', { name: '查找村、网格或街巷' }).fill(name);
    await page.getByRole('button', { name }).click();
  };
  await beFirst(page, county.first);
  await click('村庄网格');

  await click('从表格导入');
  await page.getByLabel('选择名单文件').setInputFiles(villages());
  await page.getByText('请先选择坐标是从哪里来的').waitFor();
  await page.getByLabel('坐标来源').first().selectOption({ label: '高德或腾讯地图' });
  await click('确认导入');
  await page.getByText('导入完成：新增 400 条').waitFor();
  await click('返回村庄网格');
  await page.getByText('共 406 个村、0 个网格；1 个站点已装设备').waitFor(); // three stand within the borders of the county's nine
  await shot(page, 'villages');

  await click('添加村庄');
  await page.getByLabel('名称').fill('南河村');
  await page.locator('.leaflet-container').click({ position: { x: 200, y: 150 } });
  await shot(page, 'add');
  assert.deepEqual(await violations(page, allButColours), []);
  await click('保存');
  await page.getByText('已添加“南河村”').waitFor();

  await choose('韩村镇派出所');
  await page.getByLabel('经纬度').fill('116.56,39.33');
  await page.getByLabel('坐标来源').selectOption({ label: '百度地图' });
  await click('保存');
  await page.getByRole('dialog').getByText('家在那里的人今后按新位置接到报警').waitFor();
  await click('确定');
  await page.getByText('已保存“韩村镇派出所”').waitFor();

  await page.setViewportSize({ width: 390, height: 844 });
  await choose('南河村');
  await shot(page, 'phone');
  await click('删除');
  await click('确定');
  await page.getByText('没有符合的村或站点').waitFor();
  assert.deepEqual(failures, []);
});

test('a mistyped village is pointed out, and an abandoned edit does not pass for saved', async () => {
  const click = (name) => page.getByRole('button', { name, exact: true }).click();
  const choose = async () => {
    await page.getByRole('searchbox', { name: '查找村、网格或街巷' }).fill('迷路村');
    await page.getByRole('button', { name: '迷路村' }).click();
  };
  await page.setViewportSize({ width: 1280, height: 800 });
  await click('添加村庄');
  await page.getByLabel('名称').fill('迷路村');
  await page.getByLabel('乡镇', { exact: true }).fill('寒村镇');
  await page.getByLabel('经纬度').fill('117.8,39.3');
  await page.getByLabel('坐标来源').selectOption({ label: '高德或腾讯地图' });
  await page.evaluate(() => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillText = function (words, ...at) {
      if (words === '迷路村' && !this.canvas.closest('form')) globalThis.strayNamed = true;
      fillText.call(this, words, ...at);
    };
  });
  await click('保存');
  await page.getByText(/已添加“迷路村”.*公里.*和“韩村镇”很像/).waitFor();
  await page.waitForFunction(() => globalThis.strayNamed);
  await shot(page, 'stray');

  await choose();
  await page.getByLabel('经纬度').fill('村东头');
  await click('保存');
  await page.getByText('不是一个位置').waitFor();
  await page.reload();
  await click('村庄网格');
  await choose();
  await page.getByText('未保存', { exact: true }).waitFor();
  await page.setViewportSize({ width: 390, height: 844 });
  await shot(page, 'unsaved');
  await click('放弃修改');
  assert.match(await page.getByLabel('经纬度').inputValue(), /^117\.79/);
  assert.equal(await page.getByText('未保存', { exact: true }).count(), 0);
  await click('关闭');

  await page.setViewportSize({ width: 1280, height: 800 });
  await click('人员');
  await page.getByRole('option', { name: '新7村（曹家务乡）' }).waitFor({ state: 'attached' });
  assert.deepEqual(failures, []);
});

test('a volunteer of a village without a box hears a fire there', async () => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.getByRole('button', { name: '人员', exact: true }).click();
  const { link } = await invite(page, { name: '韩梅', station: '远方村', role: '志愿者' });
  const hers = await device(browser, { ...phone, permissions: [] }, failures);
  await hers.goto(link);
  await agree(hers);
  await hers.goto(county.at('hancun-post', '/patrol'));
  await hers.getByText('已连接').waitFor();

  await county.invitation('hancun-post', '韩梅'); // signs the admin in for the API
  const dispatcher = await county.as('disp-li');
  const { place } = (await dispatcher.get('/v1/stations')).planned.find((s) => s.name === '远方村');
  await dispatcher.post('/v1/alerts', { category: 'fire', place: { lon: place.lon + 0.003, lat: place.lat } });
  const alarm = hers.getByRole('alertdialog', { name: /着火了/ });
  await alarm.getByText(/远方村/).first().waitFor();
  await shot(hers, 'alarm');
  assert.deepEqual(failures, []);
});
