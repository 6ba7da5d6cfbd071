// The kiosk in difficult moments: a held button while an alarm arrives, two calls at once, no station in reach, and what
// one person leaves on the screen for the next.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { County } from './county.js';
import { bar, choose, front, more, raise, unfold } from './front.js';
import { answer, isSent, more as besides, numberAndPIN, receipt, skipAll, skipTo, type } from './receipt.js';
import { shot } from './shots.js';
import { until } from './until.js';

const landscape = { viewport: { width: 1280, height: 800 } };
const portrait = { viewport: { width: 800, height: 1280 } };
let county;
let browser;
const strangers = [];
const failures = [];

before(async () => {
  [county, browser] = await Promise.all([County.start({ baseMap: false }), open()]);
});

after(async () => {
  await browser?.close();
  await county?.stop();
});

/** A station's kiosk page. The browser runs in UTC, as a kiosk computer may. */
async function at(station, options = landscape) {
  const page = await device(browser, { timezoneId: 'UTC', ...options }, strangers);
  page.on('pageerror', (e) => failures.push(`${station}: ${e}`));
  await page.goto(county.kiosk(station));
  await panic(page).waitFor();
  return page;
}

const panic = (page) => page.getByRole('button', { name: /紧急求助|Help me now/ }).last();
const place = async (page) => JSON.stringify(await panic(page).boundingBox());

/** Sends a request through the API as one of the county's people. */
async function as(person, path, body) {
  const ask = async (url, what, token) => {
    const headers = { 'Content-Type': 'application/json', Prefer: 'wait=10', ...(token ? { Authorization: `Bearer ${token}` } : {}) };
    const answer = await fetch(county.at('hancun-post', url), what ? { method: 'POST', headers, body: JSON.stringify(what) } : { headers });
    assert.ok(answer.ok, `${url}: ${answer.status} ${await answer.clone().text()}`);
    return answer.json();
  };
  const { token } = await ask('/v1/session', { person });
  return ask(path, body, token);
}

const incidents = async (category) => (await as('disp-li', '/v1/incidents?limit=100')).incidents.filter((i) => i.category === category);
const stoodDown = (id) => as('disp-li', `/v1/incidents/${id}/events`, { kind: 'stood_down', reason: '测试完毕' });

/** An alarm raised elsewhere takes the left side of the screen. */
const alarm = (page, category) => page.getByRole('alertdialog', { name: category });

test('holding the panic button continues while an alarm arrives and the language changes, and nothing moves it', { timeout: 300_000 }, async () => {
  const kiosk = await at('xinzhuang');
  for (const [name, size] of [['lying', landscape], ['standing', portrait]]) {
    const neighbour = await at('zhangyong', size);
    const before = await place(neighbour);
    // The clock is frozen while the button is held, so that everything here happens within one press.
    await neighbour.clock.install();
    await neighbour.clock.pauseAt(Date.now() + 5_000); // a moment that is past by then would be refused
    await panic(neighbour).hover();
    await neighbour.mouse.down();
    await raise(kiosk, 'fire');
    await alarm(neighbour, /着火了/).waitFor();
    const press = (name) => neighbour.getByRole('button', { name, exact: true }).dispatchEvent('click');
    for (const name of ['更多', 'English']) await press(name);
    await neighbour.getByText('Keep holding…').waitFor();
    for (const name of ['More', '中文']) await press(name);
    await neighbour.clock.runFor(1_600);
    await neighbour.mouse.up();
    await neighbour.clock.resume();
    await isSent(neighbour);
    assert.equal(await place(neighbour), before, 'beside a receipt');

    // Both remain listed, and the alarm's card offers reporting with one tap.
    await bar(neighbour).getByRole('button', { name: /着火了/ }).click();
    await alarm(neighbour, /着火了/).waitFor();
    assert.equal(await place(neighbour), before, 'beside an alarm');
    await shot(neighbour, `alarm-${name}`);
    await alarm(neighbour, /着火了/).getByRole('button', { name: '我要上报' }).click();
    await choose(neighbour, 'missing');
    await neighbour.getByRole('dialog', { name: /走丢了/ }).waitFor();
    assert.equal(await place(neighbour), before, 'beside a form');

    const open = [...(await incidents('fire')), ...(await incidents('panic'))].filter((i) => i.alarm.open);
    assert.deepEqual(open.map((i) => i.category).sort(), ['fire', 'panic']);
    for (const i of open) await stoodDown(i.id);
    await kiosk.getByRole('button', { name: '回首页' }).click();
    await neighbour.context().close();
  }
  await kiosk.context().close();
});

test('the reporter of a search sees who is coming, adds the description, and cancels by the number; the others see it', { timeout: 300_000 }, async () => {
  const kiosk = await at('xinzhuang');
  const neighbour = await at('zhangyong');
  await raise(kiosk, 'missing', { note: '王桂兰，82 岁' });
  await alarm(neighbour, /走丢了/).waitFor();
  const [missing] = await incidents('missing');
  const go = (person, kind) => as(person, `/v1/incidents/${missing.id}/events`, { kind });
  await go('grid-zhou', 'accepted');
  await go('aux-chen', 'accepted');
  await receipt(kiosk).getByText(/答应去/).first().waitFor();
  await receipt(kiosk).getByText(/还没出发/).first().waitFor();
  await as('aux-chen', `/v1/incidents/${missing.id}/events`, { kind: 'en_route', place: { lon: 116.52, lat: 39.32 } });
  await receipt(kiosk).getByText(/在路上.*约 \d+ 分钟到/).first().waitFor();

  // Each field states who will read it, and exactly they do.
  await skipTo(kiosk, '^走失的人');
  await receipt(kiosk).getByText(/帮忙的人会看到/).waitFor();
  assert.equal(await neighbour.getByText('王桂兰').count(), 0);
  await shot(kiosk, 'describe');
  await type(kiosk, '82 岁奶奶，灰布衫，左腿不便');
  await alarm(neighbour, /走丢了/).getByRole('heading', { name: '82 岁奶奶，灰布衫，左腿不便' }).waitFor();
  await shot(neighbour, 'alarm-described');
  await more(neighbour, 'English');
  await alarm(neighbour, /Lost/).getByText('Do not frighten by shouting, do not go into water alone').waitFor();

  // The caller's number, given with consent, is for dispatchers only.
  await answer(kiosk, '留个电话', { words: '138 0000 0001' });
  await skipAll(kiosk);
  await receipt(kiosk).getByText(/周敏/).waitFor();
  const seen = async () => (await as('disp-li', `/v1/incidents/${missing.id}`)).caller?.number;
  assert.match(await until(seen), /138 ?0000 ?0001/);
  await shot(kiosk, 'receipt');

  // The receipt is closed; its number and PIN open it again with the same buttons.
  const digits = await numberAndPIN(kiosk);
  await kiosk.getByRole('button', { name: '回首页' }).click();
  await kiosk.getByRole('button', { name: /查进度/ }).click();
  await kiosk.keyboard.type(digits);
  await receipt(kiosk).getByText(/在路上/).first().waitFor();
  await besides(kiosk, '找到了');
  await kiosk.getByRole('button', { name: '是，找到了' }).click();
  await kiosk.getByText(/您说人找到了/).waitFor();
  await neighbour.getByText('Keep looking: somebody says they are found', { exact: false }).waitFor();

  // When the alarm ends, the description of the missing person disappears from the screen.
  await stoodDown(missing.id);
  await alarm(neighbour, /Lost/).waitFor({ state: 'detached' });
  assert.equal(await neighbour.getByText('82 岁奶奶').count(), 0);
  await Promise.all([kiosk.context().close(), neighbour.context().close()]);
});

test('without a reachable station the page opens, stores the alert, and sends it once by itself', { timeout: 300_000 }, async () => {
  const kiosk = await at('xinzhuang', { ...landscape, serviceWorkers: 'allow' });
  await kiosk.waitForFunction(() => navigator.serviceWorker.controller);
  await county.kill();
  await kiosk.reload();
  await panic(kiosk).hover();
  await kiosk.mouse.down();
  await kiosk.getByRole('heading', { name: '还没有发送' }).waitFor();
  await kiosk.mouse.up();
  await kiosk.getByText('110', { exact: true }).waitFor();
  await shot(kiosk, 'unsent');
  await kiosk.reload(); // once more: the call is stored on this device
  await kiosk.getByRole('heading', { name: '还没有发送' }).waitFor();

  await county.begin();
  await isSent(kiosk);
  assert.equal((await incidents('panic')).filter((i) => i.alarm.open).length, 1);
  await kiosk.context().close();
});

test('input survives a reload, an input method and a refusal, and is gone for the next person', { timeout: 300_000 }, async () => {
  const kiosk = await at('caojiawu-works');
  const note = () => kiosk.getByRole('dialog').getByLabel(/^情况/);
  await choose(kiosk, 'help');
  await unfold(kiosk);
  await note().fill('家在村西三排');
  await note().evaluate((e) => e.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', isComposing: true, bubbles: true, cancelable: true })));
  await kiosk.reload();
  assert.equal(await note().inputValue(), '家在村西三排');

  await kiosk.route('**/v1/alerts', (route) => route.fulfill({ status: 422, json: { code: 'invalid', detail: 'not so' } }));
  await kiosk.getByRole('button', { name: '确认上报' }).click();
  await kiosk.getByRole('heading', { name: '上报未被接受' }).waitFor();
  await kiosk.getByRole('button', { name: '改一改，再报一次' }).click();
  assert.equal(await note().inputValue(), '家在村西三排');

  await kiosk.clock.install();
  await kiosk.clock.runFor(125_000);
  await kiosk.getByRole('heading', { name: /出了什么事/ }).waitFor();
  await choose(kiosk, 'help');
  await unfold(kiosk);
  assert.equal(await note().inputValue(), '');
  await kiosk.context().close();
});

/** Runs before the page's own code: a speech voice that records what it reads. */
function writingVoice() {
  window.said = [];
  const voices = [{ lang: 'cmn', name: 'Mandarin', localService: true, default: false, voiceURI: '' }];
  const speak = (what) => window.said.push(what.text);
  Object.defineProperty(window, 'speechSynthesis', { value: { getVoices: () => voices, addEventListener() {}, cancel() {}, speak } });
  window.SpeechSynthesisUtterance = function (text) {
    this.text = text;
  };
}

test('large mode enlarges and reads aloud, and ends with the next person', { timeout: 300_000 }, async () => {
  const kiosk = await at('caojiawu-works', { viewport: { width: 1366, height: 768 } });
  assert.equal(await kiosk.getByRole('button', { name: '读给我听' }).count(), 0);
  await kiosk.addInitScript(writingVoice);
  await kiosk.reload();
  const before = await place(kiosk);
  const tiles = () => front(kiosk).getByRole('button').count();
  await front(kiosk).getByRole('button', { name: /^着火了/ }).waitFor();
  const usual = await tiles();
  await kiosk.getByRole('button', { name: /大字/ }).click();
  assert.equal(await tiles(), usual, 'the layout stays');
  assert.equal(await place(kiosk), before, 'the panic button stays');
  await kiosk.getByRole('button', { name: '读给我听' }).click();
  const heard = (what) => kiosk.waitForFunction((words) => window.said.some((s) => s.includes(words)), what);
  await heard('出了什么事？有人病了伤了，着火了');
  await shot(kiosk, 'large');

  for (const name of [/^别的急事/, /^要人帮忙/, '确认上报']) await kiosk.getByRole('button', { name }).click();
  await isSent(kiosk);
  await heard('已发出');
  const [help] = (await incidents('help')).filter((i) => i.alarm.open);
  await as('grid-zhou', `/v1/incidents/${help.id}/events`, { kind: 'accepted' });
  await heard('1 位村民答应去');
  await shot(kiosk, 'large-receipt');
  assert.deepEqual(await violations(kiosk), []);
  assert.equal(await kiosk.evaluate(() => window.said.filter((s) => s.includes('已发出')).length), 1, 'each step is said once');

  // Large mode stays while somebody waits beside their receipt, and resets once they have left.
  await kiosk.clock.install();
  await kiosk.clock.runFor(125_000);
  await kiosk.locator('html.large').waitFor();
  await kiosk.getByRole('button', { name: '回首页' }).click();
  await kiosk.clock.runFor(125_000);
  await kiosk.locator('html:not(.large)').waitFor();
  await stoodDown(help.id);
  await kiosk.context().close();
});

test('the self-test keeps clear of the panic button on every screen', { timeout: 300_000 }, async () => {
  const kiosk = await at('caojiawu-works');
  for (const [width, height] of [[1366, 768], [800, 1280], [390, 844]]) {
    await kiosk.setViewportSize({ width, height });
    await kiosk.goto(`${county.kiosk('caojiawu-works')}?box`);
    await kiosk.getByRole('banner').getByText('已连接', { exact: true }).waitFor();
    await shot(kiosk, `box-${width}`);
    for (const name of ['更多', '自检', '播放警报声', '没听到，或者太轻']) await kiosk.getByRole('button', { name }).click();
    const red = await panic(kiosk).boundingBox();
    for (const n of [1, 2, 3, 4]) {
      const target = kiosk.getByRole('button', { name: `第 ${n} 个角` });
      await target.scrollIntoViewIfNeeded();
      const box = await target.boundingBox();
      assert.ok(Math.max(red.x - box.x - box.width, red.y - box.y - box.height) >= 24, `target ${n} at ${width}`);
      if (n === 3) await shot(kiosk, `self-test-${width}`);
      await target.click();
    }
    await kiosk.getByRole('button', { name: '打不出来' }).click();
    await kiosk.getByText(/请技术人员按手册/).waitFor();
    await kiosk.getByRole('button', { name: '完成' }).click();
  }
  await kiosk.context().close();
});

test('no page failed or sent a request to another host', () => {
  assert.deepEqual({ failures, strangers }, { failures: [], strangers: [] });
});
