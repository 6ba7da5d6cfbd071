// A resident scans the code at a gate and reports a fire. The officer's phone rings at once, the volunteer's when the officer has
// confirmed it. The resident follows it on her phone, judges it, and books a visit from home.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { County } from './county.js';
import { bar, choose, more as fromHeader, raise } from './front.js';
import { assertFrame } from './inview.js';
import { answer, more, numberAndPIN, receipt, skipAll } from './receipt.js';
import { shot } from './shots.js';
import { until } from './until.js';

const handset = { viewport: { width: 390, height: 844 } };

/** As on browsers without a secure context: the page must not need what is missing there. */
function insecure() {
  delete Crypto.prototype.randomUUID;
  Object.defineProperty(Crypto.prototype, 'subtle', { get: () => undefined });
  Object.defineProperty(window, 'isSecureContext', { get: () => false });
}

/** Fails unless the receipt shows these words, the number to ring, its own number and the whole compass. */
async function fits(page, seat, name, words) {
  const buttons = [/^北.*柴庄子/, /^东/, /^南.*张永/, /^西/, '没看清', '按住说话', '还有别的事'].map((n) => receipt(page).getByRole('button', { name: n }));
  const texts = [...words, /^110$/, /^编号/, '往哪边走了？'].map((w) => receipt(page).getByText(w));
  for (const next of seat === 'kiosk' ? ['大字', '小字'] : ['']) {
    await assertFrame(page, seat, [...texts, ...buttons]);
    await shot(page, `${name}${next === '小字' ? '-large' : ''}`);
    if (next) await page.getByRole('button', { name: next }).click();
  }
}

/** Reports an abduction, answers its questions while people respond, and reads how it ends. */
async function witness(page, seat, as) {
  await raise(page, 'abduction');
  await answer(page, '刚才在哪里看到的', '辛屯村西头');
  const { id } = await until(async () => (await as('disp-li', '/v1/incidents?category=abduction')).incidents.find((i) => i.alarm.open));
  const act = (person, body) => as(person, `/v1/incidents/${id}/events`, body);
  if (seat === 'phone') await act('leader-zhang', { kind: 'confirmed' });
  for (const person of ['vol-lin', 'vol-gao', 'grid-zhou']) await act(person, { kind: 'accepted' });
  await fits(page, seat, 'untaken', ['已发出，派出所还没人接', '请马上打', '3 位村民答应去，还没出发']);
  assert.deepEqual(await violations(page), []);

  await act('officer-wang', { kind: 'accepted' });
  await act('officer-wang', { kind: 'en_route', place: { lon: 116.52, lat: 39.32 } });
  await page.reload(); // the receipt stays, with its question
  await fits(page, seat, 'taken', ['派出所接手了', /在路上，约 \d+ 分钟到/, '请同时打']);

  await answer(page, '往哪边走了', '南');
  await answer(page, '怎么走的', '电动三轮');
  await answer(page, '被带走的人', { words: '六七岁女孩，红外套' });
  await page.getByRole('heading', { name: '车是什么样的？' }).waitFor(); // the way is not asked twice
  await skipAll(page);
  await page.getByText(/^六七岁女孩，红外套 · 最后看到 .* 辛屯村西头 · 电动三轮 · 往南$/).waitFor();
  const { chase } = await as('disp-li', `/v1/incidents/${id}`);
  assert.ok(!chase.raise && chase.from.lon < 116.499, 'the ring starts at the landmark that she named');
  await act('disp-li', { kind: 'resolved', code: 'found_safe', words: '已送回家' });
  await assertFrame(page, seat, [page.getByRole('heading', { name: '人找到了，平安' }), page.getByRole('button', { name: '不满意' })]);
  if (seat !== 'kiosk') return;

  // Another alarm takes the receipt's place, and the bar keeps the outcome.
  await as('disp-li', '/v1/alerts', { category: 'fire', place: { lon: 116.501, lat: 39.321 } });
  await bar(page).getByRole('button', { name: /着火了/ }).click();
  await page.getByRole('button', { name: /知道了/ }).click();
  await bar(page).getByRole('button', { name: /^人找到了，平安 附近还有 1 件急事/ }).waitFor();
}

test('a report from a phone without an account, until its verdict; and a visit booked from home', { timeout: 300_000 }, async (t) => {
  const [county, browser] = await Promise.all([County.start({ baseMap: false }), open()]);
  t.after(async () => {
    await browser.close();
    await county.stop();
  });
  const strangers = [];
  const failures = [];
  const page = async (options) => {
    const p = await device(browser, options, strangers);
    p.on('pageerror', (e) => failures.push(String(e)));
    return p;
  };
  const onDuty = async (person) => {
    const p = await page(handset);
    await county.enter(p, person === 'vol-lin' ? 'xinzhuang' : 'hancun-post', '/patrol', person);
    await p.getByRole('button', { name: '开始值守' }).click();
    await p.getByRole('button', { name: '听到了', exact: true }).click();
    await p.getByText('现在没有急事').waitFor();
    return p;
  };
  const as = async (person, path, body) => {
    const ask = async (url, what, token) => {
      const headers = { 'Content-Type': 'application/json', Prefer: 'wait=10', ...(token ? { Authorization: `Bearer ${token}` } : {}) };
      const answer = await fetch(county.at('hancun-post', url), what ? { method: 'POST', headers, body: JSON.stringify(what) } : { headers });
      assert.ok(answer.ok, `${url}: ${answer.status} ${await answer.clone().text()}`);
      return answer.json();
    };
    return ask(path, body, (await ask('/v1/session', { person })).token);
  };

  // The code at the kiosk, and the sheet of codes for gates.
  const kiosk = await page({ viewport: { width: 1280, height: 800 } });
  await kiosk.goto(county.kiosk('xinzhuang'));
  await kiosk.getByRole('button', { name: '开始值守' }).click();
  await kiosk.getByRole('button', { name: '听到了', exact: true }).click();
  await shot(kiosk, 'kiosk');
  await fromHeader(kiosk, /手机扫码上报/);
  await kiosk.getByRole('dialog').getByRole('img', { name: '手机扫码上报' }).waitFor();
  await kiosk.getByRole('button', { name: /返回/ }).click();
  const sheet = await page({ viewport: { width: 1440, height: 900 } });
  await sheet.goto(county.at('xinzhuang', '/codes'));
  await sheet.getByLabel(/每行一个地址/).fill('辛屯村3组12号, 116.49559, 39.32036\n村委会');
  await sheet.getByRole('img', { name: '辛屯村3组12号' }).waitFor();
  assert.deepEqual(await violations(sheet), []);
  await shot(sheet, 'codes');
  await sheet.close();

  const [officer, volunteer] = [await onDuty('officer-wang'), await onDuty('vol-lin')];
  let phone = await page(handset);
  await phone.addInitScript(insecure);
  const gate = county.at('xinzhuang', `/report#${new URLSearchParams({ at: '116.49559,39.32036', in: '辛屯村3组12号' })}`);
  await phone.goto(gate);
  await phone.getByText('您在：辛屯村3组12号').waitFor();
  assert.deepEqual(await violations(phone), []);
  await shot(phone, 'home');
  await choose(phone, 'fire');
  assert.deepEqual(await violations(phone), []);
  await shot(phone, 'form');
  await phone.getByRole('button', { name: '确认上报' }).click();
  await more(phone, '再说一句');
  await phone.getByRole('textbox', { name: /^是怎么回事/ }).fill('厨房冒烟');
  await phone.reload(); // what was typed survives it
  assert.equal(await phone.getByRole('textbox', { name: /^是怎么回事/ }).inputValue(), '厨房冒烟');
  await phone.getByRole('button', { name: '发送' }).click();

  const alarm = (p) => p.getByRole('alertdialog', { name: /着火了/ });
  await alarm(officer).getByText('未核实').waitFor();
  await shot(officer, 'officer');
  const [fire] = (await as('disp-li', '/v1/incidents?category=fire')).incidents;
  assert.deepEqual([fire.unconfirmed, fire.source, fire.place.words], [true, 'resident', '辛屯村3组12号']);
  await until(async () => JSON.stringify(await as('disp-li', `/v1/incidents/${fire.id}`)).includes('厨房冒烟'));
  assert.equal(await alarm(volunteer).count(), 0, 'the volunteer hears it before it is confirmed');
  assert.deepEqual((await as('vol-lin', '/v1/incidents')).incidents, [], 'the volunteer sees it before it is confirmed');
  await alarm(officer).getByRole('button', { name: '属实' }).click();
  await alarm(volunteer).waitFor();
  await alarm(officer).getByRole('button', { name: '我去' }).click();

  // The phone follows it, also after the page was closed, and the kiosk finds it by its number.
  await phone.getByText('民警 王强 答应去，还没出发').waitFor();
  assert.deepEqual(await violations(phone), []);
  await shot(phone, 'receipt');
  const digits = await numberAndPIN(phone);
  const closed = phone;
  phone = await closed.context().newPage();
  phone.on('pageerror', (e) => failures.push(String(e)));
  await phone.addInitScript(insecure);
  await closed.close();
  await kiosk.getByRole('button', { name: /知道了/ }).click();
  await kiosk.getByRole('button', { name: /查进度/ }).click();
  await kiosk.keyboard.type(digits);
  await kiosk.getByRole('heading', { name: '派出所接手了' }).waitFor();
  await kiosk.getByText('查进度还要查询码').waitFor();

  await as('disp-li', `/v1/incidents/${fire.id}/events`, { kind: 'resolved', code: 'dealt_with', evidence: [{ kind: 'words', words: '已扑灭' }] });
  await phone.goto(gate);
  await phone.getByRole('list', { name: '我报过的' }).getByRole('button', { name: /着火了/ }).click();
  await phone.getByRole('button', { name: '满意', exact: true }).click();
  // Who settled it does not see the verdict before it is counted.
  const rated = async () => (await as('disp-zhao', `/v1/incidents/${fire.id}`)).timeline.some((l) => l.kind === 'rated' && l.by.startsWith('resident:'));
  assert.ok(await until(rated));
  await shot(phone, 'judged');

  // Who is forced leaves no trace on the screen.
  await phone.getByRole('button', { name: '回首页' }).click();
  await raise(phone, 'security', { silent: true });
  await phone.getByText('已登记').waitFor();
  assert.ok(await until(async () => (await as('disp-li', '/v1/incidents?category=security')).incidents.some((i) => i.silent)));
  await shot(phone, 'silent');
  await phone.reload();
  const listed = phone.getByRole('list', { name: '我报过的' });
  await listed.getByRole('button', { name: /着火了/ }).waitFor();
  assert.equal(await listed.getByRole('button').count(), 1);

  // A visit is booked in the same way. Without the station it waits on the phone, which says so.
  await choose(phone, 'visit');
  await phone.getByRole('button', { name: /独居老人/ }).click();
  await phone.getByRole('button', { name: '哪天都可以' }).click();
  await shot(phone, 'booking');
  await phone.context().setOffline(true);
  await phone.getByRole('button', { name: '确认预约' }).click();
  await phone.getByRole('heading', { name: '还没有发送' }).waitFor();
  await shot(phone, 'unsent');
  await phone.context().setOffline(false);
  const booked = async () => (await as('disp-li', '/v1/incidents?category=visit')).incidents[0];
  assert.equal((await until(booked)).source, 'resident');
  await phone.getByText(/编号/).first().waitFor();

  // The fullest receipt, that of an abduction, fits a kiosk in both sizes of type, and a small phone.
  await Promise.all([officer, volunteer].map((p) => p.context().close()));
  await Promise.all([kiosk.setViewportSize({ width: 1024, height: 768 }), phone.setViewportSize({ width: 277, height: 492 })]);
  await phone.getByRole('button', { name: '回首页' }).click();
  await phone.goto(county.at('xinzhuang', '/report'));
  await kiosk.getByRole('button', { name: '回首页' }).click();
  for (const [seat, p] of [['kiosk', kiosk], ['phone', phone]]) await witness(p, seat, as);
  assert.deepEqual([strangers, failures], [[], []]);
});
