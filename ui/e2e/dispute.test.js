// A dispute over a leak, from the phone call to the reporter's rating, handled by four people through the desk's own
// forms; and quarrels that an answer makes something else.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { device } from './chromium.js';
import { button, end, listAll, press, sayWhere } from './desk.js';
import { choose as open } from './front.js';
import { inCounty } from './incounty.js';
import { receipt } from './receipt.js';
import { narrow, onDuty } from './seats.js';
import { shot } from './shots.js';
import { until } from './until.js';

const desk = { viewport: { width: 1440, height: 900 } };
const strangers = [];

/** Opens one person's desk with the dispute selected. */
async function at(here, person, closed) {
  const page = await device(here.browser, desk, strangers);
  await here.county.enter(page, 'hancun-post', '/dispatch', person);
  if (closed) await listAll(page);
  return page;
}

const detail = (page) => page.getByRole('region', { name: '警情详情' });
const choose = (page) => page.getByRole('region', { name: '警情队列' }).getByRole('button', { name: /吵架、闹纠纷/ }).click();
const status = (page, word) => detail(page).locator('.state').getByText(word, { exact: true }).waitFor();

/** Opens a form by its button, fills it in and submits it. */
async function fill(page, name, fields) {
  await press(page, name);
  const form = page.getByRole('dialog');
  for (const [label, value] of Object.entries(fields)) {
    // The text of a select's label includes its options.
    const field = form.getByLabel(new RegExp(`^\\s*${label}`)).first();
    if (value === true) await field.check();
    else if (await field.evaluate((e) => e.tagName === 'SELECT')) await field.selectOption({ label: value });
    else await field.fill(value);
  }
  if (name === '回访') await shot(page, 'follow-up');
  await form.getByRole('button', { name: '确定' }).click();
  await form.waitFor({ state: 'detached' });
}

inCounty(['hancun-post'], (here) => {
  test('a dispute is handled from the report to the rating at the desk', { timeout: 300_000 }, async () => {
    const li = await at(here, 'disp-li', true);
    await li.getByRole('button', { name: /接警/ }).click();
    const form = li.getByRole('dialog');
    await form.getByLabel(/^类别/).selectOption({ label: '吵架、闹纠纷' });
    await sayWhere(form, '辛屯村');
    await form.getByLabel(/^情况/).fill('两家为房檐滴水争吵');
    await form.getByRole('button', { name: '提交' }).click();
    await choose(li);
    await status(li, '已签收'); // she typed it herself

    // Closing too early: the desk names the missing step before anything is typed, and opens its form.
    await detail(li).getByText(/结束前还缺.*分别听取双方/).waitFor();
    await press(li, '结束');
    const step = li.getByRole('dialog');
    await step.getByRole('button', { name: /^调解成功 ?先要：分别听取双方/ }).click();
    await step.getByLabel(/^\s*说明/).fill('东家说雨天滴水，西家说房檐早就如此');
    await step.getByRole('button', { name: '确定' }).click();
    await detail(li).getByText(/结束前还缺/).waitFor({ state: 'detached' });
    await status(li, '处置中');
    await end(li, '当事人撤回', '双方自愿撤回');
    await status(li, '已结束');
    await shot(li, 'dispatch-resolved');

    // Whoever resolved an incident cannot verify it; another dispatcher can.
    await (await button(li, '按错了')).waitFor();
    assert.equal(await (await button(li, '核查')).count(), 0, 'who handled it is not offered to check it');
    const zhao = await at(here, 'disp-zhao', true);
    await choose(zhao);
    await fill(zhao, '核查', { 核查通过: true, 说明: '电话问过两家' });
    await status(zhao, '已核查');

    // The follow-up caller now sees the incident, calls, and records the rating. The handler does not see it until the
    // verdict is counted.
    const caller = await at(here, 'caller-bai', true);
    await choose(caller);
    await press(caller, '加相关方');
    await caller.getByRole('dialog').getByRole('textbox').fill('东邻');
    await caller.getByRole('dialog').getByRole('button', { name: '确定' }).click();
    await detail(caller).getByText('东邻').first().waitFor();
    await fill(caller, '回访', { 接通: true, 不评价: true });
    await status(caller, '已回访');

    // That was a slip. What she writes down in its place cannot be higher.
    await detail(caller).getByRole('button', { name: '按错了' }).click();
    await detail(caller).getByText('报警人: 不评价').waitFor({ state: 'detached' });
    await press(caller, '记评价');
    const his = caller.getByRole('group', { name: '报警人的评价' });
    await his.getByLabel('基本满意').check();
    assert.equal(await his.getByLabel('满意', { exact: true }).count(), 0);
    await his.getByLabel('原话').fill('来得慢');
    await shot(caller, 'verdict-again');
    await caller.getByRole('dialog').getByRole('button', { name: '确定' }).click();
    await detail(caller).getByRole('listitem').filter({ hasText: '报警人: 基本满意' }).first().waitFor();
    await status(li, '已回访');
    assert.equal(await detail(li).getByText('来得慢').count(), 0, 'the handler sees no verdict before it is counted');
    await fill(caller, '记评价', { 满意: true }); // the neighbour's is the last, so the count follows
    await status(li, '已评判');
    await detail(li).getByText('满意 1 · 基本满意 1 · 不满意 0 · 不评价 0').waitFor();
    assert.equal(await (await button(li, '归档')).count(), 0, 'a station does it');
    const program = await here.county.as('disp-li');
    const [{ id }] = (await program.get('/v1/incidents')).incidents;
    await program.post(`/v1/incidents/${id}/events`, { kind: 'archived' });
    await status(li, '已归档');
    await detail(li).locator('.state').getByText('待入记录').waitFor({ state: 'detached' });
    assert.doesNotMatch(await detail(li).innerText(), /text:/, 'what people wrote is still there');
    await shot(li, 'dispatch-archived');
    assert.deepEqual(strangers, [], 'no other host was asked');
    for (const page of [li, zhao, caller]) await page.context().close();
  });

  test('violence at home on the quarrel form is sealed, leaves nothing on the phone, and calls the police unless it is over', { timeout: 300_000 }, async () => {
    const [li, wang, ren] = [await at(here, 'disp-li'), await device(here.browser, narrow, strangers), await device(here.browser, narrow, strangers)];
    await here.county.enter(wang, 'hancun-post', '/patrol', 'officer-wang');
    await Promise.all([onDuty(li), onDuty(wang), ren.goto(here.county.at('hancun-post', '/report#for=xinzhuang'))]);
    const touch = (name) => ren.getByRole('button', { name, exact: true }).click();
    const stored = () => ren.evaluate(() => [localStorage['hive.reports'], ...Object.values(sessionStorage)].join());
    async function report(when) {
      await open(ren, 'dispute');
      await touch('家里人打人');
      await ren.getByRole('group', { name: '是正在发生吗？' }).waitFor();
      if (when) await ren.getByRole('radio', { name: when }).check();
      assert.equal(await ren.getByText('因为什么').count(), 0);
      await shot(ren, 'home-form');
      await touch('确认上报');
      await receipt(ren).getByText('凭它问派出所，本站查不到').waitFor();
      await receipt(ren).getByRole('link', { name: '110' }).waitFor();
    }

    await report('已经过去了');
    await receipt(ren).getByText('现在没有叫民警上门').waitFor();
    await shot(ren, 'home-over');
    await li.getByRole('alert').getByRole('button', { name: /没有叫民警.*家里人打人/ }).click();
    await li.locator('html[data-tone=sighted]').waitFor();
    await detail(li).getByRole('button', { name: '处置这件事' }).click();
    await detail(li).getByText(/事情已经过去了/).waitFor();
    await shot(li, 'home-over');
    await press(li, '签收');
    await detail(li).getByText(/事情已经过去了/).waitFor({ state: 'detached' });
    assert.equal(await wang.getByRole('alertdialog').count(), 0);
    await touch('回首页');

    await report();
    await wang.getByRole('alertdialog', { name: /家里人打人/ }).waitFor();
    await touch('回首页');
    await ren.getByRole('group', { name: '出了什么事？' }).waitFor();
    assert.equal(await ren.getByRole('list', { name: '我报过的' }).count(), 0);
    await until(async () => !/dispute|domestic_violence|blows/.test(await stored()));
  });
});
