// The grid worker's everyday jobs in a real county, on phones: she settles a quarrel, fetches a mediator, and closes a lamp
// that the power company has repaired. Another lamp goes there by the rules.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { select } from './desk.js';
import { matter } from './firstpage.js';
import { choose } from './front.js';
import { OwnCounty } from './own.js';
import { closeSheet, more } from './phone.js';
import { onDuty as onWatch } from './seats.js';
import { shot } from './shots.js';
import { touches } from './touches.js';
import { until } from './until.js';

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true };
const post = 'hancun-post';
const strangers = [];
const failures = [];
let county, browser, worker, desk, li, kiosk;

async function page(size) {
  const p = await device(browser, size, strangers);
  p.on('pageerror', (e) => failures.push(String(e)));
  await p.addInitScript(() => localStorage.setItem('hive.language', 'zh'));
  return p;
}

async function onDuty(person, path = '/patrol', size = phone, station = post) {
  const p = await page(size);
  await county.enter(p, station, path, person);
  await onWatch(p);
  return p;
}

const button = (p, name) => p.getByRole('button', { name, exact: true });
const press = (p, name) => button(p, name).click();
const back = (p) => p.locator('header').getByRole('button', { name: '返回' }).click();
const untaken = (p, name) => p.getByRole('region', { name: '还没人接' }).getByRole('button', { name });

async function atKiosk(path, body, token) {
  const headers = { 'Content-Type': 'application/json', ...(token ? { Authorization: `Bearer ${token}` } : {}) };
  const answer = await fetch(new URL(path, county.kiosk('xinzhuang')), { method: 'POST', headers, body: JSON.stringify(body) });
  assert.ok(answer.ok, await answer.clone().text());
  return answer.json();
}

const raise = async (category, note, answers) => (await atKiosk('/v1/alerts', { category, note, answers }, kiosk)).incident;
const quarrel = (note) => raise('dispute', note, { blows: 'no', first: 'village' });

async function look(p, name) {
  assert.deepEqual(await violations(p), [], name);
  await shot(p, name);
}

const rulesAtBox = async () => (await (await fetch(new URL('/v1/rules/text', county.kiosk('xinzhuang')))).json()).version;

/** Changes the rules at the post, and waits until the village's box has them. */
async function changeRules(from, to) {
  const old = await rulesAtBox();
  assert.ok(Number.isInteger(old), 'the box tells the version of its rules');
  const admin = await county.as();
  const { text } = await admin.post('/v1/rules/form', {});
  assert.match(text, from);
  const save = (more) => admin.post('/v1/rules', { id: randomUUID(), text: text.replace(from, to), ...more });
  // A route to a department takes something from the village, which the administrator accepts.
  await save().catch((e) => {
    const confirm = /"confirm":"(\w+)"/.exec(e.message)?.[1];
    if (!confirm) throw e;
    return save({ confirm });
  });
  await until(async () => (await rulesAtBox()) > old);
}

before(async () => {
  county = await OwnCounty.start([post, 'xinzhuang']);
  browser = await open(county.home);
  li = await county.as('disp-zhao');
  kiosk = (await atKiosk('/v1/session', { kiosk: true })).token;
  worker = await onDuty('grid-zhou', '/patrol', phone, 'xinzhuang');
  desk = await onDuty('disp-li', '/dispatch', { viewport: { width: 1440, height: 900 } });
});

after(async () => {
  await browser?.close();
  await county?.stop();
  assert.deepEqual([strangers, failures], [[], []]);
});

test('a resident reports a leak, and the grid worker settles it alone', { timeout: 300_000 }, async () => {
  const ren = await page(phone);
  await ren.goto(county.at(post, '/report#for=xinzhuang'));
  await touches(ren, 'Report a quarrel', async () => {
    await choose(ren, 'dispute');
    await ren.getByRole('group', { name: /动手/ }).getByRole('button', { name: '没有' }).click();
    await ren.getByRole('group', { name: /先请谁/ }).getByRole('button', { name: /村里的/ }).click();
    await press(ren, '确认上报');
  });
  await touches(worker, 'Take and settle a quarrel', async () => {
    await untaken(worker, /吵架、闹纠纷/).click();
    await press(worker, '我来办');
    await button(worker, /^说和了/).waitFor();
    await look(worker, 'quarrel');
    assert.equal(await worker.getByText(/未核实|结束前还/).count(), 0);
    await button(worker, /^说和了/).click();
    await worker.getByText('已结束', { exact: true }).waitFor();
  });
  const leak = await until(async () => (await li.get('/v1/incidents?category=dispute')).incidents.find((i) => i.status === 'resolved'));
  assert.deepEqual([leak.status, leak.claimed, leak.steps.map((s) => s.step), leak.handlers.length], ['resolved', 'agreed', ['hear'], 1]);
  await back(worker);
  await ren.context().close();
});

test('what the desk takes by telephone reaches the village, which settles it at its box', { timeout: 300_000 }, async () => {
  const { stations } = await li.get('/v1/stations');
  const { lon, lat } = stations.find((s) => s.id === 'xinzhuang').place;
  const call = { id: randomUUID(), category: 'dispute', note: '来电说鸡进了菜园', place: { lon, lat }, answers: { blows: 'no', first: 'village' } };
  const { incident } = await li.post('/v1/alerts', call);
  assert.equal((await li.post('/v1/alerts', call)).incident, incident);
  await matter(worker, /鸡进了菜园/).click();
  await press(worker, '我来办');
  await button(worker, /^说和了/).waitFor();
  await press(worker, '办不了');
  await button(worker, /^交给乡镇/).waitFor();
  assert.equal(await button(worker, /^请调解员/).count(), 0, 'the county has no mediator yet');
  await press(worker, '我再试试');

  // She takes her outcome back after the post has closed the matter, and after a reload.
  await button(worker, /^说和了/).click();
  await worker.getByText('已结束', { exact: true }).waitFor();
  await back(worker);
  await worker.reload();
  await onWatch(worker);
  await worker.getByRole('region', { name: '刚结束的' }).getByRole('button', { name: /鸡进了菜园/ }).click();
  await button(worker, '按错了').waitFor();
  await look(worker, 'ended');
  await press(worker, '按错了');
  await button(worker, /^说和了/).waitFor();
  assert.equal(await worker.getByText(/重办/).count(), 0);
  await button(worker, /^说和了/).click();
  await worker.getByText('已结束', { exact: true }).waitFor();
  await back(worker);
});

test('where the rules want a signed agreement she fetches a mediator, who writes it', { timeout: 300_000 }, async () => {
  await changeRules(/en: Agreement reached\}/, '$&, needs: [agreement]');
  const song = await onDuty('med-song');
  await quarrel('地界上多种了一垄');
  await matter(worker, /多种了一垄/).click();
  await press(worker, '我来办');
  await worker.getByText(/“调解成功”要先“签订调解协议”/).waitFor();
  await more(worker, '结束');
  await button(worker, /^当事人撤回/).waitFor();
  assert.equal(await button(worker, /^(说和了|调解成功)/).count(), 0, 'an outcome that she cannot complete');
  await look(worker, 'outcomes');
  await closeSheet(worker);
  await more(worker, '记进展');
  assert.deepEqual(await worker.getByLabel('哪一步').locator('option').allTextContents(), ['分别听取双方']);
  await press(worker, '记下');
  await touches(worker, 'Fetch a mediator', () => press(worker, '请调解员'));
  await worker.getByText(/已请调解员。到.*还没人接，就转给乡镇/).waitFor();
  await look(worker, 'mediator-asked');
  await select(desk, /已请调解员/);
  await desk.getByRole('note').getByText(/已请调解员/).waitFor();

  await untaken(song, /多种了一垄/).click();
  await song.getByText(/请调解员来帮忙/).first().waitFor();
  await press(song, '我来办');
  await worker.getByText('现在连您共 2 人在办').waitFor();
  await more(song, '记进展');
  await song.getByLabel('达成协议').check();
  await press(song, '记下');
  await song.getByRole('listitem').filter({ hasText: '达成协议' }).first().waitFor();
  await more(song, '记进展');
  await song.getByLabel(/做了什么/).fill('秋收后退回一垄');
  await press(song, '记下');
  await button(song, '说和了').waitFor();

  // After a mediation that failed, no outcome is proposed.
  for (const [result, next] of [['调解不成', '结束'], ['达成协议', '说和了']]) {
    await more(song, '记进展');
    await song.getByLabel('哪一步').selectOption({ label: '组织调解' });
    await song.getByLabel(result).check();
    await press(song, '记下');
    await button(song, next).waitFor();
  }
  await press(worker, '说和了');
  await song.getByText('已结束', { exact: true }).waitFor();
  await back(worker);
  await song.context().close();
});

test('the township checks the quarrels at once, and nobody is called', { timeout: 300_000 }, async () => {
  const unhappy = (await li.get('/v1/incidents?category=dispute')).incidents.find((i) => i.note?.includes('一垄')).id;
  const status = async (id) => (await li.get(`/v1/incidents/${id}`)).status;
  await press(desk, '等核查 3');
  await press(desk, '一起核查');
  const checks = desk.getByRole('dialog');
  await checks.getByRole('checkbox').last().check();
  await button(checks, '核查通过 1 件').waitFor();
  await press(checks, '全选');
  await button(checks, '核查通过 3 件').waitFor();
  await atKiosk(`/v1/incidents/${unhappy}/events`, { kind: 'rated', party: 'reporter', satisfaction: 'unsatisfied', words: '地还没退' }, kiosk);
  await checks.getByRole('listitem').filter({ hasText: /调解成功.*地还没退.*请打开单独处理/s }).waitFor();
  await look(desk, 'checks');

  // A colleague is faster with the first one.
  await desk.route('**/events', async (route) => {
    await li.post(new URL(route.request().url()).pathname, { kind: 'verified', passed: true });
    await route.continue();
  }, { times: 1 });
  await press(checks, '核查通过 2 件');
  await checks.getByText(/1 件核查通过。\s*1 件没记上/).waitFor();
  await look(desk, 'checked');
  assert.equal(await status(unhappy), 'resolved');
  await press(checks.getByRole('listitem').first(), '打开');
  await desk.getByText(/^不用打回访电话/).waitFor();
  await look(desk, 'no-call');
  await press(desk, '知道了');
  await press(desk, /^未结束/);

  await li.post(`/v1/incidents/${unhappy}/events`, { kind: 'verified', passed: true });
  await until(async () => (await status(unhappy)) === 'reopened');
  await li.post(`/v1/incidents/${unhappy}/events`, { kind: 'cancelled', reason: '另行起诉' });
});

test('her ledger comes from the post while her phone is at the box', { timeout: 300_000 }, async () => {
  await worker.getByRole('button', { name: /周敏/ }).click();
  await press(worker, '工作台账');
  const ledger = worker.getByRole('dialog');
  await ledger.getByText('共 3 件').waitFor();
  assert.equal(await ledger.getByRole('row', { name: /矛盾纠纷 辛屯村 调解成功/ }).count(), 2);
  await look(worker, 'ledger');
  const [file] = await Promise.all([worker.waitForEvent('download'), press(worker, '存成文件')]);
  assert.equal(await file.failure(), null);
  await worker.emulateMedia({ media: 'print' });
  assert.doesNotMatch(await worker.locator('body').innerText(), /周敏|菜园|存成文件/);
  await shot(worker, 'ledger-printed');
  await worker.emulateMedia({ media: null });
  await press(worker, '上个月');
  await ledger.getByText('这个月没有记录').waitFor();
  await closeSheet(worker);
});

test('one lamp goes to the power company by the rules, and others by her hand', { timeout: 300_000 }, async () => {
  const power = await onDuty('power-shi');
  await changeRules(/^ {2}public_facility:\n/m, '$&    refers: [{question: about, answer: lamp, to: power, instructions: 请派人检修}]\n');
  await raise('public_facility', '村口路灯不亮', { about: 'lamp' });
  await select(desk, /按规则转交供电所/);
  await desk.getByRole('list', { name: '部门办理' }).getByText('按规则自动转交').waitFor();
  await desk.getByRole('region', { name: '时间线' }).getByText('按规则转交供电所').waitFor();
  await look(desk, 'desk');
  await touches(power, 'Answer as a department', async () => {
    await matter(power, /村口路灯不亮.*还剩/).click();
    await power.getByText('请派人检修').waitFor();
    await power.getByText(/前答复/).first().waitFor();
    assert.equal(await power.getByText('不要自行拆修').count(), 0);
    await press(power, '接单');
    await power.getByLabel('已修复').check();
    await power.getByText('答复后，这件事就按“已修复”自动结束').waitFor();
    await power.getByLabel('做了什么').fill('换了灯泡');
    await look(power, 'department');
    await press(power, '答复');
  });
  await power.getByText('已结束', { exact: true }).waitFor();

  const shi = await county.as('power-shi');
  /** She takes a matter and refers it; the power company replies. */
  async function referred(note, reply) {
    const id = await raise('public_facility', note, { about: 'other' });
    await matter(worker, new RegExp(note)).click();
    await press(worker, '我来办');
    await touches(worker, 'Refer to a department', async () => {
      await press(worker, '办不了');
      await press(worker, '供电所');
    });
    await worker.getByText(/等供电所答复/).waitFor();
    await back(worker);
    // Her phone is at the box, and the company replies at the post.
    await until(async () => (await li.get(`/v1/incidents/${id}`)).timeline?.some((l) => l.kind === 'referred'));
    await shi.post(`/v1/incidents/${id}/events`, { kind: 'replied', department: 'power', ...reply });
    return id;
  }
  const repaired = { step: 'answered', words: '换了熔断器', done: 'repaired', evidence: [{ kind: 'words', words: '换了熔断器' }] };
  await referred('东头的灯不亮', repaired);
  await select(desk, /东头的灯不亮/);
  await desk.getByRole('list', { name: '部门办理' }).getByText('换了熔断器').waitFor();
  await desk.mouse.move(700, 20); // under the pointer the queue keeps rows that have ended
  await desk.getByText('没有要您处理的事').waitFor(); // she still has it
  assert.equal(await desk.getByText('还没出发').count(), 0);
  await touches(worker, 'Close after the answer', async () => {
    await matter(worker, /部门已答复/).click();
    await worker.getByRole('list', { name: '部门办理' }).getByText('换了熔断器').waitFor();
    await look(worker, 'answer');
    await press(worker, '已修复，结束');
    await worker.getByText('已结束', { exact: true }).waitFor();
  });
  await back(worker);

  await referred('西头的灯不亮', repaired);
  await matter(worker, /部门已答复/).click();
  await press(worker, '没办好，交乡镇');
  await select(desk, /村里转来：部门答复了，但没办好/);
  await back(worker);

  // What comes back is hers again. Without a link, the screen does not say that it closes now.
  const id = await referred('广场的灯不亮', { step: 'returned', words: '是村里自己装的灯' });
  await matter(worker, /部门退回了/).click();
  await worker.getByText('是村里自己装的灯').waitFor();
  await county.kill(post);
  await county.kill('xinzhuang');
  await worker.context().setOffline(true);
  await press(worker, '结束');
  await worker.getByLabel(/做了什么/).fill('村里电工换了灯');
  await press(worker, '已修复');

  // What cannot have left the phone is dropped, and its words come back.
  await worker.getByText('已修复：等着发出').waitFor();
  await press(worker, '按错了');
  await press(worker, '结束');
  assert.equal(await worker.getByLabel(/做了什么/).inputValue(), '村里电工换了灯');
  await worker.context().setOffline(false);
  await press(worker, '已修复');
  await worker.getByText(/连上后自动结束/).waitFor();
  await look(worker, 'cut');

  // What a station may have is sent, and then taken back.
  await press(worker, '按错了');
  await worker.getByText(/连上站点就发出/).waitFor();
  await county.begin(post);
  await county.begin('xinzhuang');
  await until(async () => (await li.get(`/v1/incidents/${id}`)).timeline.some((l) => l.kind === 'taken_back'));
  await worker.getByText(/已按“按错了”/).waitFor({ state: 'detached' });
  await press(worker, '结束');
  await worker.getByLabel(/做了什么/).fill('又换了开关');
  await press(worker, '已修复');
  await until(async () => (await li.get(`/v1/incidents/${id}`)).status === 'resolved');
  assert.equal((await li.get(`/v1/incidents/${id}`)).timeline.filter((l) => l.kind === 'feedback').length, 2, 'what was dropped was sent');
});
