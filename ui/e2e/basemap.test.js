// The base map is put in force at one station and drawn at the others with its credit; a place opens in a map app.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { allButColours, inEnglish, violations } from './axe.js';
import { device, open } from './chromium.js';
import { County } from './county.js';
import { showMap } from './firstpage.js';
import { raise } from './front.js';
import { more } from './phone.js';
import { shot } from './shots.js';

const credit = '某县自然资源局 <b>2026</b>';
const strangers = [];
const failures = [];

let county;
let browser;
before(async () => {
  county = await County.start();
  browser = await open();
});
after(async () => {
  await browser?.close();
  if (county) assert.equal(await county.stop(), 0, 'the county stops cleanly');
});

async function arrive(station, path, person, viewport) {
  const page = await device(browser, { viewport }, strangers);
  page.on('pageerror', (e) => failures.push(`${path} ${person}: ${e}`));
  await county.enter(page, station, path, person);
  return page;
}

async function onWatch(page) {
  await page.getByRole('button', { name: '开始值守' }).click();
  await page.getByRole('button', { name: '听到了', exact: true }).click();
}

/** A road through the village of the main scenario, and one that is only planned. */
const roads = {
  name: '道路.geojson',
  mimeType: 'application/geo+json',
  buffer: Buffer.from(
    JSON.stringify({
      type: 'FeatureCollection',
      features: [
        { type: 'Feature', properties: { highway: 'primary', name: '韩辛路' }, geometry: { type: 'LineString', coordinates: [[116.48, 39.31], [116.5, 39.32], [116.53, 39.33]] } },
        { type: 'Feature', properties: { 类型: '规划道路' }, geometry: { type: 'LineString', coordinates: [[116.5, 39.3], [116.5, 39.34]] } },
      ],
    }),
  ),
};

const isPiece = (answer) => /\/v1\/map\/[0-9a-f]{64}$/.test(answer.url()) && answer.status() === 206;

test('a base map put in force by an admin is drawn at other stations, with its credit as text', { timeout: 300_000 }, async () => {
  const desk = await arrive('caojiawu-post', '/dispatch', 'disp-zhao', { width: 1440, height: 900 });
  const phone = await arrive('zhangyong', '/patrol', 'vol-xu', { width: 390, height: 844 });
  const drawn = [desk, phone].map((page) => page.waitForResponse(isPiece));
  await showMap(phone);

  const admin = await arrive('hancun-post', '/admin', 'admin-yu', { width: 1280, height: 900 });
  await admin.getByRole('button', { name: '底图', exact: true }).click();
  const click = (name) => admin.getByRole('button', { name, exact: true }).click();
  const choose = (file) => admin.getByLabel('选文件', { exact: true }).locator('input').setInputFiles(file);
  await choose({ name: '县图.mbtiles', mimeType: 'application/octet-stream', buffer: Buffer.from('SQLite format 3\0') });
  await click('预览');
  await admin.getByRole('alert').filter({ hasText: '这是 MBTiles' }).waitFor();
  await click('去掉 县图.mbtiles');
  await choose(roads);
  await admin.getByLabel('这张图叫什么').fill('试画底图');
  await click('预览');
  await admin.getByRole('alert').filter({ hasText: '还没有写明数据是谁的' }).waitFor();
  assert.equal(await admin.getByLabel('这张图叫什么').inputValue(), '试画底图', 'what was typed stays');
  await admin.getByLabel(/^数据是谁的/).fill(credit);
  await shot(admin, 'admin-map-form');
  await click('预览');
  await click('不用这张');
  await click('预览');
  await admin.getByText('1 条规划、在建或废弃的路没有画').waitFor();

  const inForce = (await (await admin.request.get(new URL('/v1/map', admin.url()).href)).json()).map.id;
  const previewDrawn = admin.waitForResponse((answer) => isPiece(answer) && !answer.url().endsWith(inForce));
  await admin.reload();
  await previewDrawn;
  const [now, next] = ['现在的底图', '新的底图'].map((name) => admin.getByRole('region', { name }));
  await next.getByText(credit).waitFor();
  assert.equal(await now.getByText(credit).count(), 0, 'a preview changes nothing');
  await shot(admin, 'admin-map-preview');
  const scale = (map) => map.locator('.scale');
  const before = await scale(next).innerText();
  for (let k = 0; k < 2; k++) await next.getByRole('button', { name: '+' }).click();
  await scale(now).filter({ hasNotText: before }).waitFor();
  assert.equal(await scale(now).innerText(), await scale(next).innerText(), 'both maps move together');
  assert.deepEqual(await violations(admin), []);
  await admin.setViewportSize({ width: 390, height: 844 });
  await shot(admin, 'admin-map-preview-phone');
  await admin.setViewportSize({ width: 1280, height: 900 });
  await click('启用');
  await admin.getByText('已启用').waitFor();
  await admin.getByRole('heading', { name: '试画底图' }).waitFor();
  await shot(admin, 'admin-map');

  await Promise.all(drawn);
  for (const page of [desk, phone]) await page.getByRole('region', { name: /^地图/ }).getByText(credit).waitFor();
  await shot(desk, 'dispatch-basemap');
  await shot(phone, 'patrol-basemap');
  await Promise.all([desk, phone, admin].map((p) => p.context().close()));
});

test('an alarm opens its place in the map app chosen last, in the datum of that app', { timeout: 300_000 }, async () => {
  const phone = await arrive('zhangyong', '/patrol', 'vol-xu', { width: 390, height: 844 });
  await onWatch(phone);
  const kiosk = await device(browser, { viewport: { width: 1280, height: 800 } }, strangers);
  await kiosk.goto(county.kiosk('xinzhuang'));
  await onWatch(kiosk);
  await raise(kiosk, 'missing');

  await phone.getByRole('alertdialog', { name: /走丢了/ }).getByRole('button', { name: '看地图' }).first().click();
  const sheet = await more(phone, '导航');
  const link = new URL(await sheet.getByRole('link', { name: '用高德导航' }).getAttribute('href'));
  // The station is at 116.5, 39.32 in WGS-84; GCJ-02 shifts it by half a kilometre.
  assert.deepEqual([link.host, link.searchParams.get('position')], ['uri.amap.com', '116.505935,39.321082']);

  await sheet.getByRole('button', { name: '换地图' }).click();
  await sheet.getByRole('link', { name: '百度' }).evaluate((a) => {
    a.addEventListener('click', (e) => e.preventDefault());
    a.click();
  });
  await sheet.getByRole('link', { name: '用百度导航' }).waitFor();
  await Promise.all([phone, kiosk].map((p) => p.context().close()));
});

test('axe reports no violations on the page for base maps, in both languages', { timeout: 300_000 }, async () => {
  const admin = await arrive('hancun-post', '/admin', 'admin-yu', { width: 1280, height: 900 });
  await admin.getByRole('button', { name: '底图', exact: true }).click();
  await admin.getByRole('radio').first().waitFor();
  assert.deepEqual(await violations(admin), []);
  await inEnglish(admin);
  assert.deepEqual(await violations(admin, allButColours), [], 'in English');
  await admin.context().close();
});

test('no page failed or sent a request to another host', () => {
  assert.deepEqual({ failures, strangers }, { failures: [], strangers: [] });
});
