// The dispatcher's command line: typing alone sends nothing, a line that is not understood changes nothing, and no input
// is lost.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { device, open } from './chromium.js';
import { proposal, tab } from './column.js';
import { County } from './county.js';
import { shot } from './shots.js';

let county;
let browser;
let li;
let token;
const strangers = [];
const failures = [];

async function call(path, body) {
  const answer = await fetch(county.at('hancun-post', path), {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', Prefer: 'wait=5', ...(token ? { Authorization: `Bearer ${token}` } : {}) },
    body: JSON.stringify(body),
  });
  assert.ok(answer.ok, `${path}: ${answer.status} ${await answer.clone().text()}`);
  return answer.json();
}
/** Every event of every incident, read from the record. */
async function happened() {
  const answer = await fetch(county.at('hancun-post', '/v1/incidents?limit=200'), { headers: { Authorization: `Bearer ${token}` } });
  return (await answer.json()).incidents.map((i) => [i.id, i.status, i.assigned, i.timeline?.length]);
}
const raise = async (category, grid, note, number) =>
  (await call('/v1/alerts', { id: randomUUID(), category, place: { grid }, source: 'phone', note, ...(number ? { caller: { number } } : {}) })).incident;

async function at(path, options = {}) {
  const page = await device(browser, options, strangers);
  page.on('pageerror', (e) => failures.push(`${path}: ${e}`));
  await page.goto(county.at('hancun-post', path));
  await page.getByText('已连接').first().waitFor();
  return page;
}

const queue = (page) => page.getByRole('region', { name: '警情队列' });
const detail = (page) => page.getByRole('region', { name: '警情详情' });
const line = (page) => page.getByRole('combobox', { name: '命令行' });
const said = (page) => page.getByRole('form', { name: '命令行' }).getByRole('status');

before(async () => {
  [county, browser] = await Promise.all([County.start({ baseMap: false }), open()]);
  token = (await call('/v1/session', { person: 'disp-li' })).token;
  await raise('fire', 'xinzhuang', '麦秸垛起火');
  await raise('service', 'hancun', '问低保', '0316-6600612');
  li = await at('/dispatch?person=disp-li', { viewport: { width: 1280, height: 800 } });
});

after(async () => {
  await browser?.close();
  if (county) assert.equal(await county.stop(), 0, 'the county stops cleanly');
});

test('a letter, the start of a name and Enter send somebody; typing alone sends nobody', { timeout: 300_000 }, async () => {
  const wang = await at('/patrol?person=officer-wang', { viewport: { width: 390, height: 844 } });
  await queue(li).getByRole('button', { name: /着火了/ }).click();
  await proposal(li, '王强').waitFor();
  await tab(li, '经过');
  await li.keyboard.press(':');
  await li.keyboard.type('D wq');
  await li.getByRole('option', { name: /王强.*位置不明/, selected: true }).waitFor();
  await said(li).getByText(/^按 Enter 派 王强 · 着火了/).waitFor();
  // While an input method is composing, Enter and Escape belong to it.
  await line(li).evaluate((e) => e.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', isComposing: true, bubbles: true, cancelable: true })));
  assert.equal(await line(li).inputValue(), 'D wq');
  assert.equal(await detail(li).getByRole('listitem').filter({ hasText: '派 王强' }).count(), 0);
  await shot(li, 'send');
  await li.keyboard.press('Enter');
  await line(li).waitFor({ state: 'detached' });
  await detail(li).getByRole('listitem').filter({ hasText: '派 王强' }).first().waitFor();

  // A person whose device is offline is not sent by name alone, only when picked with the arrow keys. The number before the
  // name is the incident's place in the queue.
  await li.keyboard.press(':');
  await li.keyboard.type('D 2 孙');
  await said(li).getByText(/^孙磊：设备未连接/).waitFor();
  await li.keyboard.press('Enter');
  await said(li).getByText(/^孙磊：设备未连接/).waitFor();
  assert.equal(await line(li).inputValue(), 'D 2 孙');
  await li.keyboard.press('ArrowDown');
  await li.keyboard.press('Enter');
  await detail(li).getByRole('heading', { name: /^开证明、办医保补贴/ }).waitFor();
  await detail(li).getByRole('listitem').filter({ hasText: '派 孙磊' }).first().waitFor();
  await wang.context().close();
});

test('the last digits of a number open an incident', { timeout: 300_000 }, async () => {
  await queue(li).getByRole('button', { name: /着火了/ }).click();
  await detail(li).getByRole('heading', { name: /^着火了/ }).waitFor();
  await li.keyboard.press(':');
  await li.keyboard.type('/0612');
  await li.getByRole('option', { name: /开证明、办医保补贴/, selected: true }).waitFor();
  await li.keyboard.press('Enter');
  await detail(li).getByRole('heading', { name: /^开证明、办医保补贴/ }).waitFor();
});

test('an unknown command changes nothing, is explained, and stays', { timeout: 300_000 }, async () => {
  const before = await happened();
  await li.keyboard.press(':');
  await li.keyboard.type('马上派人');
  await li.keyboard.press('Enter');
  await said(li).getByText('没看懂“马上派人”').waitFor();
  await li.getByRole('form', { name: '命令行' }).getByText('D 马，或 D 12 马').first().waitFor();
  await shot(li, 'unclear');
  await li.keyboard.press('Escape');
  await li.keyboard.press(':');
  assert.equal(await line(li).inputValue(), '马上派人');
  await line(li).fill('D 40 王');
  await li.keyboard.press('Enter');
  await said(li).getByText('队列里没有“40”这一件').waitFor();
  assert.deepEqual(await happened(), before);

  // A command that needs more fields opens their form with the words filled in.
  await line(li).fill('E 已办好，当事人在场');
  await li.keyboard.press('Enter');
  const form = li.getByRole('dialog', { name: /^结束：/ });
  await form.waitFor();
  assert.equal(await form.getByRole('textbox', { name: /^说明/ }).inputValue(), '已办好，当事人在场');
  await li.keyboard.press('Escape');
});

test('a video wall shows everything at twice the size, and nothing is cut off at 1280 px', { timeout: 300_000 }, async () => {
  await queue(li).getByRole('button', { name: /着火了/ }).click();
  const title = detail(li).getByRole('heading', { name: /^着火了/ });
  const acts = detail(li).getByRole('group', { name: '操作' }).getByRole('button');
  const atDesk = (await title.boundingBox()).height;
  // At one look: the alarm goes on, and what it brings moves them.
  const lines = await acts.evaluateAll((list) => new Set(list.map((b) => b.getBoundingClientRect().top)).size);
  assert.equal(lines, 1, 'the buttons of the moment stand in one line');
  await li.setViewportSize({ width: 3840, height: 2160 });
  assert.ok((await title.boundingBox()).height >= 2 * atDesk - 1);
  const foot = await queue(li).boundingBox();
  assert.ok(foot.y + foot.height <= 2160, 'the whole desk fits the wall');
  await shot(li, 'wall');
});

test('no page failed or sent a request to another host', () => {
  assert.deepEqual({ failures, strangers }, { failures: [], strangers: [] });
});
