// The desk's map shows the worst first, a call is placed by a name or a pin, and few duplicates are proposed.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { violations } from './axe.js';
import { searchField } from './desk.js';
import { showMap } from './firstpage.js';
import { inSmallCounty, xinzhuang } from './seats.js';
import { shot } from './shots.js';
import { until } from './until.js';

const mapOf = (page) => page.getByRole('region', { name: /^地图/ });
const row = (page, name) => page.getByRole('region', { name: '警情队列' }).getByRole('button', { name });

/** Where the marks of grade 1 are, from the middle of the map: their solid red, without the thin lines of rings. */
function red(page) {
  return mapOf(page).locator('.leaflet-overlay-pane canvas').evaluate((canvas) => {
    const colour = getComputedStyle(canvas).getPropertyValue('--g1').trim();
    const rgb = [1, 3, 5].map((k) => parseInt(colour.slice(k, k + 2), 16));
    const { data, width, height } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
    const is = (k) => data[4 * k + 3] === 255 && rgb.every((v, n) => data[4 * k + n] === v);
    const solid = [];
    for (let k = 0; k < width * height; k++) if (is(k) && [-width, -1, 1, width].every((o) => is(k + o))) solid.push(k);
    const mean = (of) => solid.reduce((sum, k) => sum + of(k), 0) / solid.length;
    return solid.length > 50 && { x: mean((k) => k % width) - width / 2, y: mean((k) => Math.floor(k / width)) - height / 2 };
  });
}

const redAt = (page, x, y) => until(async () => ((p) => p && Math.hypot(p.x - x, p.y - y) < 8)(await red(page)));

async function clickAt(map, { x, y }) {
  const { width, height } = await map.boundingBox();
  await map.click({ position: { x: width / 2 + x, y: height / 2 + y } });
}

inSmallCounty((seats) => {
  let api;
  let desk;
  let fire;
  const raise = async (category, grid, note) => (await api.post('/v1/alerts', { category, place: { grid }, note })).incident;

  async function call(category, where) {
    await desk.getByRole('button', { name: /^接警/ }).click();
    await desk.getByLabel(/^类别/).selectOption({ label: category });
    await desk.getByRole('combobox', { name: /^地点/ }).fill(where);
  }

  /** Sends the call form, and resolves to the place that the station keeps. */
  async function send() {
    const answer = desk.waitForResponse((r) => r.url().endsWith('/v1/alerts') && r.request().method() === 'POST');
    await desk.getByRole('button', { name: '提交' }).click();
    const { incident } = await (await answer).json();
    return until(async () => (await api.get(`/v1/incidents/${incident}`)).place);
  }

  before(async () => {
    api = await seats.county.as('disp-zhao');
    desk = await seats.desk();
  });

  test('small matters merge into the fire at their place, and a click reaches each of them', async () => {
    fire = await raise('fire', 'xinzhuang');
    await raise('public_facility', 'xinzhuang', '路灯不亮');
    await raise('dispute', 'xinzhuang', '两家为房檐滴水争吵');
    await raise('public_facility', 'xinzhuang', '井盖丢了');
    await row(desk, /着火了/).click();
    await redAt(desk, 0, 0);
    const list = desk.getByRole('region', { name: '这里有 4 件' });
    await until(() => clickAt(mapOf(desk), { x: 0, y: 0 }).then(() => list.isVisible()));
    assert.match(await list.getByRole('listitem').first().innerText(), /着火了/);
    assert.deepEqual(await violations(desk), []);
    await shot(desk, 'map-merged');
    await list.getByRole('button', { name: /吵架、闹纠纷/ }).click();
    await desk.getByRole('region', { name: '警情详情' }).getByRole('heading', { name: /吵架、闹纠纷/ }).waitFor();
    await redAt(desk, 0, 0);
    await shot(desk, 'map-chosen-beside');
    assert.deepEqual((await api.get('/v1/similar')).similar, {}, 'sharing a village makes no duplicates');
  });

  test('the map stays where it was dragged, and counts the alarms outside the view', async () => {
    const { x, y } = await mapOf(desk).boundingBox();
    await desk.mouse.move(x + 60, y + 150);
    await desk.mouse.down();
    await desk.mouse.move(x + 140, y + 150, { steps: 4 });
    await redAt(desk, 80, 0); // a pause, so that the map does not glide on
    await desk.mouse.move(x + 141, y + 150);
    await desk.mouse.up();
    const search = await searchField(desk);
    await search.fill('井盖'); // takes no alarm off the map
    await raise('missing', 'nancaojiawu');
    const outside = mapOf(desk).getByRole('button', { name: '图外还有 1 件警情' });
    await outside.waitFor();
    assert.ok((await red(desk)).x > 70);
    await search.press('Escape');
    await outside.click();
    await outside.waitFor({ state: 'detached' });
    await shot(desk, 'map-all');
  });

  test('the map follows a corrected place, unless it was moved', async () => {
    const move = (place) => api.post(`/v1/incidents/${fire}/events`, { kind: 'corrected', place });
    await row(desk, /着火了/).click();
    await redAt(desk, 0, 0);
    await move({ grid: 'zhangyong' });
    await row(desk, /着火了 · 张永村/).waitFor();
    await redAt(desk, 0, 0);
    await mapOf(desk).getByRole('button', { name: '−' }).click();
    await move({ grid: 'xinzhuang' });
    await redAt(desk, 149, -95); // 1,100 m east and 700 m north, at 7.4 m a pixel
  });

  test('a phone shows the fire over the search at its place, and zooms to the one chosen', async () => {
    const phone = await seats.phone('vol-lin');
    const alarm = (name) => phone.getByRole('alertdialog', { name }).getByRole('button', { name: '看地图' }).first().click();
    await alarm(/着火了/);
    await raise('missing', 'xinzhuang');
    await alarm(/走丢了/);
    await phone.getByRole('button', { name: '返回' }).click();
    await showMap(phone);
    const list = phone.getByRole('region', { name: '这里有 2 件' });
    await clickAt(mapOf(phone), await until(() => red(phone)));
    await list.waitFor();
    await shot(phone, 'map-merged');
    await list.getByRole('button', { name: /着火了/ }).click();
    await list.waitFor({ state: 'detached' });
    await redAt(phone, 0, 0);
    await shot(phone, 'map-chosen');
    await phone.context().close();
  });

  test('a second fire in the village is proposed as a duplicate, without a distance that nobody measured', async () => {
    await raise('fire', 'xinzhuang');
    await row(desk, /着火了/).getByText(/可能同一件 .*同一带/).first().waitFor();
    const again = await raise('dispute', 'xinzhuang', '西家也来说房檐滴水的事');
    assert.deepEqual((await api.get('/v1/similar')).similar[again]?.map((s) => s.category), ['dispute'], 'a small matter is known by its words');
  });

  test("a call is placed by a landmark's name in a longer text, or by its initials", async () => {
    await call('路灯、水电、路坏了', '李家庄');
    assert.match(await desk.getByRole('combobox', { name: /^地点/ }).evaluate((e) => e.validationMessage), /^还没定位置/);
    await desk.getByRole('combobox', { name: /^地点/ }).fill('xt');
    await desk.getByRole('option', { name: '辛屯小学 · 辛屯村' }).waitFor();
    await shot(desk, 'place-matches');
    assert.deepEqual(await violations(desk), []);
    await desk.getByRole('combobox', { name: /^地点/ }).fill('hcjs');
    await desk.keyboard.press('Enter');
    await desk.keyboard.type('东口');
    await desk.getByText('定在：韩村集市 · 韩村村').waitFor();
    assert.deepEqual(await send(), { lon: 116.52091, lat: 39.32631, grid: 'hancun', radius: 150, words: '韩村集市东口' });
  });

  test('a pin on a GCJ-02 base map is stored as WGS-84, and survives typing and a reload', async () => {
    const admin = await seats.page({});
    await seats.county.enter(admin, 'hancun-post', '/admin', 'admin-yu');
    const road = { type: 'Feature', properties: { highway: 'primary' }, geometry: { type: 'LineString', coordinates: [[116.49, 39.321], [116.52, 39.321]] } };
    const bring = async (name, buffer, credit, datum) => {
      await admin.reload();
      await admin.getByRole('button', { name: '底图', exact: true }).click();
      await admin.getByLabel('选文件', { exact: true }).locator('input').setInputFiles({ name, buffer, mimeType: 'application/octet-stream' });
      await admin.getByLabel(/^数据是谁的/).fill(credit);
      await admin.getByLabel(datum).check();
      await admin.getByRole('button', { name: '预览', exact: true }).click();
      await admin.getByRole('button', { name: '启用', exact: true }).click();
      await admin.getByText('已启用').waitFor();
      await mapOf(desk).getByText(credit).waitFor();
    };
    // A station shifts GeoJSON to WGS-84, so the PMTiles file that it makes is brought again as GCJ-02.
    const asked = desk.waitForRequest(/\/v1\/map\/[0-9a-f]{64}/);
    await bring('道路.geojson', Buffer.from(JSON.stringify({ type: 'FeatureCollection', features: [road] })), '某局', /^\s*GPS/);
    const piece = await asked;
    const bytes = await desk.evaluate(
      async ([url, authorization]) => [...new Uint8Array(await (await fetch(url, { headers: { authorization } })).arrayBuffer())],
      [piece.url(), piece.headers().authorization],
    );
    await bring('county.pmtiles', Buffer.from(bytes), '某图商', '高德、腾讯地图的');
    assert.equal((await api.get('/v1/map')).map.datum, 'gcj02');

    await call('路灯、水电、路坏了', '辛屯村');
    await desk.getByRole('button', { name: '地图上标' }).click();
    const small = desk.getByRole('region', { name: '点一下，标出地点' });
    await small.getByText('某图商').waitFor();
    await clickAt(small, { x: 57, y: -57 }); // a pixel is 3.7 m
    assert.match(await desk.getByText(/^定在：距/).innerText(), /距辛屯村 (290|300) 米 东北/);
    await desk.getByRole('combobox', { name: /^地点/ }).fill('辛屯小学后面的麦地');
    await desk.keyboard.press('Tab');
    await shot(desk, 'place-pin');
    await desk.reload();
    await desk.getByText('已连接').first().waitFor();
    if (!(await desk.getByRole('button', { name: '提交' }).isVisible())) await desk.getByRole('button', { name: /^接警/ }).click();
    const place = await send();
    assert.equal(place.words, '辛屯小学后面的麦地');
    assert.ok(Math.abs(place.lon - xinzhuang.lon - 0.00245) < 0.0002 && Math.abs(place.lat - xinzhuang.lat - 0.0019) < 0.0002, JSON.stringify(place));
  });
});
