// A road accident whose village is told wrongly and whose injury is told late: the facts decide who is called, and where to.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { violations } from './axe.js';
import { tab } from './column.js';
import { detail, queue, send } from './desk.js';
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
    assert.doesNotMatch((await detail(desk).innerText()) + (await row.innerText()), /在路上|答应去|还缺/);
    await button(wang, '知道了').click();
    await button(wang, /出车祸了/).first().click();
    await shot(wang, 'stood-down');
    const word = await more(wang, '反馈情况');
    await word.getByRole('textbox').fill('半路遇到救护车');
    await word.locator('[type=submit]').click();
    await (await tab(desk, '经过')).getByText('半路遇到救护车').waitFor();
  });
});
