// A led search: a grid leader and three volunteers on their phones, one of whom loses the link for a minute, and the desk.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { allButColours, violations } from './axe.js';
import { device, open } from './chromium.js';
import { tab as deskTab } from './column.js';
import { County } from './county.js';
import { press as pressAtDesk, select } from './desk.js';
import { box, messagesOf, openMessages } from './messages.js';
import { closeSheet, more, tab, takeSector } from './phone.js';
import { shot } from './shots.js';
import { holdTimers, undoFor } from './timers.js';
import { until } from './until.js';

const tree = { lon: 116.502, lat: 39.3205, words: '村东头大槐树' };

let county;
let browser;
let incident;
/** The leader, the three searchers and the desk. */
let zhang, lin, gao, xu, li;
const strangers = [];
const failures = [];
const tokens = new Map();

/** Sends the request that a page would, as one of the county's people. */
async function call(person, path, body) {
  const ask = async (to, what, token) => {
    const answer = await fetch(county.at('hancun-post', to), {
      method: what ? 'POST' : 'GET',
      headers: { 'Content-Type': 'application/json', ...(token ? { Authorization: `Bearer ${token}` } : {}) },
      ...(what ? { body: JSON.stringify(what) } : {}),
    });
    assert.ok(answer.ok, `${to}: ${answer.status} ${await answer.clone().text()}`);
    return answer.json();
  };
  if (!tokens.has(person)) tokens.set(person, (await ask('/v1/session', { person })).token);
  return ask(path, body && { id: randomUUID(), ...body }, tokens.get(person));
}

const add = (person, event) => call(person, `/v1/incidents/${incident}/events`, event);
const team = async () => (await call('disp-li', `/v1/incidents/${incident}`)).team;
const sectorOf = (person) => until(async () => (await team()).sectors.find((s) => s.searchers?.includes(person)));

const button = (where, name) => where.getByRole('button', { name, exact: true });
const press = (where, name) => button(where, name).click();
const told = (page, words) => page.getByRole('alert').filter({ hasText: words });
const lead = (page) => more(page, '人和带队');
const tones = (page) => page.evaluate(() => Number(document.documentElement.dataset.tones ?? 0));

/** Waits until a phone names the leader. */
async function ledBy(page, name) {
  const sheet = await lead(page);
  await sheet.getByRole('region', { name: '带队和集合点' }).getByText(name).waitFor();
  return sheet.getByRole('region', { name: '带队和集合点' });
}

/** Waits until the leader's list of sectors has a text. */
async function listed(words) {
  await press(zhang, '调整分片');
  await zhang.getByRole('dialog').getByText(words).first().waitFor();
  await closeSheet(zhang);
}

/** Waits until so many sectors are being searched. */
const searching = (page, n) => until(async () => (await page.getByRole('list', { name: '各片情况' }).getByText(/在找|找了 \d/).count()) === n);

async function searchingOnPhone(n) {
  await press(zhang, '调整分片');
  await searching(zhang, n);
  await closeSheet(zhang);
}

async function adjust(page, name) {
  await press(page, '调整分片');
  await page.getByRole('dialog').getByRole('button', { name }).last().click();
}

/** Waits until words can be read without scrolling. */
const inSight = (page, words) =>
  until(() =>
    page.getByText(words).evaluateAll((all) =>
      all.some((e) => {
        const { x, bottom } = e.getBoundingClientRect();
        return e.contains(document.elementFromPoint(x + 4, bottom - 4));
      }),
    ),
  );

/** Keeps a picture of the page, which must be accessible. */
async function look(page, name, rules) {
  await shot(page, name);
  assert.deepEqual(await violations(page, rules), [], name);
}

/** A phone at a position. link(false) cuts its live link and its requests about incidents; heard is all that it received of them. */
async function phone(station, person, longitude, latitude, { clocked } = {}) {
  const page = await device(browser, { viewport: { width: 390, height: 844 }, hasTouch: true, geolocation: { longitude, latitude }, permissions: ['geolocation'] }, strangers);
  page.on('pageerror', (e) => failures.push(`${person}: ${e.stack}`));
  let up = true;
  const sockets = [];
  page.heard = '';
  page.link = async (to) => {
    up = to;
    if (up) await page.evaluate(() => window.dispatchEvent(new Event('online')));
    else await Promise.all(sockets.splice(0).map((s) => s.close()));
  };
  await page.route('**/v1/incidents/**', (route) => (up ? route.continue() : route.abort()));
  await page.routeWebSocket('**/v1/live', (socket) => {
    if (!up) return socket.close();
    sockets.push(socket);
    socket.connectToServer().onMessage((frame) => {
      page.heard += frame;
      socket.send(frame);
    });
  });
  if (clocked) await page.clock.install(); // on an open page, the time is 1970 for a moment
  await county.enter(page, station, '/patrol', person);
  await press(page, '开始值守');
  await press(page, '听到了');
  await press(page, '使用设备定位');
  await page.getByText('位置：设备定位').waitFor();
  return page;
}

/** The mean of the corners of an encoded polyline. */
function centreOf(outline) {
  const steps = outline.match(/[_-~]*[?-^]/g).map((chunk) => [...chunk].reduce((n, c, k) => n | (((c.charCodeAt(0) - 63) & 31) << (5 * k)), 0)).map((n) => (n & 1 ? ~(n >> 1) : n >> 1));
  const mean = (axis) => steps.filter((_, k) => k % 2 === axis).reduce((sum, step, k, all) => sum + (step * (all.length - k)) / all.length, 0) / 1e5;
  return { lat: mean(0), lon: mean(1) };
}

/** Taps a page's map at shares of its width and height. */
async function tap(page, x, y) {
  const map = page.locator('.leaflet-container');
  const { width, height } = await map.boundingBox();
  await map.click({ position: { x: x * width, y: y * height } });
}

before(async () => {
  [county, browser] = await Promise.all([County.start(), open()]);
  [zhang, lin, gao, xu] = await Promise.all([
    phone('xinzhuang', 'leader-zhang', 116.5015, 39.3203),
    phone('xinzhuang', 'vol-lin', 116.5, 39.3235),
    phone('xinzhuang', 'vol-gao', 116.506, 39.3195, { clocked: true }),
    phone('zhangyong', 'vol-xu', 116.4956, 39.3185),
  ]);
  ({ incident } = await call('disp-li', '/v1/alerts', { category: 'missing', place: tree, source: 'phone', answers: { person: '82 岁奶奶，灰布衫，左腿不便' } }));
  await Promise.all([zhang, lin, gao, xu].map((page) => press(page.getByRole('alertdialog'), '我去')));
  await add('officer-wang', { kind: 'accepted' });
});

after(async () => {
  await browser?.close();
  if (county) assert.equal(await county.stop(), 0, 'the county stops cleanly');
});

test('of two who take the lead at once the second learns who has it, and taking it over asks first', async () => {
  await button(await lead(zhang), '我来带队').waitFor();
  await zhang.link(false);
  await press(zhang, '我来带队');
  await add('officer-wang', { kind: 'led', person: 'officer-wang' });
  const named = await ledBy(lin, '王强');
  await zhang.link(true);
  await closeSheet(zhang);
  await press(told(zhang, '现在由王强带队'), '知道了');

  await press(await lead(zhang), '我来带队');
  await press(zhang.getByRole('dialog', { name: '王强正在带队，换成您？' }), '换我带队');
  await zhang.getByText('您在带队').waitFor();
  await named.getByText('张福来').waitFor();
  assert.equal(await told(zhang, '带队').count(), 0, 'his own decision needs no telling');
  assert.equal(await lin.getByRole('button', { name: /我来带队|交给别人|集合点|分片找/ }).count(), 0);
});

test('the meeting point is set on the map, removed, and set at a landmark', async () => {
  await press(zhang, '定集合点');
  await zhang.getByLabel(/^写几个字/).fill('打谷场');
  await look(zhang, 'meeting', allButColours);
  await press(zhang, '在地图上点');
  await tap(zhang, 0.3, 0.7);
  await lin.getByRole('dialog').getByText(/打谷场 离您/).waitFor();
  await press(await lead(zhang), '改集合点');
  await press(zhang, '取消集合点');
  await lin.getByRole('link', { name: '导航去集合点' }).waitFor({ state: 'detached' });
  await press(zhang, '定集合点');
  await press(zhang, '就在我这里');
  await lin.getByRole('dialog').getByText(/集合点 \S+[东南西北] \d+ 米 离您/).waitFor();
  await press(zhang, '改集合点');
  await press(zhang, '辛屯小学');
  await Promise.all([zhang, lin].map(closeSheet));
  await lin.getByText(/辛屯小学 离您 \d+ 米 东?南/).waitFor();
});

test('one touch divides the ring, and each searcher sees only his own sector', async () => {
  await press(xu, '返回');
  const before = await tones(xu);
  await look(zhang, 'undivided', allButColours);
  await press(zhang, '分片找');
  await press(told(xu, '有一片等您去找'), '去看看');
  assert.equal(await tones(xu), before + 1);

  const searchers = Object.entries({ 'vol-lin': lin, 'vol-gao': gao, 'vol-xu': xu });
  await button(lin, '我找这一片').waitFor();
  await look(lin, 'offer', allButColours);
  const own = [];
  for (const [person, page] of searchers) {
    for (const { name } of own) await page.getByText(`请您找 ${name} 号片`).waitFor({ state: 'detached' });
    await takeSector(page);
    own.push(await sectorOf(person));
  }
  assert.equal(new Set(own.map((s) => s.id)).size, 3);
  await searchingOnPhone(3);
  const { sectors } = await team();
  for (const [k, [person, page]] of searchers.entries()) {
    await page.getByText(`您在找 ${own[k].name} 号片`).waitFor();
    await until(() => page.heard.includes(own[k].id));
    assert.deepEqual(sectors.filter((s) => page.heard.includes(s.id)), [own[k]], person);
    assert.equal(await page.locator('footer button.act').count(), 1, 'one big button');
  }
  await add('leader-zhang', { kind: 'announced', words: '水塘边多看两眼' });
  for (const words of ['82 岁奶奶', '不要独自下水', '水塘边多看两眼']) await inSight(lin, words);
  await look(lin, 'searcher');
});

const hasArrived = async (person) => (await call('disp-li', `/v1/incidents/${incident}`)).timeline.some((l) => l.kind === 'on_scene' && l.by === person);

test('a report can be undone, and a sector given back', async () => {
  const first = await sectorOf('vol-lin');
  const release = await holdTimers(lin, undoFor);
  await press(lin, '找完了，没有');
  await listed(/找完 1 片/);
  await lin.getByRole('button', { name: /^按错了/ }).click();
  await release();
  await listed(/找完 0 片/);
  assert.equal((await sectorOf('vol-lin')).id, first.id);

  await more(lin, '不找了');
  await press(lin, '交回这片，换一片');
  await searchingOnPhone(2);
  await press(lin, '我找这一片');
  await sectorOf('vol-lin');
  assert.equal(await hasArrived('vol-lin'), false, 'the undone report still counts as her arrival');
});

test('a searcher without a link keeps his sector, reports it, and catches up', async () => {
  const own = await sectorOf('vol-gao');
  await press(gao, '收到'); // an order keeps the bar
  await gao.link(false);
  await gao.clock.fastForward(30_000);
  await told(gao, '连接中断').waitFor();
  await gao.getByText(`您在找 ${own.name} 号片`).waitFor();
  await gao.reload();
  await gao.getByText(`您在找 ${own.name} 号片`).waitFor();
  const { description } = await call('disp-li', `/v1/incidents/${incident}`);
  await gao.getByText(description.answers.person).waitFor();
  await gao.getByRole('main').getByText('集合点').waitFor();
  assert.equal(await button(gao, '走丢了').count(), 0, 'a new alarm is next to the sighting');
  await press(gao, '找完了，没有');
  await gao.getByText('已保存在本机').waitFor();
  await gao.clock.fastForward(30_000);
  await gao.reload();
  await gao.getByText(`${own.name} 号片找完了`).waitFor();
  await gao.getByText('尚未发送，正在重试').waitFor();
  await look(gao, 'offline', allButColours);
  assert.equal((await team()).searched, undefined);
  await press(await lead(zhang), '改集合点');
  await press(zhang, '辛屯南桥');
  await closeSheet(zhang);

  await gao.link(true);
  await listed(/找完 1 片/);
  await gao.getByText(/辛屯南桥 离您/).waitFor();
  await press(gao, '我找这一片');
  assert.notEqual((await sectorOf('vol-gao')).id, own.id);
  await look(zhang, 'leader');
});

test('the leader and the desk redraw the sectors', async () => {
  const { drawn } = await team();
  await adjust(zhang, /找完了/);
  await press(zhang, '再找一遍');
  await listed(/找完 0 片/);
  await adjust(zhang, /没人找/);
  await press(zhang, '分成两片');
  await listed(`${drawn + 1} 片，找完`);
  await adjust(zhang, '自己画一片');
  for (const [x, y] of [[0.2, 0.3], [0.5, 0.3], [0.2, 0.6], [0.5, 0.6]]) await tap(zhang, x, y);
  await zhang.getByText('边线交叉了').waitFor();
  await press(zhang, '退一步');
  await look(zhang, 'drawing', allButColours);
  await press(zhang, '画好了');
  await listed(`${drawn + 2} 片，找完`);

  li = await device(browser, { viewport: { width: 1440, height: 900 } }, strangers);
  li.on('pageerror', (e) => failures.push(`desk: ${e.stack}`));
  await county.enter(li, 'hancun-post', '/dispatch', 'disp-li');
  await select(li, /走丢了/);
  await (await deskTab(li, '人')).getByRole('listitem').filter({ hasText: /林晓\s*在找 \d+ 号片/ }).waitFor();
  const list = await deskTab(li, '分片');
  await list.getByRole('button', { name: /林晓(在找|，找了)/ }).waitFor();
  await list.getByRole('button', { name: /没人找/ }).last().click();
  await press(li, '去掉这片');
  await li.getByText(`${drawn + 1} 片，找完`).waitFor();
  await press(xu, '找完了，没有');
  await until(() => hasArrived('vol-xu'));
  await li.getByText(/找完 1 片/).waitFor();
  await look(li, 'desk');

  await add('officer-wang', { kind: 'clue', seen: true, place: { lon: 116.4945, lat: 39.3235 } });
  const outside = li.getByText('最后看到的地方不在任何一片里');
  await outside.waitFor();
  await press(li, '重新分');
  await outside.waitFor({ state: 'detached' });
  await searching(li, 2);
});

test('the leader hears of a sighting, has its sector searched again, and speaks from his thumb', async () => {
  const [before, searched] = [await tones(zhang), (await team()).sectors.find((s) => s.searched)];
  await press(zhang, '返回');
  await press(xu, '看到了');
  await xu.getByRole('button', { name: /说详细些/ }).click();
  await xu.getByLabel(/^看到什么/).fill('她在桥下坐着，腿摔了');
  const send = await button(xu, '发送线索').boundingBox();
  assert.ok(send.y + send.height <= 844, 'sending needs no scrolling');
  await look(xu, 'clue', allButColours);
  await press(xu, '关闭');
  await add('vol-xu', { kind: 'clue', seen: true, place: { ...centreOf(searched.outline), radius: 1000 }, words: '她在桥下坐着，腿摔了' }); // within reach of the officer's sighting
  await told(zhang, /徐芳 看到了.*腿摔了/s).getByRole('button').click();
  assert.equal(await tones(zhang), before + 1);
  await inSight(zhang, '腿摔了');
  await inSight(lin, /最后看到 \d\d:\d\d/);
  assert.ok(!lin.heard.includes('腿摔了'));
  await li.setViewportSize({ width: 1280, height: 720 });
  await li.getByRole('button', { name: /走丢了/ }).waitFor();
  await inSight(li.getByRole('region', { name: '警情详情' }), '最后看到');
  await openMessages(li);
  await inSight(messagesOf(li), '腿摔了');
  await li.getByText(/\d+ 片没人找/).first().waitFor();
  await Promise.all(Object.entries({ leader: zhang, searcher: lin, desk: li }).map(([name, page]) => look(page, `sighting-${name}`, allButColours)));

  await tab(zhang, '地图');
  await zhang.getByText(`${searched.name} 号片找过以后`).waitFor();
  await press(zhang, '再找一遍');
  await listed(/找完 0 片/);
  await press(zhang, '调整分片');
  await until(() => button(zhang, '重新分').evaluate((e) => e === document.activeElement));
  await closeSheet(zhang);
  await press(zhang, '对大家喊话');
  await zhang.locator('input:focus').waitFor();
  await zhang.keyboard.insertText('都到桥下来');
  await press(box(zhang), '发送');
  await inSight(lin, '都到桥下来');
});

test('a find in words tells the leader who and where, and the others search on', async () => {
  await add('vol-xu', { kind: 'clue', seen: true, place: { words: '老槐树下' } });
  await add('vol-xu', { kind: 'found_reported' });
  await told(zhang, /徐芳 说找到了\s*老槐树下.*等调度台确认/).waitFor();
  await (await tab(zhang, '消息')).getByText('现场说找到了').waitFor();
  for (const page of [zhang, li]) await inSight(page, /\d\d:\d\d 老槐树下（地图上没标）/);
  await inSight(lin, '请继续找：有人说找到了');
  await inSight(lin, /最后看到 \d\d:\d\d（地图上没标），此前/);
  assert.ok(!lin.heard.includes('老槐树下'));
  await Promise.all(Object.entries({ leader: zhang, searcher: lin, desk: li }).map(([name, page]) => look(page, `find-${name}`, allButColours)));
  await press(xu, '按错了');
  await zhang.getByText('说找到了').first().waitFor({ state: 'detached' });
  await tab(zhang, '地图');
});

test('a call for support rings for the leader, who goes to help, and for no other searcher', async () => {
  await add('vol-lin', { kind: 'support_requested', place: { lon: 116.5, lat: 39.3235 }, words: '被狗咬了' });
  const call = zhang.getByRole('alertdialog', { name: '同事请求支援' });
  await call.getByText('林晓').first().waitFor();
  await zhang.reload();
  await call.getByText('被狗咬了').waitFor();
  await call.getByText(/最后位置.*\d+ 米/).waitFor();
  await look(zhang, 'leader-called', allButColours);
  await press(call, '收到');
  await zhang.getByRole('status', { name: '林晓 请求支援' }).waitFor();
  await look(zhang, 'leader-call-open', allButColours);
  await press(zhang, '我去支援');
  const helpers = lin.getByRole('status', { name: '来支援您的人' });
  await helpers.getByText('张福来').waitFor();
  await zhang.getByText('已告诉大家您去支援').waitFor();
  await look(zhang, 'leader-helps', allButColours);
  await press(helpers, '没事了');
  await press(helpers, '对，不用来了');
  await zhang.getByText(/林晓 \d\d:\d\d 说没事了/).waitFor();
  for (const page of [gao, xu]) assert.doesNotMatch(page.heard, /被狗咬了|"support"/);
});

test('the lead is handed over, and the end of the search removes the sector from the phones', async () => {
  await press(await lead(zhang), '交给别人');
  await press(zhang, '王强 · 民警');
  await ledBy(lin, '王强');
  await Promise.all([zhang, lin].map(closeSheet));
  await button(zhang, '我找这一片').waitFor();
  assert.equal(await button(zhang, '调整分片').count(), 0);

  const before = await tones(zhang);
  await pressAtDesk(li, '带队和集合点');
  await li.getByRole('region', { name: '带队和集合点' }).getByText('王强').waitFor();
  await press(li, '交给别人');
  await li.getByRole('button', { name: /^张福来 ·/ }).click();
  await closeSheet(li);
  await press(told(zhang, '现在由您带队'), '知道了');
  assert.equal(await tones(zhang), before + 1);

  const stored = () => lin.evaluate(() => localStorage.getItem('hive.sector.vol-lin'));
  assert.ok(await stored());
  await add('disp-li', { kind: 'resolved', code: 'found_safe', words: '在南桥，平安' });
  await lin.getByRole('dialog', { name: '人找到了' }).waitFor();
  await until(async () => (await stored()) === null);
});

test('a desk that divides a search which nobody leads takes the lead', async () => {
  await Promise.all([zhang, lin, gao, xu].map((page) => page.context().close()));
  ({ incident } = await call('disp-li', '/v1/alerts', { category: 'missing', place: { ...tree, words: '小学门口' }, source: 'phone', answers: { person: '6 岁男孩' } }));
  await select(li, /6 岁男孩/);
  await press(await deskTab(li, '分片'), '分片找');
  await li.getByText(/片，找完 0 片/).waitFor();
  await pressAtDesk(li, '带队和集合点');
  await li.getByText('您在带队').waitFor();
  await closeSheet(li);
  await adjust(li, '换个地方分');
  const before = (await team()).sectors[0].id;
  await tap(li, 0.9, 0.5);
  await until(async () => (await team()).sectors[0].id !== before);
  assert.deepEqual({ failures, strangers }, { failures: [], strangers: [] });
});
