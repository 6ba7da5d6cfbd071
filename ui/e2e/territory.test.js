// A clerk uploads the land bureau's villages in a real county.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { beFirst } from './enrol.js';
import { OwnCounty } from './own.js';
import { shot } from './shots.js';

const strangers = [];
const failures = [];
let county;
let browser;
let page;

before(async () => {
  county = await OwnCounty.start(['hancun-post', 'xinzhuang']);
  browser = await open(county.home);
  page = await device(browser, { viewport: { width: 1280, height: 800 } }, strangers);
  page.on('pageerror', (e) => failures.push(String(e)));
  await beFirst(page, county.first);
});

after(async () => {
  await browser?.close();
  await county?.stop();
});

function village(XZQMC, XZQDM, lon, lat) {
  const ring = [[-1, -1], [1, -1], [1, 1], [-1, 1], [-1, -1]].map(([x, y]) => [lon + 0.004 * x, lat + 0.004 * y]);
  return { type: 'Feature', properties: { XZQMC, XZQDM }, geometry: { type: 'Polygon', coordinates: [ring] } };
}

const upload = (...features) =>
  page.getByLabel(/选择边界文件|换一个文件/).setInputFiles({ name: '村界.geojson', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify({ type: 'FeatureCollection', features })) });
const button = (name) => page.getByRole('button', { name, exact: true });

test('villages from 百度 are converted and added, after another admin was first', { timeout: 300_000 }, async () => {
  await page.goto(new URL('#areas.tab', page.url()).href); // a link from before the tabs became one
  await page.getByText(/共 9 个村或网格，其中 0 个有边界/).waitFor();
  await upload(village('ÐÁÍÍ´å', '131023101201', 116.5, 39.32));
  await page.getByText(/乱码.*应当是“辛屯村”/).waitFor();

  await upload(village('辛屯村', '131023101201', 116.51233, 39.327336), village('张永村', '131023101202', 116.499669, 39.320861), village('西庄村', '131023101209', 116.4875, 39.3322));
  await page.getByText(/辛屯村站不在辛屯村之内/).waitFor();
  await page.getByText(/张永村站不在张永村之内/).waitFor(); // it has no box
  assert.equal(await button('保存辖区').count(), 0);
  assert.deepEqual(await violations(page), []);
  await shot(page, 'shifted');
  await button('按百度地图的坐标换算').click();
  await page.getByText('新增 1 个区域：西庄村').waitFor();

  await page.getByLabel('文件里没有的区域').selectOption('replace');
  await page.getByText(/会被删除：.*仙人桥村/).waitFor();
  await page.getByText(/将不在任何村或网格内.*曹家务乡派出所/).waitFor(); // nor has this
  assert.ok(await button('保存辖区').isDisabled());
  await shot(page, 'replacing');
  await button('保留现有的，只添加文件里的').click();
  await page.getByText(/会被删除/).first().waitFor({ state: 'detached' });

  // Somebody else adds a village before she saves.
  const mine = page;
  [page] = await Promise.all([mine.waitForEvent('popup'), mine.evaluate(() => void window.open(location.href))]); // with this tab's session
  await upload(village('东庄村', '131023101210', 116.55, 39.34));
  await button('保存辖区').click();
  await page.getByText('已生效').waitFor();
  page = mine;
  await button('保存辖区').click();
  await page.getByText(/刚被别人改过/).waitFor();
  await page.setViewportSize({ width: 390, height: 844 });
  await shot(page, 'phone');
  await button('保存辖区').click();
  await page.getByText('已生效').waitFor();
  await page.getByText(/共 11 个村或网格，其中 4 个有边界/).waitFor();
  assert.deepEqual([...failures, ...strangers], []);
});
