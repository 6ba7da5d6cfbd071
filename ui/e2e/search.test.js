// A search for a missing person as the helpers see it: the description, the next step, who responds, a merged duplicate,
// and the end of the alarm, which reaches every participant and removes the description from their phones.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { device, open } from './chromium.js';
import { County } from './county.js';
import { beginReport } from './firstpage.js';
import { more } from './phone.js';
import { shot } from './shots.js';

/** 辛屯村站 and, about 400 m from it, the near end of 张永村: both inside the first ring. */
const atXinzhuang = { longitude: 116.5, latitude: 39.3203 };
const westEnd = { longitude: 116.49559, latitude: 39.32036 };
/** Nine kilometres away. */
const farEast = { longitude: 116.6, latitude: 39.29 };
const tree = { lon: 116.502, lat: 39.3205, words: '村东头大槐树' };
const whom = '82 岁奶奶，灰布衫，左腿不便';

let county;
let browser;
const strangers = [];
const tokens = new Map();

before(async () => {
  [county, browser] = await Promise.all([County.start({ baseMap: false }), open()]);
});

after(async () => {
  await browser?.close();
  if (county) assert.equal(await county.stop(), 0, 'the county stops cleanly');
});

/** Sends the request that one of the station's own pages would, as one of its people or its kiosk. */
async function call(station, who, path, body) {
  const ask = async (to, what, token) => {
    const answer = await fetch(county.at(station, to), {
      method: what ? 'POST' : 'GET',
      headers: { 'Content-Type': 'application/json', ...(token ? { Authorization: `Bearer ${token}` } : {}) },
      ...(what ? { body: JSON.stringify(what) } : {}),
    });
    assert.ok(answer.ok, `${to}: ${answer.status} ${await answer.clone().text()}`);
    return answer.json();
  };
  const key = `${station} ${who}`;
  if (!tokens.has(key)) tokens.set(key, (await ask('/v1/session', who === 'kiosk' ? { kiosk: true } : { person: who })).token);
  return ask(path, body && { id: randomUUID(), ...body }, tokens.get(key));
}

const report = async (category, more = {}) => (await call('xinzhuang', 'kiosk', '/v1/alerts', { category, place: tree, ...more })).incident;
const tell = (incident, event) => call('xinzhuang', 'kiosk', `/v1/incidents/${incident}/events`, event);
const decide = (incident, event) => call('hancun-post', 'disp-li', `/v1/incidents/${incident}/events`, event);

/** A person's phone with audio unlocked, at a given position. */
async function phone(station, person, geolocation, viewport = { width: 390, height: 844 }) {
  const page = await device(browser, { viewport, hasTouch: true, geolocation, permissions: ['geolocation'], serviceWorkers: 'allow' }, strangers);
  await page.goto(county.at(station, `/patrol?person=${person}`));
  await page.getByRole('button', { name: '开始值守' }).click();
  await page.getByRole('button', { name: '听到了', exact: true }).click();
  await page.getByRole('button', { name: '使用设备定位' }).click();
  await page.getByText('位置：设备定位').waitFor();
  await page.getByText('已连接').waitFor();
  return page;
}

const alarm = (page, name) => page.getByRole('alertdialog', { name });
const press = (where, name) => where.getByRole('button', { name, exact: true }).click();
const tones = (page) => page.evaluate(() => Number(document.documentElement.dataset.tones ?? 0));
const leave = (...pages) => Promise.all(pages.map((p) => p.context().close()));

/** Everything that a phone keeps over a restart, as one string. */
const kept = (page) =>
  page.evaluate(async () => {
    const all = [JSON.stringify({ ...localStorage }), JSON.stringify({ ...sessionStorage })];
    for (const { name } of await indexedDB.databases()) {
      const db = await new Promise((resolve, reject) => {
        const asked = indexedDB.open(name);
        asked.onsuccess = () => resolve(asked.result);
        asked.onerror = () => reject(asked.error);
      });
      for (const store of db.objectStoreNames) {
        const rows = await new Promise((resolve) => {
          const asked = db.transaction(store).objectStore(store).getAll();
          asked.onsuccess = () => resolve(asked.result);
        });
        all.push(JSON.stringify(rows));
      }
      db.close();
    }
    for (const name of await caches.keys()) for (const r of await (await caches.open(name)).keys()) all.push(r.url);
    return all.join('\n');
  });

test('a search, from the description to the end', { timeout: 300_000 }, async () => {
  const sun = await phone('caojiawu-post', 'officer-sun', farEast);
  const guo = await phone('caojiawu-post', 'vol-guo', farEast);
  const lin = await phone('xinzhuang', 'vol-lin', atXinzhuang);
  const xu = await phone('zhangyong', 'vol-xu', westEnd);

  // Outside the ring only the officer of the responsible post is rung: the run card calls him by name.
  const first = await report('missing');
  for (const page of [lin, xu]) await alarm(page, /走丢了/).waitFor();
  await alarm(sun, /走丢了/).getByText('点名请您前往').waitFor();
  assert.equal(await alarm(guo, /走丢了/).count(), 0, 'the volunteer beside him is outside the ring');
  await leave(guo);
  await alarm(lin, /走丢了/).getByText('还没有说长什么样').waitFor();

  // The description arrives later, without another tone.
  const before = await Promise.all([lin, xu].map(tones));
  await tell(first, { kind: 'described', answers: { person: whom } });
  for (const page of [lin, xu]) await alarm(page, /走丢了/).getByText(whom).waitFor();
  assert.deepEqual(await Promise.all([lin, xu].map(tones)), before);
  await shot(lin, 'alarm');

  // One large button for the next step; the description stays visible; a clue takes two taps.
  await press(alarm(lin, /走丢了/), '我去');
  await press(lin, '出发');
  await press(lin, '到了');
  await lin.getByText(whom).waitFor();
  // At another station too, the device does not sound again for the same wave.
  const elsewhere = await lin.context().newPage();
  await elsewhere.goto(county.at('caojiawu-works', '/patrol?person=vol-lin'));
  await elsewhere.getByText('走丢了').first().waitFor();
  assert.equal(await elsewhere.getByRole('alertdialog').count(), 0, 'an answered alarm does not come back');
  await elsewhere.close();
  await more(lin, '这里没有');
  await press(lin.getByRole('dialog'), '发送');
  await lin.getByText('民警和调度台会看到').waitFor();
  await alarm(xu, /走丢了/).getByText('志愿者').waitFor();
  await alarm(xu, /走丢了/).getByText('还缺 2 人').waitFor();
  await shot(lin, 'searching');
  const seen = await call('hancun-post', 'disp-li', `/v1/incidents/${first}`);
  assert.deepEqual(seen.timeline.filter((l) => l.kind === 'clue').map((l) => l.body.seen), [false]);

  // The search continues in a second report of the same person: nobody is told to stop, and nothing sounds again.
  const second = await report('missing', { place: { ...tree, words: '小学门口' } });
  await tell(second, { kind: 'described', answers: { person: whom } });
  await xu.getByRole('button', { name: /还有 1 件急事/ }).waitFor();
  const then = await Promise.all([lin, xu].map(tones));
  await decide(first, { kind: 'merged', into: second });
  const merged = lin.getByRole('dialog', { name: /同一件事/ });
  await merged.waitFor();
  assert.doesNotMatch(await merged.textContent(), /停止|停下|解除/);
  await shot(lin, 'merged');
  await press(merged, '继续');
  await lin.getByRole('button', { name: '办完了' }).waitFor();
  await lin.getByText('小学门口', { exact: false }).first().waitFor();
  await xu.getByRole('button', { name: /还有 1 件急事/ }).waitFor({ state: 'detached' });
  await alarm(xu, /走丢了/).waitFor();
  assert.equal(await xu.getByRole('dialog').count(), 0);
  assert.deepEqual(await Promise.all([lin, xu].map(tones)), then);

  // The officer has not answered the call, so the desk sends him.
  await decide(second, { kind: 'assigned', person: 'officer-sun' });
  await alarm(sun, /走丢了/).getByText('派您去').waitFor();
  await press(alarm(sun, /走丢了/), '我去');
  await sun.getByRole('button', { name: '出发', exact: true }).waitFor();

  // The end reaches all three with its reason, and removes the buttons and the description.
  for (const page of [lin, sun]) assert.match(await page.locator('body').textContent(), /82 岁奶奶/);
  await decide(second, { kind: 'resolved', code: 'found_safe', words: '在亲戚家，平安' });
  for (const page of [lin, sun]) await page.getByRole('dialog', { name: '人找到了' }).waitFor();
  await xu.getByRole('alert').getByText('人找到了').waitFor(); // she never answered
  await shot(sun, 'ended');
  for (const page of [lin, xu, sun]) {
    for (const name of ['我去', '出发', '到了', '办完了']) assert.equal(await page.getByRole('button', { name, exact: true }).count(), 0, name);
    await press(page, '知道了');
    assert.doesNotMatch(await page.locator('body').textContent(), /82 岁奶奶/);
    assert.doesNotMatch(await kept(page), /82 岁奶奶/);
  }
  await leave(lin, xu, sun);
});

test('five alarms at once: the most severe and nearest first, the rest counted, each announced', { timeout: 300_000 }, async () => {
  const gao = await phone('xinzhuang', 'vol-gao', atXinzhuang, { width: 360, height: 640 });
  const before = await tones(gao);
  const at = (lon) => ({ place: { lon, lat: 39.3205 } });
  const all = [await report('help', at(116.5005)), await report('missing', at(116.501)), await report('fire', at(116.506)), await report('emergency', at(116.502))];
  await gao.getByRole('button', { name: '还有 3 件急事' }).waitFor();
  // The alarm on the screen stays until it is answered, unless a more severe one arrives.
  await alarm(gao, /着火了/).waitFor();
  all.push(await report('help', at(116.5006)));
  await gao.getByRole('button', { name: '还有 4 件急事' }).waitFor();
  assert.equal((await tones(gao)) >= before + 5, true, 'each is heard');
  await gao.getByRole('alert').filter({ hasText: '有急事' }).waitFor({ state: 'attached' });
  await shot(gao, 'five-360x640');
  await gao.getByRole('button', { name: '还有 4 件急事' }).click();
  await gao.getByRole('dialog', { name: '别的急事' }).getByRole('button', { name: /走丢了/ }).click();
  await press(alarm(gao, /走丢了/), '去不了');
  await press(alarm(gao, /走丢了/), '离得太远');
  await alarm(gao, /有人病了伤了/).waitFor(); // the same grade as the fire, and nearer
  for (const i of all) await decide(i, { kind: 'cancelled', reason: '测试' });
  await gao.getByRole('alertdialog').waitFor({ state: 'detached' });
  await leave(gao);
});

test('a call for support shows who is coming, and input survives Escape and a reload', { timeout: 300_000 }, async () => {
  const wang = await phone('hancun-post', 'officer-wang', atXinzhuang);
  const incident = await report('missing');
  await press(alarm(wang, /走丢了/), '我去');
  await wang.getByRole('button', { name: /需要支援/ }).focus();
  await wang.keyboard.down('Enter');
  const helpers = wang.getByRole('status', { name: '来支援您的人' });
  await helpers.getByText('还没有人应答').waitFor();
  await wang.keyboard.up('Enter');
  await call('caojiawu-post', 'officer-ma', `/v1/incidents/${incident}/events`, { kind: 'accepted', reason: 'support', place: { lon: 116.52, lat: 39.32 } });
  await helpers.getByText('马军').waitFor();
  await call('caojiawu-post', 'officer-ma', `/v1/incidents/${incident}/events`, { kind: 'en_route', place: { lon: 116.52, lat: 39.32 } });
  await helpers.getByText(/\d+ 分钟/).waitFor();
  await shot(wang, 'support');

  const words = '穿灰布衫的老人往南桥去了';
  const openForm = async () => {
    await press(wang, '看到了');
    const fuller = wang.getByRole('button', { name: /说详细些/ });
    if (await fuller.count()) await fuller.click();
    return wang.getByRole('dialog').getByLabel(/^看到什么/);
  };
  await (await openForm()).fill(words);
  await wang.keyboard.press('Escape');
  await wang.getByRole('dialog').waitFor({ state: 'detached' });
  assert.equal(await (await openForm()).inputValue(), words);
  await wang.reload();
  assert.equal(await (await openForm()).inputValue(), words);
  await wang.getByRole('button', { name: '发送线索' }).click();
  await wang.getByText('民警和调度台会看到').waitFor();
  await decide(incident, { kind: 'stood_down', reason: '不用找了' });
  await wang.getByRole('dialog', { name: '报警已结束' }).waitFor();
  await leave(wang);
  assert.deepEqual(strangers, []);
});

test('a witness raises the alarm where she stands, in two touches, and the neighbours hear it', { timeout: 300_000 }, async () => {
  const failures = [];
  const withoutPosition = async (person) => {
    const page = await device(browser, { viewport: { width: 390, height: 844 }, hasTouch: true }, strangers);
    page.on('pageerror', (e) => failures.push(String(e)));
    await county.enter(page, 'xinzhuang', '/patrol', person);
    await press(page, '开始值守');
    await press(page, '听到了');
    await page.getByText('现在没有急事').waitFor();
    return page;
  };
  const [witness, leader] = [await withoutPosition('vol-lin'), await withoutPosition('leader-zhang')];
  await beginReport(witness, '报急事', '被人带走了');
  await witness.getByRole('button', { name: '确认上报' }).click();
  await witness.getByText('已上报“被人带走了”').waitFor();

  await press(alarm(leader, /被人带走了/), '我去');
  await leader.getByRole('heading', { name: /被人带走了/ }).waitFor();
  assert.deepEqual([strangers, failures], [[], []]);
});
