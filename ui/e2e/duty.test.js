// A shift handover at a post: planned in the roster, briefed, read and completed.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { device, open } from './chromium.js';
import { County } from './county.js';
import { sayWhere } from './desk.js';
import { shot } from './shots.js';

const desk = { viewport: { width: 1440, height: 900 } };
let county;
let browser;
let li;
let phone;
const strangers = [];

before(async () => {
  [county, browser] = await Promise.all([County.start({ baseMap: false }), open()]);
  li = await at('disp-li');
  phone = await device(browser, { viewport: { width: 390, height: 844 } }, strangers);
  await phone.goto(county.at('xinzhuang', '/patrol?person=vol-lin'));
  await phone.getByRole('button', { name: '开始值守' }).click();
  await phone.getByRole('button', { name: '听到了' }).click();
});

after(async () => {
  await browser?.close();
  if (county) assert.equal(await county.stop(), 0, 'the county stops cleanly');
});

async function at(person) {
  const page = await device(browser, desk, strangers);
  await page.goto(county.at('hancun-post', `/dispatch?person=${person}`));
  await page.getByRole('button', { name: /值班/ }).waitFor();
  return page;
}

async function report(page, words) {
  await page.getByRole('button', { name: /接警/ }).click();
  const form = page.getByRole('dialog');
  await form.getByLabel(/^类别/).selectOption({ label: '吵架、闹纠纷' });
  await sayWhere(form, '辛屯村');
  await form.getByLabel(/^情况/).fill(words);
  await form.getByRole('button', { name: '提交' }).click();
  await form.waitFor({ state: 'detached' });
}

test('a dispatcher hands over a desk', { timeout: 300_000 }, async () => {
  await li.keyboard.press('r');
  const plan = li.getByRole('dialog');
  await plan.getByText(/无人值守/).first().waitFor();
  await plan.getByLabel('人员').selectOption({ label: '李静' });
  await plan.getByRole('button', { name: '加入' }).click();
  await plan.getByRole('button', { name: '保存本周' }).click();
  await plan.getByRole('list', { name: '排班的问题' }).getByText(/08:00 韩村镇派出所无人值守|20:00–08:00/).first().waitFor();
  await shot(li, 'roster');
  await plan.getByRole('button', { name: '关闭' }).click();

  await report(li, '两家为房檐滴水争吵');
  const zhao = await at('disp-zhao');
  await zhao.keyboard.press('h');
  const sheet = zhao.getByRole('dialog');
  await sheet.getByText('未结警情 1 件').waitFor();

  await li.keyboard.press('h');
  const outgoing = li.getByRole('dialog');
  await outgoing.getByRole('button', { name: /吵架/ }).click();
  await outgoing.getByLabel('交班说明：告诉接班人').fill('两家已劝开，明早再去');
  await outgoing.getByRole('button', { name: '记下' }).click();
  await sheet.getByText('两家已劝开，明早再去').waitFor();

  await sheet.getByRole('button', { name: '我来接班' }).click();
  await outgoing.getByText(/赵海 正在接班/).first().waitFor();
  const take = sheet.getByRole('button', { name: /都清楚了，接班/ });
  await take.waitFor();

  // What changes or arrives while he reads is confirmed by itself.
  await outgoing.getByRole('button', { name: /吵架/ }).click();
  await outgoing.getByLabel('交班说明：告诉接班人').fill('东边那家又来了电话');
  await outgoing.getByRole('button', { name: '记下' }).click();
  await outgoing.getByRole('button', { name: '关闭' }).click();
  await report(li, '接班时又来一件');
  const unread = sheet.getByRole('region', { name: '刚来的或有变化的 2 件，请先看' });
  for (const words of ['东边那家又来了电话', '接班时又来一件']) await unread.getByText(words).waitFor();
  await unread.getByRole('listitem').filter({ hasText: '接班时又来一件' }).getByText('已签收').waitFor(); // her desk takes it a moment later, which is a change too
  assert.ok(await take.isDisabled());
  await shot(zhao, 'handover');
  await unread.getByRole('button', { name: '看过了' }).first().click();
  assert.ok(await take.isDisabled());
  await sheet.getByRole('button', { name: '看过了' }).click();

  // A press that meets a change says that it has not taken the desk.
  const slow = Promise.withResolvers();
  await zhao.route('**/handover', (route) => slow.promise.then(() => route.continue()));
  await report(li, '按下时又来一件');
  await take.click();
  slow.resolve();
  await sheet.getByRole('alert').getByText('还没接班').waitFor();
  await sheet.getByRole('listitem').filter({ hasText: '按下时又来一件' }).getByText('已签收').waitFor();
  await shot(zhao, 'handover-changed');
  await sheet.getByRole('button', { name: '看过了' }).click();
  await take.click();
  await sheet.getByText('交接完成').waitFor();
  await li.getByRole('button', { name: /值班台：赵海/ }).waitFor();
  await zhao.emulateMedia({ media: 'print' });
  await shot(zhao, 'handover-print');
  await zhao.context().close();
  assert.deepEqual(strangers, []);
});

test('a communication test asks for one tap and produces a report', { timeout: 300_000 }, async () => {
  await li.getByRole('button', { name: /接警/ }).click();
  const form = li.getByRole('dialog');
  await form.getByLabel(/^类别/).selectOption({ label: '通信测试' });
  await sayWhere(form, '辛屯村');
  await form.getByRole('button', { name: '提交' }).click();

  const alarm = phone.getByRole('alertdialog').filter({ hasText: '通信测试' });
  await alarm.getByText('演练').waitFor();
  await shot(phone, 'test-phone');
  assert.equal(await alarm.getByRole('button').count(), 1);
  await alarm.getByRole('button', { name: '我看到了' }).click();
  await alarm.waitFor({ state: 'detached' });

  await li.getByRole('region', { name: '警情队列' }).getByRole('button', { name: /演练.*通信测试/ }).click();
  const sheet = li.getByRole('table', { name: '测试结果' });
  await sheet.getByRole('row', { name: /林晓.*已答复/ }).waitFor();
  await sheet.getByRole('row', { name: /高原.*未送达/ }).waitFor();
  await sheet.scrollIntoViewIfNeeded();
  await shot(li, 'test-sheet');
  assert.deepEqual(strangers, []);
});

test('a drill is marked everywhere, and places without coverage are listed', { timeout: 300_000 }, async () => {
  await li.getByRole('button', { name: /接警/ }).click();
  const form = li.getByRole('dialog');
  await form.getByLabel(/^类别/).selectOption({ label: '被人带走了' });
  await sayWhere(form, '辛屯村');
  await form.getByLabel('这是演练').check();
  await form.getByRole('button', { name: '提交演练' }).click();
  const row = li.getByRole('region', { name: '警情队列' }).getByRole('button', { name: /演练.*被人带走了/ });
  await row.click();
  await li.getByRole('region', { name: '警情详情' }).getByRole('heading', { name: /^演练/ }).waitFor();

  await phone.getByRole('alertdialog', { name: /被人带走了/ }).getByText('演练').first().waitFor();
  await shot(phone, 'drill-phone');
  const kiosk = await device(browser, { viewport: { width: 1280, height: 800 } }, strangers);
  await kiosk.goto(county.at('xinzhuang', '/kiosk'));
  await kiosk.getByText('演练').first().waitFor();
  await shot(kiosk, 'drill-kiosk');

  await li.getByRole('banner').getByRole('button', { name: '更多' }).click();
  await li.getByRole('button', { name: '静默地图' }).click();
  const map = li.getByRole('dialog');
  await map.getByRole('row', { name: /曹家务家具厂站.*第一波无人，扩到/ }).waitFor();
  await map.getByRole('row', { name: /辛屯村站.*第一波有人/ }).waitFor();
  await shot(li, 'silence');
  assert.deepEqual(strangers, []);
});
