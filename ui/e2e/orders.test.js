// What a phone and a kiosk show when orders, several alarms and their ends meet.
import assert from 'node:assert/strict';
import { before, beforeEach, test } from 'node:test';
import { untouched } from './chromium.js';
import { underName } from './firstpage.js';
import { bar, choose } from './front.js';
import { assertFrame } from './inview.js';
import { inSmallCounty, narrow, onDuty, xinzhuang } from './seats.js';
import { shot } from './shots.js';
import { until } from './until.js';

const timeout = 180_000;
const alarm = (page, name) => page.getByRole('alertdialog', { name });
const button = (within, name) => within.getByRole('button', { name, exact: true });
const tone = (page, name) => page.waitForFunction((t) => document.documentElement.dataset.tone === t, name);

inSmallCounty((seats) => {
  let desk, phone, lin;
  const open = [];
  const act = (incident, body) => desk.post(`/v1/incidents/${incident}/events`, body);
  const callOff = (incident) => act(...open.splice(open.indexOf(incident), 1), { kind: 'cancelled', reason: '测试' });
  const send = (incident) => act(incident, { kind: 'assigned', person: lin });

  async function raise(category, more = {}) {
    const { incident } = await desk.post('/v1/alerts', { category, place: { ...xinzhuang, words: '老槐树下' }, ...more });
    open.push(incident);
    return incident;
  }

  before(async () => {
    desk = await seats.county.as('disp-li');
    lin = (await seats.county.as('vol-lin')).id;
    phone = await seats.phone('vol-lin', { at: xinzhuang });
  });

  // The alarms of the last test end while her page is closed.
  beforeEach(async () => {
    await phone.goto('about:blank');
    while (open.length) await callOff(open[0]);
    await phone.goto(seats.county.at('hancun-post', '/patrol'));
    await phone.getByText('现在没有急事').waitFor();
    await onDuty(phone);
  });

  test('an order from outside the ring rings like an alarm, after a reload, and again after declining', { timeout }, async () => {
    // Not a fire: its run card would call her by name, for her first aid.
    const far = await raise('abduction', { place: { grid: 'chaizhuangzi' } });
    await phone.getByRole('button', { name: /被人带走了/ }).waitFor();
    assert.equal(await alarm(phone, /被人带走了/).count(), 0, 'she is outside the ring');
    await send(far);
    await alarm(phone, /被人带走了/).getByText('派您去').waitFor();
    await tone(phone, 'first');
    await shot(phone, 'order');
    await phone.reload();
    await button(alarm(phone, /被人带走了/), '去不了').click();
    await button(phone, '离得太远').click();
    await phone.getByRole('button', { name: /被人带走了/ }).filter({ hasNotText: '待答复' }).waitFor(); // the station has her answer
    await send(far);
    await alarm(phone, /被人带走了/).getByText('派您去').waitFor();
    await callOff(far);
    await phone.getByRole('dialog', { name: /不用处理/ }).waitFor();
    assert.equal(await alarm(phone, /被人带走了/).count(), 0);
  });

  test('no dialog covers an order, and it follows one correction after another', { timeout }, async () => {
    await underName(phone);
    await phone.getByRole('dialog').waitFor();
    const far = await raise('fire', { place: { grid: 'chaizhuangzi' } });
    await send(far);
    await button(alarm(phone, /火/), '我去').click({ trial: true });
    for (const words of ['磨坊门口', '小学后面']) {
      await act(far, { kind: 'corrected', place: { ...xinzhuang, words } });
      await alarm(phone, /火/).getByText(words).waitFor();
    }
  });

  test('an officer reads the report on the alarm and on the task, a sealed one once he opens it', { timeout }, async () => {
    const wang = await seats.phone('officer-wang', { at: xinzhuang });
    const task = (words) => wang.getByRole('main').getByText(words).first();
    const fire = await raise('fire', { note: '屋里有煤气罐' });
    await act(fire, { kind: 'assigned', person: (await seats.county.as('officer-wang')).id });
    await alarm(wang, /火/).getByText('屋里有煤气罐').waitFor();
    await alarm(phone, /火/).waitFor();
    assert.equal(await phone.getByText('屋里有煤气罐').count(), 0);
    await act(fire, { kind: 'wave', wave: 2, ring: 3000, continues: true });
    await alarm(phone, /火/).getByText('再次呼叫').waitFor();
    await shot(wang, 'order-words');
    await button(wang, '我去').click();
    await task('屋里有煤气罐').waitFor();

    // When he is done, his next step is to say what he found.
    for (const step of ['出发', '到了', '办完了', '反馈情况']) await button(wang, step).click();
    await wang.getByLabel('做了什么、看到什么').fill('火已扑灭');
    await wang.getByRole('dialog').locator('[type=submit]').click();
    await button(wang, '反馈情况').waitFor({ state: 'detached' });
    await wang.reload();
    await button(wang, '我再去一趟').waitFor();
    assert.equal(await button(wang, '反馈情况').count(), 0);
    await callOff(fire);

    await raise('domestic_violence', { note: '丈夫打我，拿着刀' });
    await alarm(wang, /家里人打人/).getByText('报警人留了话').waitFor();
    assert.equal(await wang.getByText('拿着刀').count(), 0);
    const opened = wang.waitForRequest(/\/v1\/incidents\/[^/]+$/);
    await button(wang, '我去').click();
    await Promise.all([opened, task('拿着刀').waitFor()]);
    await shot(wang, 'order-sealed');
    await Promise.all([wang.waitForRequest(/\/v1\/incidents\/[^/]+$/), wang.reload()]);
    await task('拿着刀').waitFor();
    await wang.context().close();
  });

  test('an untouched phone says that it is mute, also on an alarm', { timeout }, async () => {
    const fresh = await phone.context().newPage();
    const read = await untouched(fresh);
    const shows = (part, words) => until(() => read(`document.querySelector('${part}')?.innerText.includes('${words}')`));
    await phone.goto('about:blank');
    await fresh.goto(seats.county.at('hancun-post', '/patrol'));
    await shows('header', '不会响');
    await send(await raise('fire'));
    await shows('[role=alertdialog]', '静音：有急事不会响铃');
    await fresh.close();
  });

  test('somebody on the way has one figure for her minutes, and is not called anew when she is done', { timeout }, async () => {
    await raise('fire', { place: { lon: xinzhuang.lon, lat: xinzhuang.lat + 0.004 } });
    for (const step of ['我去', '出发']) await button(phone, step).click();
    await phone.getByText('您在路上').waitFor();
    assert.equal((await phone.getByRole('main').innerText()).match(/\d+ 分钟/g).length, 1);
    for (const step of ['到了', '办完了']) await button(phone, step).click();
    await button(phone, '我再去一趟').waitFor();
    assert.equal(await phone.getByRole('button', { name: /^(我去|去不了)$/ }).count(), 0);
    await shot(phone, 'order-done');
  });

  test('a small matter waits on the screen with a gentle tone, for a phone that connects later', { timeout }, async () => {
    await phone.goto('about:blank');
    await send(await raise('public_facility', { note: '桥头的路灯不亮了，三天了' }));
    await phone.goto(seats.county.at('hancun-post', '/patrol'));
    await phone.getByRole('alertdialog').getByText('不是急事').waitFor();
    await phone.getByRole('alertdialog').getByText('桥头的路灯不亮了').waitFor();
    await tone(phone, 'assigned');
    await shot(phone, 'order-small');
    await button(phone, '先看看').click();
    await button(phone, '返回').click();
    await phone.getByRole('main').getByRole('button', { name: /桥头的路灯不亮了/ }).waitFor();
    await shot(phone, 'order-row');
  });

  test('"go home" never stands over a new alarm, and a second alarm names the first', { timeout }, async () => {
    const first = await raise('fire');
    await button(phone, '我去').click();
    await button(phone, '出发').waitFor();
    await callOff(first);
    await phone.getByText('请回吧').waitFor();
    await raise('emergency');
    const usual = phone.viewportSize();
    await phone.setViewportSize({ width: 277, height: 492 });
    await assertFrame(phone, 'phone', [phone.getByRole('alertdialog').getByText('看地图')]);
    await shot(phone, 'order-large-text');
    await button(phone.getByRole('alertdialog'), '我去').click();
    await button(phone, '出发').click();
    await button(phone, '到了').waitFor();

    const third = await raise('fire');
    await alarm(phone, /火/).getByText('您还有一件没办完').waitFor();
    await shot(phone, 'order-second');
    await assertFrame(phone, 'phone', [/^拨打119/, /不要进入火场/].map((words) => alarm(phone, /火/).getByText(words)));
    await phone.setViewportSize(usual);
    await callOff(third);
    await phone.getByRole('alert').getByText('手上这件请继续').waitFor();
    await button(phone, '到了').click({ trial: true });
    assert.equal(await phone.getByText('请回吧').count(), 0);
    await shot(phone, 'order-other-ended');
  });

  test('an unconfirmed fire waits until the confirmed one that she goes to is over', { timeout }, async () => {
    const resident = await seats.page(narrow);
    await resident.goto(seats.county.at('hancun-post', '/report#for=xinzhuang'));
    await choose(resident, 'fire');
    await button(resident, '确认上报').click();
    const { id } = await until(async () => (await desk.get('/v1/incidents?open=true')).incidents.find((i) => i.unconfirmed));
    open.push(id);
    await resident.close();
    await act(id, { kind: 'wave', ring: 1000, to: [lin] });
    const unconfirmed = alarm(phone, /火/).getByText('未核实', { exact: true });
    await unconfirmed.waitFor();

    const real = await raise('fire');
    await button(alarm(phone, /火/).filter({ hasText: '老槐树下' }), '我去').click();
    await button(phone, '出发').click();
    await button(phone, '到了').waitFor();
    await shot(phone, 'order-unconfirmed-waits');
    await callOff(real);
    await unconfirmed.waitFor();
  });

  test('a kiosk shows the worst of three alarms, and one press frees it for a report', { timeout }, async () => {
    const kiosk = await seats.kiosk();
    await onDuty(kiosk);
    for (const category of ['help', 'fire', 'missing']) await raise(category);
    await phone.getByRole('button', { name: '还有 2 件急事' }).waitFor();
    await alarm(phone, /火/).waitFor();
    await kiosk.getByText(/还有 1 件/).first().waitFor();
    await shot(kiosk, 'order-kiosk');
    await alarm(kiosk, /火/).getByRole('button', { name: /^我要上报/ }).click();
    await bar(kiosk).getByRole('button', { name: /火.*还有 2 件/s }).waitFor();
    assert.equal(await kiosk.getByRole('alertdialog').count(), 0);
    await kiosk.close();
  });

  test('an alarm that becomes sealed leaves phones and the kiosk, also a phone that was away', { timeout }, async () => {
    const [kiosk, away] = [await seats.kiosk(), await seats.phone('vol-gao', { at: xinzhuang })];
    await raise('traffic');
    for (const page of [kiosk, away, phone]) await alarm(page, /./).getByText('附近出车祸了').waitFor();
    await button(phone, '我去').click();
    await button(phone, '出发').waitFor();
    await away.goto('about:blank');

    // Once a kiosk has loaded the new rules, it no longer names the ended alarm. They are held back until it has been read.
    let release;
    const held = new Promise((resolve) => (release = resolve));
    await kiosk.route('**/v1/rules', (route) => held.then(() => route.continue()));

    const admin = await seats.county.as();
    const seal = (category) => category.replace(/wakes: .*/, 'wakes: *police\n    sealed: true').replaceAll('public: true, ', '');
    const text = (await admin.get('/v1/rules/text')).text.replace(/\n {2}traffic:(\n {4}.*)+/, seal);
    await admin.post('/v1/rules', { text, confirm: (await admin.post('/v1/rules/check', { text })).confirm });
    await away.goto(seats.county.at('hancun-post', '/patrol'));
    for (const page of [kiosk, away, phone]) {
      await page.getByText('不用去了，已由民警处理').waitFor();
      await page.getByText('老槐树下').first().waitFor({ state: 'detached' });
      await page.waitForFunction(() => !Object.values(localStorage).some((v) => v.includes('老槐树下')));
      assert.equal(await page.getByRole('alertdialog').count(), 0);
    }
    release();
    await phone.getByText('现在没有急事').waitFor();
    await shot(phone, 'order-withdrawn');
  });
});
