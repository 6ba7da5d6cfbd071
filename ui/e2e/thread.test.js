// Who works on a small matter talks about it where the matter is: a report with a voice message from one phone, a grid worker's phone,
// and the desk of the police post.
import assert from 'node:assert/strict';
import { after, before, beforeEach, test } from 'node:test';
import { device, open } from './chromium.js';
import { timeline as timelineOf } from './column.js';
import { County } from './county.js';
import { searchField, select } from './desk.js';
import { beginReport } from './firstpage.js';
import { box as composer, listedOnce, messagesOf, openMessages } from './messages.js';
import { shot } from './shots.js';
import { until } from './until.js';
import { hear, speak } from './voice.js';

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true };
let county;
let browser;
const strangers = [];

before(async () => {
  [county, browser] = await Promise.all([County.start({ baseMap: false }), open()]);
});

beforeEach(() => Promise.all(browser.contexts().map((context) => context.close())));

after(async () => {
  await browser?.close();
  if (county) assert.equal(await county.stop(), 0, 'the county stops cleanly');
});

const at = async (station, path, size) => {
  const page = await device(browser, size, strangers);
  await page.goto(county.at(station, path));
  return page;
};
const thread = (page) => messagesOf(page).getByRole('log');

test('a report, the village and the desk talk about one lamp', { timeout: 300_000 }, async () => {
  const lin = await at('xinzhuang', '/patrol?person=vol-lin', phone);
  await beginReport(lin, '记一件事', '路灯');
  const report = lin.getByRole('dialog');
  await speak(report);
  // Nothing large gets through now, and the page is loaded anew: the report is sent all the same, and what was said follows.
  await lin.route('**/v1/media', (route) => route.abort());
  await report.getByRole('button', { name: '确认上报' }).click();
  await lin.getByRole('dialog').getByText(/录音等待发送|已存|已发送/).first().waitFor();

  const zhou = await at('xinzhuang', '/patrol?person=grid-zhou', phone);
  const row = zhou.getByRole('button', { name: /路灯、水电、路坏了/ }).first();
  await row.waitFor();
  assert.equal(await row.getByText(/新消息/).count(), 0, 'the voice message came before it was sent');
  await lin.unroute('**/v1/media');
  await lin.reload();
  await row.getByText('1 条新消息').waitFor();
  await row.click();
  await hear(thread(zhou));
  await composer(zhou).getByRole('textbox').fill('桥头那盏，我去看');
  await zhou.reload(); // what was typed is kept
  assert.equal(await composer(zhou).getByRole('textbox').inputValue(), '桥头那盏，我去看');
  await speak(composer(zhou));
  await composer(zhou).getByRole('button', { name: '发送' }).click();
  const own = thread(zhou).getByRole('listitem').filter({ hasText: '桥头那盏' });
  await own.waitFor();
  await shot(zhou, 'thread');

  const li = await at('hancun-post', '/dispatch?person=disp-li', { viewport: { width: 1440, height: 900 } });
  await select(li, /路灯、水电、路坏了/);
  await openMessages(li);
  await thread(li).getByText('周敏').waitFor();
  await hear(thread(li).getByRole('listitem').filter({ hasText: '桥头那盏' }));
  await composer(li).getByRole('textbox').fill('电工下午到');
  await listedOnce(li, '电工下午到', () => composer(li).getByRole('textbox').press('Enter'));
  await shot(li, 'thread');

  const answer = thread(zhou).getByRole('listitem').filter({ hasText: '电工下午到' });
  await answer.waitFor();
  assert.match(await own.innerText(), /\d 您\n/);
  assert.match(await answer.innerText(), /调度员/);
  assert.deepEqual(strangers, [], 'no other host was asked');
});

test('a long conversation shows its end at once, and the rest on request', { timeout: 300_000 }, async () => {
  const post = async (path, body, token) => {
    const headers = { 'Content-Type': 'application/json', Prefer: 'wait=10', ...(token ? { Authorization: `Bearer ${token}` } : {}) };
    const answer = await fetch(county.at('xinzhuang', path), { method: 'POST', headers, body: JSON.stringify(body) });
    assert.ok(answer.ok, path);
    return answer.json();
  };
  const { token } = await post('/v1/session', { person: 'villager-ren' });
  const { incident } = await post('/v1/alerts', { category: 'dispute', place: { grid: 'xinzhuang' }, answers: { about: 'land', blows: 'no', first: 'village' } }, token);
  const tell = async (from, to) => {
    for (let n = from; n <= to; n++) await post(`/v1/incidents/${incident}/events`, { kind: 'note', words: `地界的事第${n}句` }, token);
  };
  await tell(1, 110);

  const zhou = await at('xinzhuang', '/patrol?person=grid-zhou', phone);
  const said = (n, page = zhou) => thread(page).getByText(`第${n}句`);
  await zhou.getByRole('button', { name: /110 条新消息/ }).click();
  await said(110).waitFor();
  assert.equal(await said(80).count(), 0, 'only the newest part was sent');
  const earlier = zhou.getByRole('button', { name: '看更早的留言' });
  await earlier.scrollIntoViewIfNeeded();
  await shot(zhou, 'long');
  const place = async () => (await said(81).boundingBox()).y;
  const stood = await place();
  await earlier.click();
  await said(21).waitFor();
  await until(async () => Math.abs((await place()) - stood) < 2);
  await tell(111, 125); // another page fills up
  await said(125).waitFor();
  assert.ok(Math.abs((await place()) - stood) < 2, 'the reader is left where he was');
  await earlier.click();
  await said(1).waitFor();
  assert.equal(await earlier.count(), 0);
  assert.equal(await thread(zhou).getByRole('listitem').count(), 125);

  const li = await at('hancun-post', '/dispatch?person=disp-li', { viewport: { width: 1440, height: 900 } });
  await (await searchField(li)).fill('第7句');
  await select(li, /纠纷/);
  await openMessages(li);
  await said(125, li).waitFor();
  const timeline = await timelineOf(li);
  await timeline.getByRole('button', { name: /看更早的（还有 \d+ 条）/ }).click();
  await timeline.getByText('第50句').waitFor();
  await timeline.getByRole('button', { name: /看更早的/ }).scrollIntoViewIfNeeded();
  await shot(li, 'long');
});
