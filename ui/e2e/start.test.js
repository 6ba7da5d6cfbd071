// The demo's first page: one tap plays the main scenario on three live screens.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { County } from './county.js';
import { press, select } from './desk.js';
import { onDuty } from './seats.js';
import { shot } from './shots.js';
import { until } from './until.js';

let county;
let browser;
const strangers = [];

before(async () => {
  [county, browser] = await Promise.all([County.start(), open()]);
});

after(async () => {
  await browser?.close();
  await county?.stop();
});

test("an admin tests the post's modem, and reads the operator's text", async () => {
  const page = await device(browser, { viewport: { width: 1280, height: 800 } }, strangers);
  // The demo has no operator and no older station.
  await page.route('**/v1/stations/health', async (route) => {
    const json = await (await route.fetch()).json();
    const [post, village] = ['hancun-post', 'xinzhuang'].map((id) => json.stations.find((s) => s.id === id));
    post.operator_texts = [{ from: '10086', text: '<b>余额提醒</b>：您的话费余额不足10元，请及时充值。', at: json.at }];
    village.report = { ...post.report, modem_speaks: undefined };
    await route.fulfill({ json });
  });
  await county.enter(page, 'hancun-post', '/admin', 'admin-yu');
  await page.getByRole('button', { name: '站点', exact: true }).click();
  const [post, dialog] = [page.getByRole('article', { name: '韩村镇派出所' }), page.getByRole('dialog')];
  await post.getByText('<b>余额提醒</b>').waitFor();
  await post.getByText('正常，能播报').waitFor();
  await shot(page, 'stations');
  await page.getByRole('article', { name: '辛屯村站' }).getByRole('button', { name: '测试短信模块' }).click();
  await dialog.getByText('旧版本').waitFor();
  await page.keyboard.press('Escape');

  const number = '19900000077';
  const use = async (action) => {
    const request = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(action) };
    return (await fetch(county.at('hancun-post', `/v1/demo/phones/${number}`), request)).json();
  };
  await post.getByRole('button', { name: '测试短信模块' }).click();
  await dialog.getByLabel('您手边的手机号').fill(number);
  await dialog.getByRole('button', { name: '开始测试' }).click();
  await dialog.getByRole('status').getByText('请接听').waitFor();
  await shot(page, 'modem-running');
  await use({ do: 'pick_up' });
  await use({ do: 'press', text: '1' });
  await dialog.getByRole('status').getByText('回拨').waitFor();
  await use({ do: 'dial' });
  await dialog.getByText('有项目未通过').waitFor();
  assert.match(await dialog.getByRole('listitem').filter({ hasText: '未通过' }).innerText(), /语音播报[^]*固件/);
  await shot(page, 'modem');
  assert.deepEqual(await violations(page), []);
  await page.close();
});

test('an admin confirms the time in a dispute, and the page outlives a refused reading', async () => {
  const page = await device(browser, { viewport: { width: 1280, height: 800 } }, strangers);
  // The demo's stations share one clock, so the dispute and its end are played.
  let state = 'disputed';
  await page.route('**/v1/stations/health', async (route) => {
    if (state === 'signed out') {
      state = 'agreed';
      return route.fulfill({ status: 401, json: { code: 'expired' } });
    }
    const json = await (await route.fetch()).json();
    if (state === 'disputed') {
      json.at = new Date(Date.parse(json.at) - 20 * 86_400_000).toISOString();
      for (const s of json.stations.filter((s) => 'clock_ahead' in s)) s.clock_ahead += (s.id === 'hancun-post' ? 20 : 750) * 86_400;
      json.stations[0].troubles = [{ code: 'clock_disputed', text: { zh: '时间有分歧。', en: 'The time is disputed.' } }];
    }
    await route.fulfill({ json });
  });
  await county.enter(page, 'hancun-post', '/admin', 'admin-yu');
  await page.getByRole('button', { name: '站点', exact: true }).click();
  await page.getByRole('button', { name: '确认时间' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: '确认时间' }).click();
  await dialog.getByText('请先选一个时钟').waitFor();
  assert.equal(await dialog.locator('input:not([type=radio])').count(), 0);
  await dialog.getByRole('radio', { name: /韩村/ }).check();
  await dialog.getByText('拨快 20 天').waitFor();
  assert.equal(await page.getByText('准确', { exact: true }).count(), 0);
  await shot(page, 'confirm-time');
  assert.deepEqual(await violations(page), []);

  state = 'signed out';
  const answer = page.waitForResponse('**/v1/clock');
  await dialog.getByRole('button', { name: '确认时间' }).click();
  assert.equal((await answer).status(), 204);
  assert.ok(Math.abs(Date.parse((await answer).request().postDataJSON().time) - Date.now()) < 60_000, 'it is not the chosen clock');
  await page.getByText('时间已确认').waitFor();
  await page.getByRole('button', { name: '确认时间' }).waitFor({ state: 'detached' });
  await page.getByText('准确', { exact: true }).first().waitFor();
  assert.equal(await page.getByRole('alert').count(), 0);
  await page.close();
});

test('a visitor watches an alert go from a kiosk to a phone and a desk, and can stop it', async () => {
  const page = await device(browser, { viewport: { width: 1280, height: 800 } }, strangers);
  await page.goto(county.at('hancun-post', '/'));
  const [kiosk, phone, desk] = [/^站点屏/, /^巡防/, /^调度台/].map((name) => page.locator('iframe').and(page.getByTitle(name)).contentFrame());
  await page.getByRole('button', { name: /看一遍/ }).click();
  for (const screen of [kiosk, phone, desk]) await screen.getByText('红色三轮车').first().waitFor();
  await phone.getByRole('button', { name: '我去' }).waitFor();
  await page.getByRole('button', { name: '停下' }).click();
  await phone.getByRole('button', { name: '我去' }).waitFor({ state: 'detached' });
  assert.deepEqual(strangers, []);
  await page.close(); // its three screens would go on drawing
});

test('the story is a led search, which a visitor can step through to its end', async () => {
  const page = await device(browser, { viewport: { width: 1280, height: 800 } }, strangers);
  await page.goto(county.at('hancun-post', '/'));
  const signIn = await fetch(county.at('zhangyong', '/v1/session'), { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ person: 'vol-xu' }) });
  const headers = { Authorization: `Bearer ${(await signIn.json()).token}` };
  const raised = page.waitForResponse((r) => r.url().endsWith('/v1/alerts') && r.request().method() === 'POST');
  await page.getByRole('button', { name: /看一遍/ }).click();
  const stepTo = async (words) => {
    for (let said; !(said = await page.locator('.says').innerText()).includes(words); ) {
      await page.getByRole('button', { name: '下一步' }).click();
      await page.locator('.says', { hasNotText: said }).waitFor();
      assert.deepEqual(await page.getByRole('alert').allInnerTexts(), []);
    }
  };
  const shownToXu = async () => (await fetch(county.at('zhangyong', `/v1/incidents/${(await (await raised).json()).incident}`), { headers })).json();

  await stepTo('徐芳回了话');
  const phone = page.locator('iframe').and(page.getByTitle(/^巡防/)).contentFrame();
  await phone.getByRole('button', { name: '找完了，没有' }).waitFor();
  await phone.getByText('院子和沟边都看看').first().waitFor();
  const first = (await shownToXu()).team;
  assert.deepEqual([first.leader.name, first.meeting.place.words, first.sectors.length, first.drawn], ['张福来', '辛屯小学门口', 1, 8]);
  await stepTo('把带队交给他');
  await until(async () => (await shownToXu()).team.leader.name === '王强');
  const { team, chase } = await shownToXu();
  assert.deepEqual([team.searched, team.sectors.length, team.drawn, team.channel.length], [2, 1, 11, 2]);
  assert.ok(chase.from.lat < 39.316, 'the ring has not moved to 张永村');
  await phone.getByRole('button', { name: '找完了，没有' }).waitFor();
  const stage = await page.locator('.stage').boundingBox();
  const clip = { x: 0, y: stage.y + (await page.evaluate(() => window.scrollY)) - 8, width: 1280, height: stage.height + 16 };
  await shot(page, 'search', { fullPage: true, clip }); // the README's picture
  await stepTo('由家属评判');
  await page.getByRole('button', { name: /再看一遍/ }).waitFor();
  assert.deepEqual(await page.getByRole('alert').allInnerTexts(), []);
  assert.deepEqual(strangers, []);
  await page.close();
});

test('a phone shows one screen at a time', async () => {
  const page = await device(browser, { viewport: { width: 390, height: 844 } }, strangers);
  await page.goto(county.at('hancun-post', '/'));
  await page.getByRole('button', { name: '调度台', exact: true }).click();
  await page.locator('iframe').and(page.getByTitle(/^调度台/)).contentFrame().getByText('未结束').waitFor();
  assert.equal(await page.locator('iframe:visible').count(), 1);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth), 'the page is wider than the phone');
  await page.close();
});

test('the simulated basic phones get a text, answer it, and ring the station for help', async () => {
  const page = await device(browser, { viewport: { width: 1280, height: 800 } }, strangers);
  await page.goto(county.at('hancun-post', '/'));
  await page.getByRole('button', { name: '开机' }).click();
  const [gao, ren] = [/高原/, /任秀英/].map((name) => page.getByRole('figure', { name }));
  await gao.getByText('没有短信').waitFor();

  const ask = async (path, body, token) => {
    const headers = { 'Content-Type': 'application/json', ...(token && { Authorization: `Bearer ${token}` }) };
    return (await fetch(county.at('xinzhuang', path), { method: 'POST', headers, body: JSON.stringify(body) })).json();
  };
  await ask('/v1/alerts', { id: randomUUID(), category: 'fire', place: { grid: 'xinzhuang' } }, (await ask('/v1/session', { kiosk: true })).token);
  await gao.getByText(/【蜂巢报警】.*火/).waitFor();
  await gao.getByRole('button', { name: '1', exact: true }).click();
  await gao.getByRole('button', { name: '发送' }).click();
  const desk = page.locator('iframe').and(page.getByTitle(/^调度台/)).contentFrame();
  await select(desk, /着火了/);
  await desk.getByText('1 人没用页面答复').waitFor();

  await ren.getByRole('button', { name: '打给站点' }).click();
  await ren.getByText(/站点说/).waitFor();
  await desk.getByText(/东街 12 号|任秀英/).first().waitFor();
  assert.deepEqual(strangers, []);
});

test("a desk at another post reads what calling again costs, and goes on beyond half of the modem's texts", async () => {
  const as = async (person) => {
    const ask = async (path, body, token) => {
      const headers = { 'Content-Type': 'application/json', Prefer: 'wait=10', ...(token && { Authorization: `Bearer ${token}` }) };
      return (await fetch(county.at('hancun-post', path), { method: body ? 'POST' : 'GET', headers, body: JSON.stringify(body) })).json();
    };
    const { token } = await ask('/v1/session', { person });
    return (path, body) => ask(path, body, token);
  };
  const [admin, li] = [await as('admin-yu'), await as('disp-li')];
  for (const { id } of (await li('/v1/incidents')).incidents) await li(`/v1/incidents/${id}/events`, { kind: 'cancelled', reason: 'mistake' });
  for (let n = 10; n < 40; n++) await admin('/v1/people', { name: `志愿者${n}`, phone: `199000001${n}`, home: 'zhangyong', grants: [{ role: 'volunteer' }] });
  await county.limitTexts(52);

  const page = await device(browser, { viewport: { width: 1366, height: 768 } }, strangers);
  await county.enter(page, 'caojiawu-post', '/dispatch', 'disp-li');
  await onDuty(page);
  const { incident } = await li('/v1/alerts', { category: 'emergency', place: { lon: 116.4907, lat: 39.3157 } });
  const texts = async () => (await li(`/v1/incidents/${incident}/candidates`)).costs?.find((c) => c.way === 'sms');
  await select(page, /有人病了伤了/);
  await until(async () => (await texts())?.left < 52);
  await until(async () => (await texts()).left <= 52 - 20);
  await press(page, '叫人');
  const again = page.getByRole('dialog').getByRole('button', { name: /^没应答的.*约 3\d 条短信，今天还剩 \d+ 条。先叫 26 人/ });
  await again.waitFor();
  await shot(page, 'cost');
  assert.deepEqual(await violations(page), []);
  await again.click();

  await until(async () => (await texts()).spent > 10);
  const held = page.getByRole('status').filter({ hasText: /短信暂停：这件事已多发 26 条，今天还剩 \d+ 条/ });
  await held.waitFor();
  await shot(page, 'cost-held');
  assert.deepEqual(await violations(page), []);
  await held.getByRole('button', { name: '继续叫' }).click();
  await until(async () => (await texts()).spent > 26);
  await held.waitFor({ state: 'detached' });
});
