// The desk corrects category and place in a real county, and the phones follow.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { violations } from './axe.js';
import { edit, proposal } from './column.js';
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
    await edit(desk, '类别、地点');
    if (category) await form().getByRole('combobox', { name: /^类别/ }).selectOption({ label: category });
    if (place) await form().getByRole('combobox', { name: /^地点/ }).fill(place);
    await form().getByText(follows).waitFor();
  }
  const confirm = () => form().getByRole('button', { name: '确认更正' }).click();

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
    await lin.getByRole('alert').getByText(/调度台更正了这件事.*韩村集市.*离您/).waitFor();
    deliver();
    await until(async () => (await one(incident)).coming === 1);
    await Promise.all([shot(desk, 'correct-done'), shot(lin, 'correct-told')]);
    assert.equal((await one(incident)).place.grid, 'hancun');
    await lin.getByRole('alert').filter({ hasText: '调度台更正了' }).getByRole('button').click();
    // The record gives a correction another time, which must not make it new. Here that would happen only by chance.
    const { corrected_at: time } = await one(incident);
    const later = new Date(Date.parse(time) + 5000).toISOString();
    await lin.routeWebSocket('**/v1/live', (socket) => socket.connectToServer().onMessage((frame) => socket.send(frame.replaceAll(time, later))));
    await lin.reload();
    await onDuty(lin);
    await lin.getByRole('button', { name: '返回' }).click();
    await lin.getByRole('button', { name: /韩村集市/ }).first().waitFor();
    assert.equal(await lin.getByText('调度台更正了').count(), 0);

    await edit(desk, '类别、地点');
    await form().getByRole('button', { name: '地图上标' }).click();
    await form().getByRole('region', { name: '点一下，标出地点' }).click({ position: { x: 40, y: 120 } }); // 800 m west
    await form().getByText('已在路上的人会收到新地点').waitFor();
    await shot(desk, 'correct-pin');
    const { y, height } = await form().getByRole('button', { name: '确认更正' }).boundingBox();
    assert.ok(y + height < 700, 'the button is in view below the map');
    await confirm();
    await until(async () => (await one(incident)).place.lon < 116.515);
    assert.doesNotMatch((await one(incident)).place.words ?? '', /韩村集市/);
    await lin.getByRole('alert').getByText(/调度台更正了这件事.*离您/).waitFor();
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

  test('a fire turns out to be violence at home: it leaves the phone and the kiosk, and stays sealed', async () => {
    const kiosk = await seats.kiosk();
    await raise(kiosk, 'fire', { note: '有人哭喊' });
    await lin.getByRole('alertdialog', { name: /着火了/ }).getByRole('button', { name: '我去' }).click();
    await open(/着火了/);
    await correct({ category: '家庭暴力' }, '以后不能解除保密');
    await confirm();
    await lin.getByText(/不用去了/).first().waitFor();
    await Promise.all([shot(lin, 'correct-withdrawn'), shot(kiosk, 'correct-kiosk')]);
    await correct({ category: '有人病了伤了' }, '这件事仍然保密');
    await confirm();
    await until(async () => (await li.get('/v1/incidents?open=true')).incidents.some((i) => i.category === 'emergency' && i.sealed && i.coming === 0));
    for (const page of [lin, kiosk]) {
      await page.reload();
      await onDuty(page);
      assert.doesNotMatch(await page.locator('body').innerText(), /家庭暴力|有人哭喊|附近发生/);
    }
  });
});
