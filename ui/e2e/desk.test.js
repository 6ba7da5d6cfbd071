// A dispatcher under load: choosing whom to send, describing the missing person, calling back, and losing no input.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { device, open } from './chromium.js';
import { deliveries, detail, edit, particulars, proposal, tab } from './column.js';
import { County } from './county.js';
import { button, callAgain, press, sayWhere } from './desk.js';
import { more as onReceipt } from './receipt.js';
import { shot } from './shots.js';

const screen = { viewport: { width: 1440, height: 900 } };
let county;
let browser;
let li;
const strangers = [];
const failures = [];
const tokens = new Map();

/** Sends a request to a station as one of its people or as its kiosk. */
async function ask(station, who, path, body) {
  const post = async (to, what, token) => {
    const answer = await fetch(county.at(station, to), {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', Prefer: 'wait=5', ...(token ? { Authorization: `Bearer ${token}` } : {}) },
      body: JSON.stringify(what),
    });
    assert.ok(answer.ok, `${to}: ${answer.status} ${await answer.clone().text()}`);
    return answer.json();
  };
  const key = `${station} ${who}`;
  if (!tokens.has(key)) tokens.set(key, (await post('/v1/session', who === 'kiosk' ? { kiosk: true } : { person: who })).token);
  return post(path, { id: randomUUID(), ...body }, tokens.get(key));
}

const raise = async (category, grid, words, more = {}, station = 'xinzhuang') =>
  (await ask(station, 'kiosk', '/v1/alerts', { category, place: { grid, words }, ...more })).incident;
const add = (id, who, body, station = 'hancun-post') => ask(station, who, `/v1/incidents/${id}/events`, body);

const queue = (page) => page.getByRole('region', { name: '警情队列' });
const row = (page, name) => queue(page).getByRole('button', { name });

async function at(path, station = 'hancun-post', options = screen) {
  const page = await device(browser, options, strangers);
  page.on('pageerror', (e) => failures.push(`${path}: ${e}`));
  await page.goto(county.at(station, path));
  return page;
}

before(async () => {
  [county, browser] = await Promise.all([County.start({ baseMap: false }), open()]);
  li = await at('/dispatch?person=disp-li');
  await li.getByText('已连接').waitFor();
});

after(async () => {
  await browser?.close();
  if (county) assert.equal(await county.stop(), 0, 'the county stops cleanly');
});

test('a reported alarm is selected, and two keys send the best candidate', { timeout: 300_000 }, async () => {
  // 王强's device is online; those of the nearer officers are not.
  const wang = await at('/patrol?person=officer-wang', 'hancun-post', { viewport: { width: 390, height: 844 } });
  await wang.getByText('已连接').waitFor();
  await li.keyboard.press('n');
  const form = li.getByRole('dialog');
  await form.getByLabel(/^类别/).selectOption({ label: '着火了' });
  await sayWhere(form, '辛屯村');
  await form.getByLabel(/^回电号码/).fill('138 0000 0001');
  await form.getByLabel(/^报警人姓名/).fill('任秀英');
  await form.getByLabel(/^情况/).fill('麦秸垛起火');

  // Escape belongs to the input method while it is composing; otherwise it closes the dialog. The draft survives both, and
  // a reload.
  const words = form.getByLabel(/^情况/);
  await words.evaluate((e) => e.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', isComposing: true, bubbles: true, cancelable: true })));
  assert.equal(await words.inputValue(), '麦秸垛起火');
  await li.keyboard.press('Escape');
  await form.waitFor({ state: 'detached' });
  await li.reload();
  await li.getByText('已连接').waitFor();
  await li.keyboard.press('n');
  assert.equal(await words.inputValue(), '麦秸垛起火');
  await form.getByRole('button', { name: '提交' }).click();

  await detail(li).getByRole('heading', { name: /^着火了 · 辛屯村/ }).waitFor();
  assert.equal(await detail(li).getByRole('link', { name: '回电 138 0000 0001' }).getAttribute('href'), 'tel:13800000001');
  await detail(li).getByText(/^还缺 .*1 名民警/).waitFor();
  await proposal(li, '王强').waitFor();
  assert.equal(await detail(li).locator('button.act').count(), 1, 'there is one next step');
  await shot(li, 'send');
  await li.keyboard.press('d');
  const whom = li.getByRole('dialog', { name: /^派谁去？着火了 · 辛屯村/ });
  await whom.getByRole('checkbox', { name: /孙磊.*设备未连接/ }).waitFor();
  await whom.getByText(/^还缺：.*灭火/).waitFor();
  await shot(li, 'whom');
  await li.keyboard.press('Enter');
  await wang.getByText('着火了').first().waitFor();
  await tab(li, '经过');
  await detail(li).getByRole('listitem').filter({ hasText: '派 王强' }).first().waitFor();

  // Nobody with an online device is left, so the shortcut sends nobody; two people are sent when chosen explicitly.
  await detail(li).getByText('没有空闲又叫得到的人').waitFor();
  await li.keyboard.press('d');
  assert.equal(await whom.getByRole('button', { name: '请先选人' }).isDisabled(), true);
  await li.keyboard.press('Enter');
  for (const name of ['孙磊', '陈亮']) await whom.getByRole('checkbox', { name }).check();
  await whom.getByRole('button', { name: /^派 (孙磊、陈亮|陈亮、孙磊)$/ }).click();
  for (const name of ['孙磊', '陈亮']) await detail(li).getByRole('listitem').filter({ hasText: `派 ${name}` }).first().waitFor();
  assert.equal(await detail(li).getByRole('listitem').filter({ hasText: /^派警/ }).count(), 0);

  // All who have not answered are called again at once.
  await (await deliveries(li)).getByRole('button', { name: '点名呼叫林晓' }).waitFor();
  await li.keyboard.press('Escape');
  await callAgain(li);
  await (await tab(li, '经过')).getByText(/^点名呼叫：.*孙磊.*林晓/).first().waitFor();
  await wang.context().close();
});

test('a missing person is described, reported twice, said to be found by mistake, and found', { timeout: 300_000 }, async () => {
  const id = await raise('missing', 'xinzhuang', '村东头大槐树', { answers: { person: '82 岁奶奶，灰布衫' } });
  const number = await row(li, /走丢了/).getByText(/^#\d{4}$/).textContent();
  await row(li, /走丢了/).click();
  await detail(li).getByText('82 岁奶奶，灰布衫').first().waitFor();
  const form = await edit(li);
  await form.getByLabel(/^走失的人/).fill('82 岁奶奶，灰布衫，左腿不便');
  await form.getByRole('button', { name: '保存' }).click();
  await detail(li).getByText('82 岁奶奶，灰布衫，左腿不便').first().waitFor();
  await shot(li, 'described');

  // The daughter rings, and a neighbour reports it at the kiosk.
  const touch = (page, name) => page.getByRole('button', { name, exact: true }).click();
  await li.getByRole('button', { name: /^接警/ }).click();
  const call = li.getByRole('dialog');
  await call.getByLabel(/^类别/).selectOption({ label: '走丢了' });
  await sayWhere(call, '辛屯村');
  await call.getByLabel(/^回电号码/).fill('138 0000 0002');
  await call.getByLabel(/^情况/).fill('我妈早上出门没回来');
  await shot(li, 'same');
  await call.getByRole('button', { name: '就是这件，记上去' }).first().click();
  await detail(li).getByRole('button', { name: '等 2 人' }).waitFor();
  await (await particulars(li)).getByText(/又一位报警人.*138 0000 0002.*我妈早上出门没回来/).waitFor();
  await li.keyboard.press('Escape');
  const kiosk = await at('/kiosk', 'xinzhuang', { viewport: { width: 1024, height: 768 } });
  await kiosk.getByText('走丢了').first().waitFor();
  const again = await ask('xinzhuang', 'kiosk', '/v1/alerts', { category: 'abduction' });
  await row(li, /被人带走了/).click();
  await detail(li).getByRole('button', { name: /^合并/ }).first().click();
  await touch(li.getByRole('dialog'), '确定');
  await detail(li).locator('.state').getByText(number).waitFor();
  await li.reload();
  await row(li, /走丢了/).click();
  await detail(li).getByRole('link', { name: '回电 138 0000 0002' }).waitFor();

  while (await kiosk.getByRole('button', { name: '知道了' }).count()) await kiosk.getByRole('button', { name: '知道了' }).first().click();
  await kiosk.getByRole('button', { name: /查进度/ }).click();
  await kiosk.keyboard.type(String(Number.parseInt(again.incident.slice(0, 8), 16) % 1e8).padStart(8, '0') + again.pin);
  const saysFound = async (page) => {
    await (page === kiosk ? onReceipt : touch)(page, '找到了');
    await shot(page, page === kiosk ? 'found-kiosk' : 'found-phone');
    await touch(page, '是，找到了');
  };
  const said = detail(li).getByText('报警人说找到了（辛屯村站）');
  await saysFound(kiosk);
  await said.waitFor();
  await touch(kiosk, '按错了');
  await said.waitFor({ state: 'detached' });
  await saysFound(kiosk);
  await touch(li, '没找到，继续找');
  await kiosk.getByText('还没找到，继续找').waitFor();

  const listed = await fetch(county.at('xinzhuang', '/v1/incidents'), { headers: { Authorization: `Bearer ${tokens.get('xinzhuang kiosk')}` } });
  const fire = (await listed.json()).incidents.find((i) => i.category === 'fire');
  const searcher = async (person) => {
    await add(fire.id, person, { kind: 'declined' }); // or it would ring over the search
    await add(id, person, { kind: 'accepted' });
    const page = await at(`/patrol?person=${person}`, 'hancun-post', { viewport: { width: 390, height: 844 } });
    await page.getByRole('button', { name: /走丢了.*村东头大槐树/ }).first().click();
    return page;
  };
  const [lin, wang] = [await searcher('vol-lin'), await searcher('officer-wang')];
  await touch(lin, '看到了');
  await lin.getByLabel('人就在我身边').check();
  await shot(lin, 'with-me');
  await touch(lin.getByRole('dialog'), '发送');
  const find = wang.getByRole('main').getByRole('alert').filter({ hasText: /林晓 说找到了\s*位置不明 · 等调度台确认/ });
  await find.waitFor();
  await touch(lin, '按错了');
  await wang.getByText('说找到了').first().waitFor({ state: 'detached' });
  await saysFound(wang);
  await li.getByRole('alert').getByRole('button', { name: /^王强 说找到了/ }).click();
  await shot(li, 'found-said');
  await li.keyboard.press('e');
  await li.getByRole('dialog', { name: /^结束：走丢了/ }).getByRole('button', { name: '已找到，平安' }).waitFor();
  await li.keyboard.press('1');
  await detail(li).locator('.state').getByText('已结束').waitFor();
  assert.equal(await (await button(li, '叫人')).count(), 0);
  await kiosk.getByRole('heading', { name: '人找到了，平安' }).waitFor();
  await Promise.all([kiosk, lin, wang].map((page) => page.context().close()));
});

test('incidents to verify and to call about have lists of their own', { timeout: 300_000 }, async () => {
  const { incident: id } = await ask('hancun-post', 'disp-zhao', '/v1/alerts', {
    category: 'other', place: { grid: 'hancun' }, source: 'phone', note: '路口积水', caller: { name: '王大爷', number: '0316-6600123' },
  });
  await add(id, 'disp-zhao', { kind: 'resolved', code: '已办妥', words: '已排干' });
  const mine = queue(li).getByRole('button', { name: /^等核查/ });
  await mine.click();
  await row(li, /别的事 · 韩村村/).click();
  await shot(li, 'to-check');
  await press(li, '核查');
  await li.getByRole('dialog').getByRole('button', { name: '确定' }).click();
  await detail(li).locator('.state').getByText('已核查').waitFor();
  await queue(li).getByRole('button', { name: '等回访 1' }).waitFor();
  await (await button(li, '回访')).waitFor();

  // Whoever ended it does not call about it.
  const zhao = await at('/dispatch?person=disp-zhao');
  await queue(zhao).getByRole('button', { name: /查/ }).last().click();
  await queue(zhao).getByRole('button', { name: '全部' }).click();
  await row(zhao, /别的事 · 韩村村/).click();
  await detail(zhao).getByText(/^下一步是回访，须由经办人以外的/).waitFor();
  assert.equal(await queue(zhao).getByRole('button', { name: /^等回访/ }).count(), 0);
  await shot(zhao, 'called-by-others');
  await zhao.context().close();

  const caller = await at('/dispatch?person=caller-bai');
  await queue(caller).getByRole('button', { name: '等回访 1', pressed: true }).waitFor();
  await row(caller, /别的事 · 韩村村/).click();
  await detail(caller).getByRole('link', { name: '回电 0316-6600123' }).waitFor();
  await shot(caller, 'to-call');
  await press(caller, '回访');
  assert.ok(await caller.getByRole('dialog').getByRole('button', { name: '确定' }).isDisabled(), 'no result of the call is preselected');
  await caller.getByRole('dialog').getByLabel('接通', { exact: true }).check();
  await caller.getByRole('dialog').getByRole('button', { name: '确定' }).click();
  await detail(caller).locator('.state').getByText('已回访').waitFor();
  await caller.context().close();

  // The search finds the incident by telephone number and by the last four digits of its own number.
  await li.keyboard.press('/');
  await li.keyboard.type('6600123');
  await row(li, /别的事 · 韩村村/).waitFor();
  const number = (await row(li, /别的事 · 韩村村/).getByText(/^#\d{4}$/).textContent()).slice(1);
  await queue(li).getByRole('searchbox').fill(number);
  await row(li, /别的事 · 韩村村/).waitFor();
  await li.keyboard.press('Escape');
  await queue(li).getByRole('button', { name: /^未结束/ }).click();
});

test('an alarm is never covered, moves no row under the pointer, and is announced', { timeout: 300_000 }, async () => {
  const first = queue(li).getByRole('listitem').first();
  await first.hover();
  const before = { top: (await first.boundingBox()).y, name: await first.textContent() };
  await raise('abduction', 'zhangyong', '村口', {}, 'zhangyong');
  const ringing = li.getByRole('region', { name: '还没签收的警情' });
  await ringing.getByRole('button', { name: /被人带走了/ }).waitFor();
  await queue(li).getByRole('button', { name: /^1 件新警情/ }).waitFor();
  assert.equal((await first.boundingBox()).y, before.top);
  assert.equal((await first.textContent()).slice(0, 10), before.name.slice(0, 10));
  await li.locator('[aria-live="assertive"]').getByText(/新警情：一级 被人带走了/).waitFor({ state: 'attached' });

  await li.keyboard.press('n');
  await li.getByRole('dialog').getByLabel(/^情况/).fill('还没写完');
  await shot(li, 'covered');
  // No dialog covers the alarm in the header: a click reaches it.
  await ringing.getByRole('button', { name: /被人带走了/ }).click();
  await li.getByRole('dialog').waitFor({ state: 'detached' });
  await detail(li).getByRole('heading', { name: /^被人带走了/ }).waitFor();
  await li.keyboard.press('a');
  await ringing.waitFor({ state: 'detached' });
  assert.equal(await li.locator('[aria-live="assertive"]').textContent(), '');
  await li.keyboard.press('n');
  assert.equal(await li.getByRole('dialog').getByLabel(/^情况/).inputValue(), '还没写完');
  await li.keyboard.press('Escape');
});

test('a refused action is explained, and its form reopens with the input', { timeout: 300_000 }, async () => {
  const { incident: id } = await ask('hancun-post', 'disp-li', '/v1/alerts', { category: 'service', place: { grid: 'hancun' }, source: 'counter', note: '问低保' });
  await row(li, /开证明、办医保补贴/).click();
  await press(li, '结束');
  await li.getByRole('dialog').getByRole('textbox').fill('当事人说不用了，改天再来');
  await li.context().setOffline(true);
  await li.getByRole('dialog').getByRole('button', { name: /不用办了/ }).click();
  // What has not left the desk is taken back there, and its form has the words again. A double tap spares the entry.
  await shot(li, 'unsent');
  await detail(li).getByRole('paragraph').filter({ hasText: /^结束/ }).getByRole('button', { name: '按错了' }).dblclick();
  await press(li, '结束');
  assert.equal(await detail(li).getByText('您登记了这件事').count(), 1);
  // Another dispatcher ends the incident at the same moment.
  await li.getByRole('dialog').getByRole('button', { name: /不用办了/ }).click();
  await add(id, 'disp-zhao', { kind: 'cancelled', reason: '重复' });
  await li.context().setOffline(false);
  const notice = li.getByRole('alert').filter({ hasText: '赵海' });
  await notice.getByRole('button', { name: '改后再送' }).click();
  assert.equal(await li.getByRole('dialog').getByRole('textbox').inputValue(), '当事人说不用了，改天再来');
  await shot(li, 'refused');
});

test('no page failed or sent a request to another host', () => {
  assert.deepEqual({ failures, strangers }, { failures: [], strangers: [] });
});
