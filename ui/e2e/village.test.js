// A small matter stays in its village: a quarrel over a leak is reported at the kiosk and settled from a phone, without the
// police. What the grid worker does not take is asked of the grid leader, and goes up to the township and back with a touch.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { County } from './county.js';
import { timeline } from './column.js';
import { select } from './desk.js';
import { beginReport, matter } from './firstpage.js';
import { choose } from './front.js';
import { more } from './phone.js';
import { shot } from './shots.js';

test('a quarrel is withdrawn before the grid worker, who then reports a lamp', { timeout: 300_000 }, async (t) => {
  const [county, browser] = await Promise.all([County.start({ baseMap: false }), open()]);
  t.after(async () => {
    await browser.close();
    await county.stop();
  });
  const strangers = [];
  const failures = [];
  const page = async (viewport) => {
    const p = await device(browser, { viewport }, strangers);
    p.on('pageerror', (e) => failures.push(String(e)));
    await p.addInitScript(() => localStorage.setItem('hive.language', 'zh'));
    return p;
  };

  const worker = await page({ width: 390, height: 844 });
  await county.enter(worker, 'xinzhuang', '/patrol', 'grid-zhou');
  await worker.getByRole('button', { name: '开始值守' }).click();
  await worker.getByRole('button', { name: '听到了', exact: true }).click();
  await worker.getByText('现在没有急事').waitFor();

  const kiosk = await page({ width: 1280, height: 800 });
  await kiosk.goto(county.kiosk('xinzhuang'));
  await choose(kiosk, 'dispute');
  const note = kiosk.getByLabel(/^情况/);
  await note.fill('楼上漏水，两家吵起来了');
  await kiosk.getByText('派去办的人、民警和调度能看到').last().waitFor();
  await kiosk.getByRole('group', { name: /动手/ }).getByRole('button', { name: '没有' }).click();
  assert.equal(await kiosk.getByRole('button', { name: '确认上报' }).count(), 0, 'sent now, it would not reach the village');
  await kiosk.getByRole('group', { name: /先请谁/ }).getByRole('button', { name: /村里的/ }).click();
  await kiosk.getByText('村里来办的人、民警和调度能看到').last().waitFor();
  assert.deepEqual(await violations(kiosk), []);
  await shot(kiosk, 'kiosk');
  await kiosk.getByRole('button', { name: '确认上报' }).click();

  const untaken = (phone, name) => phone.getByRole('region', { name: /^还没人接/ }).getByRole('button', { name });
  const others = (phone, name) => phone.getByRole('region', { name: /^村里别的事/ }).getByRole('button', { name });
  await untaken(worker, /吵架、闹纠纷/).waitFor();
  assert.equal(await worker.getByRole('alertdialog').count(), 0, 'it rang');
  await shot(worker, 'list');
  await kiosk.context().close();
  await matter(worker, /吵架、闹纠纷/).click();
  await worker.getByText('先请信息员、网格员').waitFor();
  await worker.getByText('楼上漏水，两家吵起来了').waitFor();
  await worker.getByRole('button', { name: '我来办' }).click();
  await worker.getByRole('button', { name: /^说和了/ }).waitFor();
  await more(worker, '记进展');
  await worker.getByRole('button', { name: '记下', exact: true }).click(); // heard both sides is the first step
  await more(worker, '结束');
  await worker.getByLabel(/做了什么/).fill('关了阀门，两家说好一起修');
  await worker.getByRole('button', { name: '当事人撤回' }).click();
  await worker.getByText('已结束', { exact: true }).waitFor();
  assert.deepEqual(await violations(worker), []);
  await shot(worker, 'settled');

  // From now on a grid worker has a few seconds, and a grid leader more than the test takes.
  const leader = await page({ width: 390, height: 844 });
  await county.enter(leader, 'xinzhuang', '/patrol', 'leader-zhang');
  await leader.getByRole('button', { name: '开始值守' }).click();
  await leader.getByRole('button', { name: '听到了', exact: true }).click();
  const visit = '{id: visit, category: visit, grid: xinzhuang, every: 1, at: 0h, turn: [grid_worker], words: 看望独居老人}';
  await county.changeRules((text) =>
    text.replace('within: 1h}, {tell: [grid_leader]', 'within: 10s}, {tell: [grid_leader]').replace('rounds: []', `rounds: [${visit}]`),
  );

  // Whoever sees something reports it from where he stands.
  await worker.getByRole('button', { name: '返回' }).click();
  await shot(worker, 'report-bar');
  await beginReport(worker, '记一件事', '路灯');
  await worker.getByLabel(/^情况/).fill('村口路灯不亮');
  assert.deepEqual(await violations(worker), []);
  await shot(worker, 'report');
  await worker.getByRole('button', { name: '确认上报' }).click();
  await worker.getByText('已上报“路灯、水电、路坏了”').waitFor();
  await worker.getByRole('button', { name: '关闭' }).last().click();
  await untaken(worker, /路灯、水电、路坏了/).waitFor();
  await others(leader, /路灯、水电、路坏了.*先请信息员、网格员/).waitFor(); // he may take it, too

  // Nobody takes it: without a further event it is the grid leader's turn.
  const passed = /信息员、网格员暂未接，已转网格长/;
  await untaken(leader, /路灯、水电、路坏了/).click();
  await leader.getByText(passed).waitFor();
  await shot(leader, 'passed');
  const desk = await page({ width: 1440, height: 900 });
  await county.enter(desk, 'hancun-post', '/dispatch', 'disp-li');
  await desk.getByRole('button', { name: '开始值守' }).click();
  await desk.getByRole('button', { name: '听到了', exact: true }).click();
  await select(desk, /路灯、水电、路坏了/);
  await desk.getByRole('note').getByText(passed).waitFor(); // it need not send anybody yet
  await (await timeline(desk)).getByText(passed).waitFor();
  await shot(desk, 'desk');

  // He hands it up with one touch, and the desk sends it back with one.
  await leader.getByRole('button', { name: '办不了' }).click();
  assert.deepEqual(await violations(leader), []);
  await shot(leader, 'up');
  await leader.getByRole('button', { name: '要部门来办' }).click();
  await leader.getByText(/已交乡镇/).waitFor();
  await desk.getByRole('button', { name: '下派给村里' }).click({ timeout: 150_000 }); // stations look once a minute
  await shot(desk, 'down');
  await desk.getByRole('button', { name: '请村里先办' }).click();
  await desk.getByRole('note').getByText(/村里先办：先请信息员、网格员/).waitFor();

  // Whoever reports may choose the mediator he trusts, who is asked before the village's others.
  const mediator = await page({ width: 390, height: 844 });
  await county.enter(mediator, 'hancun-post', '/patrol', 'med-song');
  await mediator.getByRole('button', { name: '开始值守' }).click();
  await mediator.getByRole('button', { name: '听到了', exact: true }).click();
  const later = await page({ width: 1280, height: 800 });
  await later.goto(county.kiosk('xinzhuang'));
  await choose(later, 'dispute');
  await later.getByRole('group', { name: /动手/ }).getByRole('button', { name: '没有' }).click();
  const trusted = later.getByRole('group', { name: /哪位调解员/ });
  assert.equal(await trusted.count(), 0, 'asked before it is the village’s');
  await later.getByRole('group', { name: /先请谁/ }).getByRole('button', { name: /村里的/ }).click();
  await trusted.getByRole('button', { name: '宋大姐' }).click();
  await shot(later, 'mediator');
  await later.getByRole('button', { name: '确认上报' }).click();
  await untaken(mediator, /吵架、闹纠纷/).waitFor();
  await others(worker, /吵架、闹纠纷.*先请当事人选的调解员/).waitFor();

  // The day's visit is among the work of whoever's turn it is, with what else is open in the village.
  await matter(worker, /请人上门看看/).click({ timeout: 150_000 });
  await worker.getByRole('region', { name: '本村还没办完的事' }).getByRole('button', { name: /吵架、闹纠纷/ }).waitFor();
  assert.deepEqual(await violations(worker), []);
  await shot(worker, 'visit');
  await worker.getByRole('button', { name: '我去' }).click();
  await worker.getByRole('button', { name: '办不了' }).waitFor();
  await worker.getByRole('button', { name: '结束', exact: true }).click();
  await worker.getByLabel(/必填/).fill('三户老人都好');
  await worker.getByRole('button', { name: '已走访' }).click();
  await worker.getByRole('main').getByText('已结束', { exact: true }).waitFor();
  await shot(worker, 'visited');
  assert.deepEqual([strangers, failures], [[], []]);
});
