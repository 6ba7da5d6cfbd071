// A week in two villages of a real county, through the screens alone. Each day builds on those before it.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { violations } from './axe.js';
import { beginReport, matter } from './firstpage.js';
import { choose } from './front.js';
import { shot } from './shots.js';
import { touches } from './touches.js';
import { Township } from './township.js';

const town = new Township();
/** The workers of 东村's two grids, 西村's worker, and the post's desk. */
let zhou, ma, wu, desk;

const button = (page, name) => page.getByRole('button', { name, exact: true });
const back = (page) => page.locator('header').getByRole('button', { name: '返回' }).click();
const asked = (page, name) => page.getByRole('region', { name: '还没人接' }).getByRole('button', { name });

async function press(page, ...names) {
  for (const name of names) await button(page, name).last().click();
}

async function look(page, name) {
  assert.deepEqual(await violations(page), [], name);
  await shot(page, name);
}

before(async () => {
  await town.start();
  [zhou, ma, wu, desk] = [await town.phone('周敏'), await town.phone('马兰', 'dongcun'), await town.phone('吴桂兰'), await town.desk('李静')];
});

after(async () => {
  await town.stop();
  assert.deepEqual(town.failures, []);
});

test('Monday: she settles a quarrel on her round, and hands up one that came to blows', async () => {
  await touches(wu, 'Note a quarrel that she has settled', async () => {
    await beginReport(wu, '记一件事', '吵架');
    await press(wu, '没有');
    await look(wu, 'own-quarrel');
    await press(wu, '已经说和了');
    await button(wu, /^撤回/).waitFor();
    await look(wu, 'own-quarrel-held');
    await wu.getByText('记下了，已办结').waitFor();
  });
  await press(wu, '关闭');

  await beginReport(wu, '记一件事', '吵架');
  await wu.getByLabel(/^情况/).fill('为地界推搡起来');
  await press(wu, '动手或扬言');
  await wu.getByText(/不告诉村里，直接交乡镇/).waitFor();
  assert.equal(await button(wu, /我来办|已经说和了/).count(), 0);
  await look(wu, 'blows');
  await press(wu, '确认上报');
  await wu.getByText('已转乡镇工作人员办理').waitFor();
  await press(wu, '关闭');
  await matter(wu, /为地界推搡起来.*西村/).click();
  await wu.getByText(/等安排人来办/).waitFor();
  assert.equal(await button(wu, '我去').count(), 0);
  await back(wu);
});

test('Tuesday: the old man’s bank card goes to his grid worker', async () => {
  const old = await town.resident('xicun');
  await choose(old, 'service');
  await press(old, '其他', '上门办', '哪天都可以');
  await old.getByRole('textbox').fill('银行卡锁了，取不出养老金');
  await press(old, '确认预约');
  await old.getByText('已告诉村里，等人来接').waitFor();
  await shot(old, 'card-receipt');
  await touches(wu, 'Take and finish a service', async () => {
    await asked(wu, /银行卡锁了/).click();
    await press(wu, '我来办', '办好了', /^已办理/);
    await wu.getByText('已经办好了').waitFor();
  });
  await back(wu);
  await press(old, '满意');
  await old.getByText('您写的： 银行卡锁了').waitFor();
  await look(old, 'card-done');
});

test('Wednesday: a lamp in the second grid is asked of its own worker, and the resident is not satisfied', async () => {
  const ren = await town.resident('dongcun');
  await choose(ren, 'public_facility');
  await ren.getByLabel(/^情况/).fill('路灯三天不亮');
  await press(ren, '路灯、电线', '东街', '确认上报');
  await asked(ma, /路灯三天不亮.*东村第二网格 东街/).waitFor();
  await matter(zhou, /路灯三天不亮.*先请了管那片的人/).waitFor();
  assert.equal(await asked(zhou, /路灯/).count(), 0);

  await asked(ma, /路灯/).click();
  await press(ma, '我来办', '办好了');
  await ma.getByRole('dialog').getByRole('textbox').fill('换了灯泡');
  await press(ma, /^已修复/);
  await press(ren, '不满意');
  await ren.getByText(/重办/).waitFor();
  await shot(desk, 'unsatisfied');
});
