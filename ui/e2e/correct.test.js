// The desk corrects category and place in a real county, and the phones follow.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { violations } from './axe.js';
import { detail, edit, proposal } from './column.js';
import { send } from './desk.js';
import { raise } from './front.js';
import { inSmallCounty, onDuty, xinzhuang } from './seats.js';
import { shot } from './shots.js';
import { until } from './until.js';

inSmallCounty((seats) => {
  let li, desk, lin;
  before(async () => {
    li = await seats.county.as('disp-li');
    [desk, lin] = [await seats.desk(), await seats.phone('vol-lin', { at: xinzhuang })];
  });

  const form = () => desk.getByRole('dialog', { name: /^改：/ });
  const open = (name) => desk.getByRole('region', { name: '警情队列' }).getByRole('button', { name }).first().click();
  const one = (id) => li.get(`/v1/incidents/${id}`);

  async function correct({ category, place }, follows) {
    await edit(desk);
    if (category) await form().getByRole('combobox', { name: /^类别/ }).selectOption({ label: category });
    if (place) await form().getByRole('combobox', { name: /^地点/ }).fill(place);
    await form().getByText(follows).waitFor();
  }
  const confirm = () => form().getByRole('button', { name: '保存' }).click();

  test('a call for help turns out to be illness: the first-aider hears it, is sent, and gets the corrected place', async () => {
    const { incident } = await li.post('/v1/alerts', { category: 'panic', place: xinzhuang });
    await open(/紧急求助/);
    await correct({ category: '有人病了伤了' }, '附近的群众会立即听到报警');
    await desk.reload();
    await onDuty(desk);
    await open(/紧急求助/);
    await correct({}, '附近的群众会立即听到报警'); // what she chose is still there
    await shot(desk, 'correct-form');
    assert.deepEqual(await violations(desk), []);
    assert.equal(await lin.getByRole('alertdialog').count(), 0);
    await confirm();
    const alarm = lin.getByRole('alertdialog');
    await alarm.waitFor();
    await proposal(desk, '林晓').waitFor();
    await send(desk, '林晓');
    await until(async () => (await one(incident)).assigned?.length);
    // Her link is slow: the next correction overtakes her answer.
    let deliver;
    const delivered = new Promise((resolve) => (deliver = resolve));
    await lin.route(`**/${incident}/events`, (route) => delivered.then(() => route.continue()));
    await alarm.getByRole('button', { name: '我去' }).click();

    await correct({ place: '韩村集市' }, '已在路上的人会收到新地点');
    await confirm();
    await lin.getByRole('alert').getByText(/这件事有更正.*韩村集市.*离您/).waitFor();
    deliver();
    await until(async () => (await one(incident)).coming === 1);
    await Promise.all([shot(desk, 'correct-done'), shot(lin, 'correct-told')]);
    assert.equal((await one(incident)).place.grid, 'hancun');
    await lin.getByRole('alert').filter({ hasText: '这件事有更正' }).getByRole('button').click();
    // The record gives a correction another time, which must not make it new. Here that would happen only by chance.
    const { corrected_at: time } = await one(incident);
    const later = new Date(Date.parse(time) + 5000).toISOString();
    await lin.routeWebSocket('**/v1/live', (socket) => socket.connectToServer().onMessage((frame) => socket.send(frame.replaceAll(time, later))));
    await lin.reload();
    await onDuty(lin);
    await lin.getByRole('button', { name: '返回' }).click();
    await lin.getByRole('button', { name: /韩村集市/ }).first().waitFor();
    assert.equal(await lin.getByText('这件事有更正').count(), 0);

    await edit(desk);
    await form().getByRole('button', { name: '地图上标' }).click();
    await form().getByRole('region', { name: '点一下，标出地点' }).click({ position: { x: 40, y: 120 } }); // 800 m west
    await form().getByText('已在路上的人会收到新地点').waitFor();
    await shot(desk, 'correct-pin');
    const { y, height } = await form().getByRole('button', { name: '保存' }).boundingBox();
    assert.ok(y + height < 700, 'the button is in view below the map');
    await confirm();
    await until(async () => (await one(incident)).place.lon < 116.515);
    assert.doesNotMatch((await one(incident)).place.words ?? '', /韩村集市/);
    await lin.getByRole('alert').getByText(/这件事有更正.*离您/).waitFor();
    await li.post(`/v1/incidents/${incident}/events`, { kind: 'cancelled', reason: '测试完毕' });
  });

  test('the card and the open dialog name the same person when a correction changes who comes first', async () => {
    const officer = await seats.phone('officer-wang');
    const { incident } = await li.post('/v1/alerts', { category: 'panic', place: xinzhuang });
    const act = (event) => li.post(`/v1/incidents/${incident}/events`, event);
    await open(/紧急求助/);
    await proposal(desk, '王强').waitFor();
    await desk.keyboard.press('d');
    const whom = desk.getByRole('dialog', { name: /^派谁去/ });
    await whom.getByRole('button', { name: '派 王强' }).waitFor();
    await act({ kind: 'corrected', category: 'emergency' });
    await proposal(desk, '林晓').waitFor();
    assert.equal(await whom.getByRole('button', { name: /^派 / }).innerText(), '派 林晓');
    await whom.getByRole('button', { name: '关闭' }).click();
    await act({ kind: 'cancelled', reason: '测试完毕' });
    await officer.context().close();
  });

  test('what a station may not change upon an answer is the desk’s next step, and phones are warned meanwhile', async () => {
    const ren = await seats.county.as('villager-ren');
    const step = detail(desk).getByRole('region', { name: '下一步' });
    const touch = (name) => step.getByRole('button', { name }).click();
    const kiosk = await seats.kiosk();
    const { incident: ill } = await ren.post('/v1/alerts', { category: 'emergency', place: xinzhuang });
    await ren.post(`/v1/incidents/${ill}/events`, { kind: 'described', answers: { where: '老槐树底下', danger: 'yes' } });
    for (const page of [lin, kiosk]) {
      await page.getByRole('alertdialog').getByText('现场还有危险，先别靠近').waitFor();
      await page.getByRole('alertdialog').getByText('地点还不准，报警人说在：老槐树底下').waitFor();
      await shot(page, 'cautions');
    }
    await lin.getByRole('button', { name: '我去' }).click();
    await lin.getByRole('main').getByText('现场还有危险，先别靠近').waitFor();
    await open(/有人病了伤了.*地点要您来定/);
    await step.getByText('人在哪里：老槐树底下').waitFor();
    await Promise.all([shot(desk, 'step-unplaced'), shot(lin, 'cautions-open')]);
    await touch('定地点');
    await desk.getByRole('dialog').getByRole('combobox', { name: /^地点/ }).and(desk.locator(':focus')).waitFor();
    await desk.keyboard.press('Escape');
    await touch('地点没错');
    await lin.getByText('地点还不准').waitFor({ state: 'detached' });
    await lin.getByRole('alert').filter({ hasText: '这件事有更正：现场有危险' }).getByRole('button').click();
    await ren.post(`/v1/incidents/${ill}/events`, { kind: 'described', answers: { danger: 'no' } });
    await lin.getByRole('alert').filter({ hasText: '这件事有更正：一级' }).getByRole('button').click();
    await ren.post(`/v1/incidents/${ill}/events`, { kind: 'described', answers: { where: '南石村' } });
    await step.getByText('地点应改到南石村').waitFor();
    await touch('就这样改');
    await until(async () => (await one(ill)).place.grid === 'nanshi');
    await li.post(`/v1/incidents/${ill}/events`, { kind: 'cancelled', reason: '测试完毕' });
    await lin.getByRole('dialog').getByRole('button', { name: '知道了' }).click();
    await kiosk.context().close();

    // A dispatcher has set the grade, so that no station overrules her.
    const { incident: quarrel } = await ren.post('/v1/alerts', { category: 'dispute', place: xinzhuang, answers: { blows: 'no', first: 'village' } });
    await li.post(`/v1/incidents/${quarrel}/events`, { kind: 'graded', grade: 3 });
    await ren.post(`/v1/incidents/${quarrel}/events`, { kind: 'asked', answers: { blows: 'hurt' } });
    await desk.getByRole('alert').getByRole('button', { name: /按回答应改为“打架/ }).click();
    await step.getByText(/家暴：有人受伤/).waitFor();
    await shot(desk, 'step-category');
    assert.deepEqual(await violations(desk), []);
    await touch('就这样改');
    await step.getByText('请打 120 救伤者').waitFor();
    await detail(desk).getByText('更正', { exact: true }).waitFor();
    await shot(desk, 'step-ambulance');
    await touch('已拨打 120');
    await until(async () => (await one(quarrel)).called?.some((c) => c.service === '120'));
    await desk.getByRole('region', { name: '警情队列' }).getByRole('button', { name: /打架.*有人受伤/ }).waitFor();
    await li.post(`/v1/incidents/${quarrel}/events`, { kind: 'cancelled', reason: '测试完毕' });
  });

  test('a fire turns out to be violence at home: it leaves the phone and the kiosk, and stays sealed', async () => {
    const kiosk = await seats.kiosk();
    await raise(kiosk, 'fire', { note: '有人哭喊' });
    await lin.getByRole('alertdialog', { name: /着火了/ }).getByRole('button', { name: '我去' }).click();
    await open(/着火了/);
    await correct({ category: '家里人打人' }, '以后不能解除保密');
    await confirm();
    await lin.getByText(/不用去了/).first().waitFor();
    await Promise.all([shot(lin, 'correct-withdrawn'), shot(kiosk, 'correct-kiosk')]);
    await correct({ category: '有人病了伤了' }, '这件事仍然保密');
    await confirm();
    await until(async () => (await li.get('/v1/incidents?open=true')).incidents.some((i) => i.category === 'emergency' && i.sealed && i.coming === 0));
    for (const page of [lin, kiosk]) {
      await page.reload();
      await onDuty(page);
      assert.doesNotMatch(await page.locator('body').innerText(), /家里人打人|有人哭喊|附近发生/);
    }
  });
});
