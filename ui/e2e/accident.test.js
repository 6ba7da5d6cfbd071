// A road accident whose village is told wrongly and whose injury is told late: the facts decide who is called, and where to.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { violations } from './axe.js';
import { edit, proposal, tab } from './column.js';
import { countControls } from './controls.js';
import { detail, end, press, queue, select, send } from './desk.js';
import { raise } from './front.js';
import { more } from './phone.js';
import { answer, receipt, stayAt, type } from './receipt.js';
import { inSmallCounty, onDuty, xinzhuang } from './seats.js';
import { shot } from './shots.js';
import { until } from './until.js';

const button = (page, name) => page.getByRole('button', { name, exact: typeof name === 'string' });
const tones = (page) => page.evaluate(() => Number(document.documentElement.dataset.tones ?? 0));

inSmallCounty((seats) => {
  test('an accident follows its answers: one place for everybody, red for the injury, and nobody is sent home', { timeout: 300_000 }, async () => {
    const [li, zhou] = [await seats.county.as('disp-li'), await seats.county.as('grid-zhou')];
    const [desk, kiosk, gao, lin, wang] = await Promise.all([
      seats.desk(), seats.kiosk(), seats.phone('vol-gao', { at: xinzhuang }), seats.phone('vol-lin', { at: xinzhuang }), seats.phone('officer-wang'),
    ]);
    const row = queue(desk).getByRole('button', { name: /出车祸了/ });
    const step = detail(desk).getByRole('region', { name: '下一步' });

    await raise(kiosk, 'traffic');
    await button(gao.getByRole('alertdialog'), '我去').click();
    const [{ id }] = (await li.get('/v1/incidents?open=true')).incidents;
    const shown = () => li.get(`/v1/incidents/${id}`);
    await zhou.post(`/v1/incidents/${id}/events`, { kind: 'accepted' });

    // The wrong village, which is too far for the first-aider.
    await answer(kiosk, '在哪里', { words: '东营村' });
    await receipt(kiosk).getByText('地点已改到东营村').waitFor();
    await shot(kiosk, 'moved');
    await lin.getByRole('alertdialog').getByText(/^东营村/).waitFor();
    await button(lin, '去不了').click();
    await button(lin, '离得太远').click();
    await until(async () => (await shown()).answers.some((a) => a.reason === 'far'));

    // The right one is nearer to her, so her phone rings again.
    await button(kiosk, '重说').click();
    await type(kiosk, '柴庄子村北口');
    await lin.getByRole('alertdialog').getByText(/^柴庄子村/).waitFor();
    await gao.getByRole('alert').getByText(/这件事有更正.*柴庄子村/).waitFor();
    await detail(desk).getByRole('heading', { name: /柴庄子村/ }).waitFor();
    await detail(desk).getByText(/原报.*辛屯.*改到柴庄子村/).waitFor();
    assert.equal(await wang.getByRole('alertdialog').count(), 0, 'without an injury no officer is called');

    await stayAt(kiosk);
    await answer(kiosk, '有没有人受伤', '有$');
    await row.getByRole('img', { name: '一级' }).waitFor();
    await row.getByText('有人受伤').waitFor();
    await desk.getByRole('alert').getByText(/已按回答更正 · 一级/).waitFor();
    await (await tab(desk, '经过')).getByText(/提为一级.*有没有人受伤：有/).waitFor();
    assert.equal(await (await tab(desk, '经过')).getByText('已按回答更正').count(), 3);
    await desk.getByRole('banner').getByRole('button', { name: /一级.*出车祸了.*柴庄子村/ }).waitFor();
    await shot(desk, 'red');
    await button(detail(desk), /^签收/).click();
    for (const phone of [wang, lin]) {
      await phone.getByRole('alertdialog').getByText(/点名/).waitFor();
      await phone.getByRole('alertdialog').getByText(/^柴庄子村/).waitFor();
    }
    await send(desk, '王强');
    await wang.getByRole('alertdialog').getByText('派您去').waitFor();
    for (const phone of [wang, lin]) await button(phone, '我去').click();

    // Four are coming where two are wanted. The desk is told, and the answers do not sound again after a reload.
    await step.getByText(/可以不去：.*高原/).waitFor();
    assert.equal((await shown()).coming, 4);
    await shot(desk, 'surplus');
    assert.deepEqual(await violations(desk), []);
    await desk.reload();
    await onDuty(desk);
    const before = await tones(desk);
    await button(step, /不用去了$/).click();
    await gao.getByText('去的人已经够了').first().waitFor();
    await step.waitFor({ state: 'detached' });
    assert.equal(await tones(desk), before);

    // Whoever is on the way when the alarm ends is free at once.
    await li.post(`/v1/incidents/${id}/events`, { kind: 'stood_down', reason: '伤者已送医' });
    for (const phone of [wang, lin]) await phone.getByText(/请回吧/).waitFor();
    const people = await tab(desk, '人');
    await people.getByText(/报警已结束/).first().waitFor();
    assert.doesNotMatch((await people.innerText()) + (await row.innerText()), /在路上|答应去|还缺/);
    assert.equal(await detail(desk).getByText('还缺').count(), 0);
    await button(wang, '知道了').click();
    await button(wang, /出车祸了/).first().click();
    await shot(wang, 'stood-down');
    const word = await more(wang, '反馈情况');
    await word.getByRole('textbox').fill('半路遇到救护车');
    await word.locator('[type=submit]').click();
    await (await tab(desk, '经过')).getByText('半路遇到救护车').waitFor();
    await end(desk, '误报');
    await detail(desk).getByText(/^核查无此事/).first().waitFor(); // people went, so it is checked

    // A second round rings nobody until the desk calls, and says so.
    await li.post(`/v1/incidents/${id}/events`, { kind: 'reopened', reason: '车里还有一个人' });
    const silent = detail(desk).getByText(/^重办不会响铃/);
    await silent.waitFor();
    await shot(desk, 'reopened');
    await press(desk, '叫人');
    await button(desk.getByRole('dialog'), /^3 公里内的人/).click();
    await button(lin.getByRole('alertdialog'), '我去').waitFor();
    await silent.waitFor({ state: 'detached' });
    await end(desk, '误报');
    await until(async () => !(await shown()).alarm.open);
    for (const page of [desk, kiosk, gao, lin, wang]) await page.context().close();
  });

  test('a fire has few controls in every state, and a wrong sending or ending is taken back', { timeout: 300_000 }, async () => {
    const zhao = await seats.county.as('disp-zhao');
    const [desk, wang] = await Promise.all([seats.desk(), seats.phone('officer-wang')]);
    const { incident: id } = await zhao.post('/v1/alerts', { category: 'fire', place: xinzhuang, source: 'phone', note: '麦秸垛起火', caller: { name: '任秀英', number: '13800000001' } });
    const shown = () => zhao.get(`/v1/incidents/${id}`);
    const helpers = await Promise.all(['vol-gao', 'vol-lin', 'officer-wang'].map((person) => seats.county.as(person)));
    const all = (kind) => Promise.all(helpers.map((who) => who.post(`/v1/incidents/${id}/events`, { kind })));
    const pane = detail(desk);
    async function hasFewControls(state) {
      await shot(desk, `fire-${state}`);
      const inView = await countControls(pane);
      await button(pane, '更多').click();
      const behind = await countControls(pane.getByRole('group', { name: '更多' }));
      await shot(desk, `fire-${state}-more`);
      await desk.keyboard.press('Escape');
      assert.ok(inView <= 10 && behind <= 6, `${state}: ${inView} controls, and ${behind} behind 更多`);
    }

    await select(desk, /着火了/);
    await proposal(desk, '王强').waitFor();
    await hasFewControls('new');
    await press(desk, '签收');
    await button(pane, /^签收/).waitFor({ state: 'detached' });
    await hasFewControls('taken');

    // Of two who were sent, the first is the wrong one.
    for (const name of ['高原', '王强']) await send(desk, name);
    await pane.getByText('已派王强').waitFor();
    await hasFewControls('sent');
    await (await tab(desk, '经过')).getByText('已派高原').waitFor();
    await shot(desk, 'fire-slips');
    await button(pane.getByRole('tabpanel'), '按错了').click();
    await until(async () => (await shown()).assigned.map((a) => a.person).join() === helpers[2].id);

    await tab(desk, '人');
    await press(desk, '叫人');
    await button(desk.getByRole('dialog'), /^3 公里内的人.*现可通知/).waitFor();
    await shot(desk, 'fire-call');
    assert.deepEqual(await violations(desk), []);
    await desk.keyboard.press('Enter');
    await until(async () => (await shown()).waves.some((w) => w.ring === 3000));

    // One sheet changes several things at once.
    const sheet = await edit(desk);
    await sheet.getByLabel(/^级别/).selectOption({ label: '二级' });
    await sheet.getByLabel(/^里面有没有人/).selectOption({ label: '有' });
    await sheet.getByLabel(/^回电号码/).fill('13800000002');
    await shot(desk, 'fire-edit');
    await button(sheet, '保存').click();
    await pane.getByRole('link', { name: '回电 138 0000 0002' }).waitFor();
    await pane.getByText('里面有没有人：有').first().waitFor();
    assert.ok((await shown()).timeline.some((l) => l.kind === 'graded' && l.body.grade === 2));

    for (const kind of ['accepted', 'en_route']) await all(kind);
    await until(async () => (await pane.getByRole('listitem').filter({ hasText: '在路上' }).count()) === 3);
    await button(pane, '按错了').waitFor({ state: 'detached' }); // he has answered
    await hasFewControls('coming');

    // The ending is a slip. It stays selected across a reload, and is found again at the foot of the queue.
    await press(desk, '结束');
    await desk.getByRole('dialog').getByText('会通知去的 3 人回去').waitFor();
    await shot(desk, 'fire-end');
    assert.deepEqual(await violations(desk), []);
    await button(desk.getByRole('dialog'), '现场处置完毕').click();
    await button(wang, '知道了').click();
    await desk.reload();
    await onDuty(desk);
    await pane.getByText(/原来在路上的 3 人/).waitFor();
    await pane.getByText('里面有没有人：有').first().waitFor();
    await pane.getByText(/公里内的 \d+ 人/).waitFor();
    assert.equal(await button(pane, '重办').count(), 0);
    await shot(desk, 'fire-ended');
    await desk.keyboard.press('Escape');
    await button(queue(desk), /^刚结束/).click();
    await button(queue(desk), /着火了/).click();
    await button(pane, '按错了').click();
    await button(wang.getByRole('alertdialog'), '我去').waitFor();
    await wang.getByRole('alertdialog').getByText('报警没有结束').waitFor();
    await pane.getByText('里面有没有人：有').first().waitFor();
    await (await tab(desk, '人')).getByText('通知过返回，还没重新答复').first().waitFor();
    assert.equal(await desk.getByText('已离开').count(), 0);
    await shot(desk, 'fire-undone');
    await shot(wang, 'fire-undone-phone');
    await button(wang.getByRole('alertdialog'), '先看看').click();
    await wang.getByText('通知过返回，还没重新答复').waitFor();
    await shot(wang, 'fire-undone-page');

    for (const kind of ['accepted', 'on_scene']) await all(kind);
    await until(async () => (await (await tab(desk, '人')).getByRole('listitem').filter({ hasText: '到场' }).count()) === 3);
    await hasFewControls('there');
    await press(desk, '停止呼叫');
    await pane.getByText('李静已停止呼叫').waitFor();

    // A duplicate is merged, not cancelled. What is not alike is listed only on search.
    await zhao.post('/v1/alerts', { category: 'other', place: { grid: 'hancun' }, source: 'phone', note: '路口积水' });
    await button(queue(desk), /路口积水/).waitFor();
    await end(desk, '和另一件重复');
    const merge = desk.getByRole('dialog', { name: '与哪一件合并？' });
    await merge.getByText('没有相像的警情').waitFor();
    await merge.getByRole('searchbox').fill('积水');
    await merge.getByRole('radio', { name: /路口积水/ }).waitFor();
    await shot(desk, 'fire-merge');
  });
});
