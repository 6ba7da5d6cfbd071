// The red button in a real county: it alerts the police at once, asks one question, and may then wake the village as well.
import assert from 'node:assert/strict';
import { before, beforeEach, test } from 'node:test';
import { violations } from './axe.js';
import { bar, choose } from './front.js';
import { addNote, answer as tell, isSent, more, receipt, skipAll } from './receipt.js';
import { inSmallCounty, narrow, onDuty, xinzhuang } from './seats.js';
import { shot } from './shots.js';
import { holdTimers } from './timers.js';
import { until } from './until.js';

inSmallCounty((seats) => {
  let li, kiosk, lin;
  before(async () => {
    li = await seats.county.as('disp-li');
    lin = await seats.phone('vol-lin', { at: xinzhuang });
  });

  const button = (name, page = kiosk) => page.getByRole('button', { name });
  const red = () => button(/直接报给民警/);
  const question = () => kiosk.getByRole('group', { name: '是什么事？' });
  const answer = (name) => question().getByRole('button', { name });
  const listed = () => bar(kiosk);
  const reads = (words) => receipt(kiosk).getByText(words).first().waitFor();
  const isIdle = () => kiosk.getByText('本系统不代替 110').waitFor();
  const one = (id) => li.get(`/v1/incidents/${id}`);
  const ringing = async () => (await li.get('/v1/incidents?limit=100')).incidents.filter((i) => i.alarm.open);
  const raised = (category) => until(async () => (await ringing()).find((i) => i.category === category));

  /** Stands an alarm down, and waits until it is no longer listed: the next step would take it for its own. */
  async function end({ id }) {
    await li.post(`/v1/incidents/${id}/events`, { kind: 'stood_down', reason: '测试完毕' });
    await until(async () => (await ringing()).every((i) => i.id !== id));
  }

  async function press() {
    await red().hover();
    await kiosk.mouse.down();
    await question().waitFor();
    await kiosk.mouse.up();
  }

  /** Nobody touches the kiosk for so many minutes. */
  async function idle(minutes) {
    await kiosk.clock.fastForward(minutes * 60_000);
    await kiosk.clock.runFor(1_100);
  }

  beforeEach(async () => {
    for (const i of await ringing()) await end(i);
    await kiosk?.context().close();
    kiosk = await seats.kiosk();
    await kiosk.clock.install();
    await onDuty(kiosk);
  });

  test('a tap says to hold; "ill" wakes the first-aider, and the police alarm stands, linked to it', async () => {
    const [desk, wang] = [await seats.desk(), await seats.phone('officer-wang', { at: xinzhuang })];
    const release = await holdTimers(kiosk, 6_000); // the hint's
    await red().click();
    await kiosk.getByText('太短了，请按住别松手').waitFor();
    await shot(kiosk, 'red-tapped');
    await release();
    assert.deepEqual(await ringing(), []);

    await press();
    const panic = await raised('panic');
    await isSent(kiosk);
    const number = await kiosk.locator('.number').innerText();
    await shot(kiosk, 'red-question');
    assert.deepEqual(await violations(kiosk), []);
    await button('我去', wang).click();
    await reads(/民警.*答应去，还没出发/);
    assert.equal(await button('我去', lin).count(), 0, 'the village has not heard');

    await answer(/有人病了伤了/).evaluate((b) => (b.click(), b.click()));
    await button('我去', lin).click();
    await kiosk.reload();
    await Promise.all([reads(/民警.*答应去，还没出发/), reads(/(林晓|1 位村民)答应去/)]);
    assert.equal(await question().count(), 0);
    const ill = await raised('emergency');
    assert.deepEqual((await ringing()).map((i) => i.category).sort(), ['emergency', 'panic']);
    assert.equal(ill.of, panic.id);
    assert.deepEqual((await li.get('/v1/similar')).similar, {});
    const toVillage = JSON.stringify(await (await seats.county.as('vol-lin')).get('/v1/incidents'));
    assert.ok(toVillage.includes(ill.id) && !toVillage.includes(panic.id) && !toVillage.includes('panic'));
    assert.equal(await lin.getByText(/同一人|紧急求助/).count(), 0);

    await kiosk.getByText('120', { exact: true }).waitFor();
    await onDuty(kiosk);
    await shot(kiosk, 'red-both');
    assert.equal(await kiosk.locator('.number').innerText(), number);
    await tell(kiosk, '人在哪里', { words: '村北第二排 12 号' });
    await lin.getByText('人在哪里：村北第二排 12 号').waitFor();
    await more(kiosk);
    await button('留电话').waitFor();
    await button('已经打了').click();
    await button('已拨打 120').click();
    await kiosk.getByText('120', { exact: true }).waitFor({ state: 'detached' });
    await kiosk.getByText('110', { exact: true }).waitFor();
    assert.deepEqual(await until(async () => (await one(ill.id)).called), [{ service: '120' }]);

    await desk.getByRole('main').getByText('紧急求助').first().click();
    await button(/同一人又报了/, desk).click();
    await button(/同一人先按了：紧急求助/, desk).waitFor();
    await shot(desk, 'red-link');
    await wang.getByRole('alertdialog').getByText('是同一次求助。同一人先按了：紧急求助').waitFor();
    assert.equal(await wang.getByText('您还有一件没办完').count(), 0);
    await shot(wang, 'red-same');
    await button('我去', wang).click();
    await button(/同一人先按了/, wang).click();
    await button(/同一人又报了/, wang).waitFor();
    await shot(wang, 'red-link');
    await until(async () => (await one(ill.id)).coming === 2);

    await more(kiosk, /^没事了/, '是，不用来了');
    for (const i of [panic, ill]) await until(async () => (await one(i.id)).cancel_asked);
    await kiosk.getByText(/已告诉调度员/).waitFor();
    assert.equal((await one(panic.id)).coming, 1, 'the officer who accepted both is still coming to the first');
    await until(async () => (await receipt(kiosk).getByRole('listitem').filter({ hasText: '答应去' }).count()) === 2); // and counts once
    await reads('120 已知晓');
    await Promise.all([desk, wang].map((page) => page.context().close()));
  });

  test('a police alarm that still rings says what was answered', async () => {
    const wang = await seats.phone('officer-wang', { at: xinzhuang });
    await press();
    const alarm = wang.getByRole('alertdialog', { name: /紧急求助/ });
    await alarm.waitFor();
    await answer(/有人病了伤了/).click();
    await alarm.getByText('是同一次求助。同一人又报了：有人病了伤了').waitFor();
    await wang.context().close();
  });

  test('"fire" without a link is sent once, later; taking it back leaves the police alarm', async () => {
    await kiosk.route('**/v1/alerts', (route) => route.abort());
    await press();
    await kiosk.getByRole('heading', { name: '还没有发送' }).waitFor();
    await shot(kiosk, 'red-unsent-question');
    await answer(/着火了/).click();
    await kiosk.getByText('119', { exact: true }).waitFor();
    await shot(kiosk, 'red-unsent');
    await kiosk.reload();
    await kiosk.getByText('119', { exact: true }).waitFor();
    assert.equal(await question().count(), 0);
    await kiosk.unroute('**/v1/alerts');
    const [panic, fire] = [await raised('panic'), await raised('fire')];
    assert.equal(fire.of, panic.id);
    assert.equal((await ringing()).length, 2);

    await receipt(kiosk).getByRole('heading', { level: 3 }).waitFor();
    await kiosk.setViewportSize(narrow.viewport);
    await shot(kiosk, 'red-fire');
    await more(kiosk, '报错了', '是，报错了');
    await kiosk.getByText('报给民警的这条还在。').waitFor();
    assert.equal(await until(async () => (await one(fire.id)).cancel_reason), 'mistake');
    assert.equal((await one(panic.id)).cancel_asked, undefined);
  });

  test('"in danger" tells the desk and the police and nobody else, and the call stays on the kiosk until it has ended', async () => {
    const wang = await seats.phone('officer-wang', { at: xinzhuang });
    await press();
    await answer(/我有危险/).click();
    await wang.getByRole('alertdialog').getByText('按红按钮的人说：我有危险').waitFor();
    await shot(wang, 'red-danger');
    await wang.context().close();
    const panic = await raised('panic');
    const desk = await seats.desk();
    await desk.getByRole('main').getByText('紧急求助').first().click();
    await desk.getByRole('note').filter({ hasText: '按红按钮的人说：我有危险' }).waitFor();
    await desk.context().close();
    assert.equal((await ringing()).length, 1);

    await idle(10);
    await kiosk.reload();
    await isSent(kiosk);
    await button('回首页').click();
    await idle(10);
    const waiting = () => listed().getByRole('button', { name: /紧急求助.*还在等人应答/ });
    await waiting().waitFor();

    // A browser that was started again has forgotten what it showed, and has kept its profile.
    const closed = kiosk;
    kiosk = await closed.context().newPage();
    await closed.close();
    await kiosk.goto(closed.url());
    await onDuty(kiosk);
    await waiting().waitFor();
    assert.equal(await kiosk.getByText('本系统不代替 110').count(), 0);
    await shot(kiosk, 'red-waiting');
    await end(panic);
    await waiting().waitFor({ state: 'detached' });
    await idle(6);
    await isIdle();
  });

  test('another alarm leaves the receipt on the screen, which says that somebody has been there', async () => {
    await button(/^有人病了伤了/).click();
    await button('确认上报').click();
    const [ill, helper] = [await raised('emergency'), await seats.county.as('vol-lin')];
    const step = (kind) => helper.post(`/v1/incidents/${ill.id}/events`, { kind });
    await step('accepted');
    await step('on_scene');
    await reads(/(林晓|1 位村民)到了/);
    await li.post('/v1/alerts', { category: 'fire', place: { grid: 'xinzhuang' } });
    await listed().getByRole('button', { name: /着火了/ }).waitFor();
    await idle(1);
    await step('released');
    await kiosk.getByRole('heading', { name: '已经有人来过了' }).waitFor();

    // Whoever touches it after the reporter has left reads the end, but cannot rate the work.
    await idle(2);
    await kiosk.locator('.pin').waitFor({ state: 'detached' });
    await kiosk.getByRole('heading', { name: '已经有人来过了' }).click();
    await li.post(`/v1/incidents/${ill.id}/events`, { kind: 'resolved', code: 'dealt_with', words: '已送医' });
    await kiosk.getByText('现场处置完毕').waitFor();
    assert.equal(await button(/^满意/).count(), 0);
    await button('回首页').click();
  });

  test('the receipt follows a correction by the desk', async () => {
    await press();
    await li.post(`/v1/incidents/${(await raised('panic')).id}/events`, { kind: 'corrected', category: 'emergency' });
    await kiosk.getByText('120', { exact: true }).waitFor();
    assert.equal(await question().count(), 0, 'the village is called already');
    await button('回首页').click();
    await listed().getByRole('button', { name: /有人病了伤了.*还在等人应答/ }).waitFor();
  });

  test('an unanswered sealed or silent report is gone for the next person', async () => {
    await button(/^有人打人/).click();
    await button(/^家里人打人/).click();
    await button('确认上报').click();
    await raised('domestic_violence');
    await isSent(kiosk);
    await idle(3);
    await isIdle();
    assert.equal(await listed().getByText('家里人打人').count(), 0);

    await button(/^着火了/).click();
    await kiosk.getByRole('checkbox').check();
    await button('确认上报').click();
    await raised('fire');
    await idle(3);
    await isIdle();
  });

  test('a phone dials 119 and 120 beside 110, and its receipt for a fire names 119', async () => {
    const phone = await seats.page(narrow);
    await phone.goto(seats.county.at('hancun-post', '/report'));
    for (const n of ['110', '119', '120']) assert.equal(await phone.getByRole('link', { name: n }).getAttribute('href'), `tel:${n}`);
    await button(/着火了/, phone).click();
    await phone.getByLabel(/^在哪个村/).waitFor();
    await shot(phone, 'red-village');
    assert.deepEqual(await violations(phone), []);
    await button('确认上报', phone).click();
    await phone.getByRole('main').getByRole('link', { name: '119' }).waitFor();
    await shot(phone, 'red-report');
    assert.deepEqual(await violations(phone), []);
    await more(phone, '已经打了', '已拨打 119');
    const fire = await raised('fire');
    assert.deepEqual(await until(async () => (await one(fire.id)).called), [{ service: '119' }]);
    assert.equal(fire.place.words, '没说在哪个村');

    for (const say of [() => phone.getByLabel(/^在哪个村/).selectOption('xinzhuang'), () => phone.getByLabel(/^在哪里/).fill('辛屯村3组12号')]) {
      await button('回首页', phone).click();
      await choose(phone, 'help');
      await say();
      await button('确认上报', phone).click();
      const help = await raised('help');
      assert.deepEqual([help.place.grid, help.place.lon], ['xinzhuang', 116.5]);
      await end(help);
    }

    for (const name of ['回首页', /^有人打人/, /^家里人打人/, '确认上报']) await button(name, phone).click();
    await addNote(phone, '他还在门口');
    await skipAll(phone);
    await phone.getByText('您的补充已发送').waitFor();
    assert.equal(await phone.getByText(/他还在门口|再说说情况/).count(), 0);
    await shot(phone, 'red-added');
    await phone.context().close();
  });
});
