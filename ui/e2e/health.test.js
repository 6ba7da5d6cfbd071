// The office sees a real county's stations: a kiosk that sounds, and a box whose plug is pulled.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { allButColours, violations } from './axe.js';
import { device, open } from './chromium.js';
import { beFirst } from './enrol.js';
import { OwnCounty } from './own.js';
import { shot } from './shots.js';

const failures = [];

let county;
let browser;
before(async () => {
  county = await OwnCounty.start(['hancun-post', 'xinzhuang'], ['xinzhuang']);
  browser = await open(county.home);
});
after(async () => {
  await browser?.close();
  await county?.stop();
});

test('the stations page follows a box by itself', async () => {
  const [page, kiosk] = [await device(browser, { viewport: { width: 1280, height: 800 } }, failures), await device(browser, {}, failures)];
  page.on('pageerror', (e) => failures.push(String(e)));
  const click = (name) => page.getByRole('button', { name, exact: true }).click();
  await kiosk.goto(county.kiosk('xinzhuang'));
  await kiosk.getByRole('heading', { level: 1 }).click();
  await beFirst(page, county.first);
  await click('站点');
  const stations = page.getByRole('article');
  await stations.filter({ hasText: '辛屯村站' }).getByText('已打开，有声音').waitFor();
  await page.getByText('共 5 个：').waitFor();

  await county.kill('xinzhuang');
  await stations.first().getByText('村干部或网格员').waitFor({ timeout: 120_000 });
  await shot(page, 'health');
  assert.deepEqual(await violations(page, allButColours), []);
  await page.setViewportSize({ width: 390, height: 844 });
  await shot(page, 'phone');
  assert.ok((await stations.first().boundingBox()).y < 844 / 2, 'the controls leave half of the screen to the stations');
  await page.getByLabel('只看').selectOption('planned');
  assert.equal(await stations.count(), 3);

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
