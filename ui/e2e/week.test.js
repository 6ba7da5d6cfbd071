// A week in two villages of a real county, through the screens alone. Each day builds on those before it.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { violations } from './axe.js';
import { detail, press as decide, select } from './desk.js';
import { beginReport, matter } from './firstpage.js';
import { choose } from './front.js';
import { shot } from './shots.js';
import { touches } from './touches.js';
import { post, Township } from './township.js';

const long = { timeout: 300_000 };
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

test('Monday: she settles a quarrel on her round, and hands up one that came to blows', long, async () => {
  await touches(wu, 'Note a quarrel that she has settled', async () => {
    await beginReport(wu, '记一件事', '吵架');
    await press(wu, '没有');
    await look(wu, 'own-quarrel');
    await press(wu, '已经说和了');
    await wu.getByText('记下了，已结束').waitFor();
    await button(wu, '按错了').waitFor();
    await look(wu, 'own-quarrel-ended');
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

test('Tuesday: the old man’s bank card goes to his grid worker', long, async () => {
  const old = await town.resident('xicun');
  await choose(old, 'service');
  await press(old, '其他', '上门办', '哪天都可以');
  await old.getByRole('textbox').fill('银行卡锁了，取不出养老金');
  await press(old, '确认预约');
  await old.getByText('已告诉村里，等人来接').waitFor();
  await shot(old, 'card-receipt');
  await touches(wu, 'Take and finish a service', async () => {
    await asked(wu, /银行卡锁了/).click();
    await press(wu, '我来办', '结束', /^已办理/);
    await wu.getByText('已结束', { exact: true }).waitFor();
  });
  await back(wu);
  await press(old, '满意');
  await old.getByText('您写的： 银行卡锁了').waitFor();
  await look(old, 'card-done');
});

test('Tuesday afternoon: she confirms the day that a resident has chosen, and her deadline follows', long, async () => {
  const lao = await town.resident('xicun');
  await choose(lao, 'service');
  await press(lao, '救助补贴', '来站点办');
  const last = lao.getByRole('list', { name: '哪一天' }).getByRole('button').last();
  const [day] = (await last.textContent()).match(/\d+月\d+日/);
  await last.click();
  await press(lao, '下午');
  await lao.getByRole('textbox').fill('办低保');
  await press(lao, '确认预约');
  await asked(wu, new RegExp(`办低保.*希望 ${day}`)).waitFor();
  await look(wu, 'wish-listed');
  await asked(wu, /办低保/).click();
  await press(wu, '我来办');
  await button(wu, '就这个时间').waitFor();
  await look(wu, 'wish');
  await press(wu, '就这个时间');
  await wu.getByText(new RegExp(`${day}.*23:59.*还剩`)).waitFor();
  await look(wu, 'confirmed');
  await lao.getByRole('heading', { name: new RegExp(`^约定时间：${day}.*14:00–17:30`) }).waitFor();
  const receipt = await lao.locator('body').innerText();
  assert.equal(receipt.split(day).length, 2, receipt);
  assert.doesNotMatch(receipt, /等工作人员确认|到哪里找您/);
  await look(lao, 'confirmed-receipt');
  await back(wu);
  await matter(wu, new RegExp(`办低保.*约了 ${day}`)).waitFor();
});

test('Wednesday: a lamp in the second grid is asked of its own worker, and the resident is not satisfied', long, async () => {
  const ren = await town.resident('dongcun');
  await choose(ren, 'public_facility');
  await ren.getByLabel(/^情况/).fill('路灯三天不亮');
  await press(ren, '路灯、电线', '东街', '确认上报');
  await asked(ma, /路灯三天不亮.*东村第二网格 东街/).waitFor();
  await matter(zhou, /路灯三天不亮.*先请了管那片的人/).waitFor();
  assert.equal(await asked(zhou, /路灯/).count(), 0);

  await asked(ma, /路灯/).click();
  await press(ma, '我来办', '结束');
  await ma.getByRole('dialog').getByRole('textbox').fill('换了灯泡');
  await press(ma, /^已修复/);
  await press(ren, '不满意');
  await ren.getByText(/重办/).waitFor();
  await back(ma);

  await press(desk, '等核查 3', '一起核查', '全选', '核查通过 2 件');
  await desk.getByText(/2 件核查通过/).waitFor();
  await press(desk.getByRole('dialog').getByRole('listitem').filter({ hasText: '不满意' }), '打开');
  await decide(desk, '重办');
  await desk.getByRole('dialog').getByRole('textbox').fill('灯还不亮');
  await press(desk.getByRole('dialog'), /^确/);
  await matter(ma, /要重办/).waitFor();
  await press(desk, /^派网格员 马兰/);
  await ma.getByRole('alertdialog').getByRole('button', { name: '我去' }).click();
  await ma.getByText(/这件事要重办.*乡镇发回。 灯还不亮/).waitFor();
  await look(ma, 'redo');
  await press(ma, '结束');
  await ma.getByRole('dialog').getByRole('textbox').fill('换了线');
  await press(ma, /^已修复/);
  await button(ma, '按错了').waitFor();
  await detail(desk).getByText(/换了线/).first().waitFor();
  await shot(ma, 'redone');
});

test('Thursday: the post’s auxiliary officer spends his half day in the village without a box', long, async () => {
  const [{ clerk }, chen] = [town, await town.phone('陈亮')];
  await press(clerk, '规则', '定期任务', '新增定期任务');
  await clerk.getByLabel('任务类别', { exact: true }).selectOption({ label: '入村走访' });
  await clerk.getByLabel('地点', { exact: true }).selectOption({ label: '西村' });
  await clerk.getByLabel('每隔几天', { exact: true }).fill('1'); // so that it is due whenever this runs
  await clerk.getByLabel(/几点/).fill('00:00');
  await clerk.getByLabel('任务内容', { exact: true }).fill('驻村半天');
  await clerk.getByLabel('辅警', { exact: true }).check();
  await clerk.getByText('西村：陈亮').waitFor();
  await press(clerk, '核对并保存', '保存并生效');

  const here = chen.getByRole('region', { name: '本村还没办完的事' });
  await touches(chen, 'Finish a visit', async () => {
    await matter(chen, /驻村半天.*西村/).first().click();
    await here.getByText('办低保').waitFor();
    assert.equal(await here.getByRole('listitem').count(), 1, 'the quarrel with blows is kept from the village');
    await look(chen, 'round');
    await press(chen, '结束');
    await chen.getByLabel(/必填/).fill('三户老人都好');
    await press(chen, /^已走访/);
    await chen.getByRole('main').getByText('已结束', { exact: true }).waitFor();
  });
  assert.equal(await here.count(), 0);
});

test('Friday: the court’s liaison is asked first, and the village does not read his answer', long, async () => {
  const [court, zheng] = [await town.phone('方正'), await town.phone('郑联')];
  await press(court, '送达文书');
  await court.getByLabel('送给谁（姓名）').fill('任秀英');
  await court.getByLabel('哪个村').selectOption({ label: '西村' });
  await court.getByLabel('详细地址').fill('3号');
  await court.getByLabel('什么文书').fill('开庭传票');
  await press(court, '请村里送达', '关闭');

  await asked(zheng, /西村 3号/).click();
  await zheng.getByText(/还剩 [67] 天/).waitFor(); // by the court's date, not the category's three days
  await matter(wu, /先请执行联络员/).click();
  await press(zheng, '我来办', '结束');
  await zheng.getByLabel(/做了什么/).fill('搬到县城儿子家了');
  await press(zheng, /^查无此人.*已搬走/);
  await matter(court, /西村 3号.*查无此人/).click();
  await court.getByText('搬到县城儿子家了').first().waitFor();
  await look(court, 'answer');
  await wu.getByText('已结束', { exact: true }).waitFor();
  assert.doesNotMatch(await wu.content(), /县城儿子家|已搬走/);
  await back(wu);

  // The next one is for a village of two grids, and is refused.
  await back(court);
  await press(court, '送达文书');
  await court.getByLabel('送给谁（姓名）').fill('高有福');
  assert.deepEqual((await court.getByLabel('哪个村').getByRole('option').allTextContents()).sort(), ['', '东村', '西村']);
  await court.getByLabel('哪个村').selectOption({ label: '东村' });
  await court.getByLabel('什么文书').fill('判决书');
  await press(court, '请村里送达', '关闭');
  await asked(zhou, /高有福/).click();
  await press(desk, /^未结/);
  await select(desk, /东村(?!第)/);
  await detail(desk).getByRole('link', { name: /139 0000 0008/ }).waitFor();
  await shot(desk, 'court-number');
  await press(zhou, '我来办', '结束');
  await zhou.getByRole('dialog').getByRole('textbox').first().fill('本人不肯签收');
  await look(zhou, 'refused');
  await press(zhou, /^拒收/);
  await matter(court, /高有福.*拒收/).click();
  await court.getByText('拒收').first().waitFor();
  await detail(desk).getByText('已结束', { exact: true }).waitFor();
  assert.equal(await button(desk, /^等(核查|回访)/).count(), 0, 'neither the round nor the deliveries wait');
});

test('The month: her ledger, and the township’s report', long, async () => {
  await touches(wu, 'Open her ledger', async () => {
    await press(wu, /吴桂兰/, '工作台账');
    await wu.getByRole('row', { name: /矛盾纠纷 西村 调解成功/ }).waitFor();
  });
  await wu.getByRole('row', { name: /民生服务 西村 已办理/ }).waitFor();
  await look(wu, 'ledger');

  const han = await town.desk('韩梅');
  await han.goto(town.county.at(post, '/history'));
  const figure = (name) => han.getByRole('listitem').filter({ hasText: name });
  await figure('群众满意').getByText('50%').first().waitFor();
  await figure('无诉讼村街').getByRole('button', { name: '有记录的村街 2 个' }).waitFor();
  await figure('建设率').getByText('100%').waitFor();
  await look(han, 'month');
  await touches(han, 'Save the monthly report', async () => {
    const [file] = await Promise.all([han.waitForEvent('download'), press(han, '下载月报表')]);
    assert.match(file.suggestedFilename(), /^联合镇 \d{4}-\d\d 月报\.xlsx$/);
  });
});

test('A week later: a verdict reopens a matter, and the desk has to say why when it sends her', long, async () => {
  const ren = await town.resident('dongcun');
  await choose(ren, 'public_facility');
  await ren.getByLabel(/^情况/).fill('井盖碎了');
  await press(ren, '道路、井盖', '东街', '确认上报');
  await back(ma);
  await asked(ma, /井盖碎了/).click();
  await press(ma, '我来办', '结束');
  await ma.getByRole('dialog').getByRole('textbox').fill('盖了块板');
  await press(ma, /^已修复/);
  await press(ren, '不满意');
  await ren.getByText(/重办/).waitFor();
  await back(ma);

  await press(desk, '等核查 1');
  await select(desk, /井盖碎了/);
  await decide(desk, '核查');
  await press(desk.getByRole('dialog'), /^确/);
  await matter(ma, /井盖碎了.*要重办/).waitFor();
  await desk.getByText('没有要您处理的事').waitFor(); // others are open
  await decide(desk, '派警');
  const whom = desk.getByRole('dialog', { name: /^派谁去/ });
  await whom.getByRole('checkbox', { name: /马兰/ }).check();
  assert.equal(await button(detail(desk), /^派网格员/).count(), 0, 'one touch would send her without a reason');
  await press(whom, '派 马兰');
  await shot(desk, 'redo-why');
  await whom.getByLabel(/^哪里没办好/).fill('木板不行，要换井盖');
  await press(whom, '派 马兰');

  const order = ma.getByRole('alertdialog');
  await order.getByText('木板不行，要换井盖').waitFor();
  await look(ma, 'redo-order');
  await press(order, '我去');
  await ma.reload();
  await ma.getByRole('main').getByText('调度交代： 木板不行，要换井盖').waitFor();
  await look(ma, 'redo-instructions');
});
