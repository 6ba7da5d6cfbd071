// A search in which people talk: the kiosk and the desk say where the person was last seen, the leader's words and voice reach a
// volunteer at a station of another cell, and "not here" marks no place that nobody named.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { edit, tab } from './column.js';
import { County } from './county.js';
import { sayWhere, select } from './desk.js';
import { address, box, message, messagesOf as channel, openMessages, write } from './messages.js';
import { closeSheet, more } from './phone.js';
import { answer, more as otherThings, skipAll, skipTo, type } from './receipt.js';
import { shot } from './shots.js';
import { until } from './until.js';
import { hear, speak } from './voice.js';

const handset = { viewport: { width: 390, height: 844 }, hasTouch: true };
const strangers = [];
const failures = [];
let county;
let browser;
let id;
let li;

before(async () => {
  [county, browser] = await Promise.all([County.start({ baseMap: false }), open()]);
});

after(async () => {
  await browser?.close();
  if (county) assert.equal(await county.stop(), 0, 'the county stops cleanly');
  assert.deepEqual([strangers, failures], [[], []], 'no other host was asked, and no page failed');
});

async function call(person, path, body, station = 'hancun-post') {
  const ask = async (url, what, token) => {
    const headers = { 'Content-Type': 'application/json', Prefer: 'wait=10', ...(token ? { Authorization: `Bearer ${token}` } : {}) };
    const response = await fetch(county.at(station, url), what ? { method: 'POST', headers, body: JSON.stringify(what) } : { headers });
    assert.ok(response.ok, `${url}: ${response.status} ${await response.clone().text()}`);
    return response.json();
  };
  return ask(path, body && { id: randomUUID(), ...body }, (await ask('/v1/session', { person })).token);
}

const tell = (person, event) => call(person, `/v1/incidents/${id}/events`, event);
const shown = () => call('disp-li', `/v1/incidents/${id}`);
const press = (where, name) => where.getByRole('button', { name, exact: true }).click();
const detail = (page) => page.getByRole('region', { name: '警情详情' });
const tones = (page) => page.evaluate(() => [Number(document.documentElement.dataset.tones ?? 0), document.documentElement.dataset.tone]);

async function unlock(page) {
  await press(page, '开始值守');
  await press(page, '听到了');
}

async function at(station, path, options) {
  const page = await device(browser, options, strangers);
  page.on('pageerror', (e) => failures.push(String(e)));
  await page.goto(county.at(station, path));
  await unlock(page);
  return page;
}

/** The websockets that a page opens after its next load can be cut. */
async function cuttable(page) {
  const sockets = [];
  let down = false;
  await page.routeWebSocket(/./, (socket) => (down ? socket.close() : sockets.push(socket, socket.connectToServer())));
  return {
    cut() {
      down = true;
      return Promise.all(sockets.splice(0).map((s) => s.close()));
    },
    mend() {
      down = false;
      return page.evaluate(() => window.dispatchEvent(new Event('online')));
    },
  };
}

async function sendVoice(page) {
  await speak(box(page));
  await press(box(page), '发送');
}

test('the kiosk asks where and when after the alert, and the desk corrects it', { timeout: 300_000 }, async () => {
  const kiosk = await at('xinzhuang', '/kiosk', { viewport: { width: 1280, height: 720 } });
  await kiosk.getByRole('button', { name: /大字/ }).click();
  await kiosk.getByRole('button', { name: /人不见了/ }).click();
  await kiosk.getByRole('button', { name: /走丢了/ }).click();
  await shot(kiosk, 'kiosk-report');
  await press(kiosk, '确认上报');
  await kiosk.getByText('最后一次看到是什么时候').waitFor();
  await shot(kiosk, 'kiosk-when');
  await press(kiosk, '一两个小时前');
  await shot(kiosk, 'kiosk-where');
  await press(kiosk, '辛屯南桥');
  await kiosk.getByText('往哪边走了？').waitFor();
  for (let k = 0; k < 2; k++) await press(kiosk, '没看清');
  await type(kiosk, '82 岁，红棉袄');
  await skipAll(kiosk);
  await kiosk.getByText(/最后看到 (昨天 )?\d\d:\d\d 辛屯南桥/).waitFor();
  await kiosk.getByText('82 岁，红棉袄').waitFor();
  await otherThings(kiosk, '补充、修改');
  await skipTo(kiosk, '走失的人');
  for (const skip = kiosk.getByRole('button', { name: '跳过' }); await skip.count(); await skip.click()) assert.equal(await kiosk.getByText(/最后在哪里/).count(), 0, 'it is asked twice');
  await kiosk.context().close();

  id = await until(async () => (await call('disp-li', '/v1/incidents')).incidents.find((i) => i.last_seen)?.id);
  const { chase } = await shown();
  assert.deepEqual(chase.from, { lon: 116.5007, lat: 39.31441 });
  assert.equal(Math.round((Date.now() - Date.parse(chase.at)) / 3_600_000), 2);

  li = await at('hancun-post', '/dispatch?person=disp-li', { viewport: { width: 1440, height: 900 } });
  await select(li, /走丢了/);
  await tab(li, '分片');
  await detail(li).getByText(/辛屯南桥，按步行算/).waitFor();
  await shot(li, 'desk-ring');
  await (await edit(li)).getByRole('combobox', { name: /^最后在哪里看到/ }).fill('河滩地头');
  await shot(li, 'desk-correct');
  await press(li.getByRole('dialog'), '保存');
  await detail(li).getByText(/河滩地头，按步行算/).waitFor();
  await detail(li).getByText('范围从上报处算起').waitFor();
});

test('words and voice reach a volunteer once, and answers reach the leader', { timeout: 300_000 }, async () => {
  await tell('disp-li', { kind: 'assigned', person: 'officer-wang' });
  for (const person of ['officer-wang', 'vol-lin', 'vol-gao']) await tell(person, { kind: 'accepted' });
  const wang = await at('hancun-post', '/patrol?person=officer-wang', handset);
  const lin = await at('caojiawu-works', '/patrol?person=vol-lin', handset);
  await tell('officer-wang', { kind: 'led', person: 'officer-wang' });
  await wang.getByRole('button', { name: /走丢了.*答应去/ }).click();
  await lin.getByRole('button', { name: /走丢了.*答应去/ }).waitFor();
  await press(wang, '知道了'); // that he leads
  await (await address(wang, '只对民警')).getByPlaceholder('志愿者看不到').waitFor();
  const [[before], [leaderBefore]] = [await tones(lin), await tones(wang)];

  await write(wang, '对大家', '志愿者请往河边找');
  const bar = lin.getByRole('status', { name: /王强 对大家说/ });
  await bar.getByText('志愿者请往河边找').waitFor();
  assert.deepEqual(await tones(lin), [before + 1, 'announced']);
  await shot(lin, 'bar');
  const link = await cuttable(lin);
  await lin.reload();
  await lin.getByRole('heading', { name: /^急事/ }).click(); // any touch allows sound
  await lin.getByRole('switch').getByText('值守中').waitFor();
  await bar.getByRole('button', { name: /王强/ }).click();
  await bar.waitFor({ state: 'detached' });
  assert.notEqual((await tones(lin))[1], 'announced', 'it sounded again after a reload');

  await press(channel(lin), '收到');
  await channel(wang).getByText('2 人里 1 人收到').waitFor();
  assert.equal((await tones(wang))[0], leaderBefore, 'his own words or a confirmation sounded');
  await box(lin).getByPlaceholder('带队和民警看得到').fill('桥下有一只鞋');
  await channel(lin).getByText('只有带队、民警和调度台看得到').waitFor();
  await sendVoice(lin);
  await hear(message(wang, /林晓.*桥下有一只鞋/s));
  assert.deepEqual(await tones(wang), [leaderBefore + 1, 'answered']);
  await until(async () => (await lin.getByRole('button', { name: '播放录音' }).count()) > 0);
  assert.equal(await lin.getByRole('button', { name: '播放录音' }).count(), 1, 'her own recording shows twice');
  assert.deepEqual((await call('vol-gao', `/v1/incidents/${id}`)).team.channel.map((m) => m.words), ['志愿者请往河边找']);

  await sendVoice(wang);
  await hear(message(lin, '对大家').nth(1));
  await channel(lin).getByRole('button', { name: '收到' }).waitFor();
  await Promise.all([shot(lin, 'volunteer'), shot(wang, 'leader')]);
  assert.deepEqual(await violations(lin), []);

  await closeSheet(lin);
  await press(lin, '返回');
  const [heard] = await tones(lin);
  await link.cut();
  await lin.getByText(/连接中断|未连接|连接中/).first().waitFor();
  for (const words of ['往南', '过桥', '到渠边集合']) await tell('officer-wang', { kind: 'announced', words });
  await link.mend();
  const missed = bar.filter({ hasText: '到渠边集合' }).getByRole('button', { name: /3 条没看/ });
  await missed.waitFor();
  const [now, last] = await tones(lin);
  assert.ok(last === 'announced' && now - heard <= 2, 'one tone for all that she missed, beside that of the lost link');
  await missed.click();
  await closeSheet(lin);

  // Her phone has no position.
  await more(lin, '这里没有');
  await shot(lin, 'not-here');
  await press(lin.getByRole('dialog'), '发送');
  await openMessages(li);
  await message(li, /这里没有.*位置不明/s).waitFor();
  assert.equal((await shown()).chase.marks, undefined);
  await Promise.all([lin, wang].map((page) => page.context().close()));

  for (let n = 0; n < 45; n++) await tell('vol-gao', { kind: 'reported_back', words: '收到' });
  const timeline = (await tab(li, '经过')).getByRole('region', { name: '时间线' });
  await timeline.getByRole('button', { name: /^全部 [6-9]\d 条/ }).waitFor();
  await timeline.getByText('由 王强 带队').waitFor();
  assert.equal(await timeline.getByText(/^(收到|其他记录)$/).count(), 0);
  await openMessages(li);
  await message(li, '桥下有一只鞋').waitFor();
  assert.equal(await channel(li).getByText('收到', { exact: true }).count(), 0);
  await shot(li, 'desk');
});

test('the desk takes it with a call', { timeout: 300_000 }, async () => {
  await li.getByRole('button', { name: /接警/ }).click();
  const form = li.locator('form').filter({ hasText: '提交' });
  await form.getByRole('combobox').first().selectOption('missing');
  await sayWhere(form, '张永村');
  await press(form, '半小时前');
  await form.getByRole('combobox', { name: /^最后在哪里看到/ }).fill('韩村集市');
  await form.getByLabel('往哪边？').selectOption('sw');
  await shot(li, 'desk-call');
  await form.getByRole('button', { name: '提交' }).click();
  await detail(li).getByText(/韩村集市/).first().waitFor();
  await tab(li, '分片');
  await detail(li).getByText(/最后看到 .*韩村集市，按步行算/).waitFor();
  await detail(li).getByText(/朝西南/).waitFor();
});

test('a resident says it on her own phone', { timeout: 300_000 }, async () => {
  const phone = await device(browser, handset, strangers);
  await phone.goto(county.at('zhangyong', '/report'));
  await phone.getByRole('button', { name: /人不见了/ }).click();
  await phone.getByRole('button', { name: /走丢了/ }).click();
  await press(phone, '确认上报');
  await press(phone, '昨天');
  await press(phone, '21:00');
  await shot(phone, 'resident');
  await press(phone, '说不清');
  await phone.getByText('往哪边走了？').waitFor();
  await skipAll(phone);
  await phone.getByText('最后看到 昨天 21:00').waitFor();
});

test('a witness says the way, and a mistaken sighting is struck out', { timeout: 300_000 }, async () => {
  for (const i of (await call('disp-li', '/v1/incidents')).incidents) if (i.alarm.open) await call('disp-li', `/v1/incidents/${i.id}/events`, { kind: 'cancelled', reason: 'test' });
  const kiosk = await at('xinzhuang', '/kiosk', { viewport: { width: 1280, height: 720 } });
  for (const name of [/人不见了/, /被人带走了/, '确认上报']) await kiosk.getByRole('button', { name }).click();
  await answer(kiosk, '往哪边', '南');
  await shot(kiosk, 'kiosk-way');
  await answer(kiosk, '怎么走的', '电动三轮');
  await skipAll(kiosk);
  await kiosk.getByText('电动三轮 · 往南').waitFor();
  id = await until(async () => (await call('disp-li', '/v1/incidents')).incidents.find((i) => i.chase?.way?.heading === 's')?.id);
  await kiosk.context().close();
  const { place } = await shown();
  await until(async () => (await shown()).waves.some((w) => w.around?.lat < place.lat - 0.02));
  await select(li, /被人带走了/);
  await tab(li, '分片');
  await detail(li).getByText(/前方可能已到：张永村/).waitFor();
  await shot(li, 'desk-way');

  await tell('vol-lin', { kind: 'accepted' });
  await tell('vol-lin', { kind: 'clue', seen: true, place: { lon: 116.51, lat: 39.33 } });
  const lin = await at('xinzhuang', '/patrol?person=vol-lin', handset);
  await lin.getByRole('button', { name: /被人带走了.*答应去/ }).click();
  await lin.getByText(/最后看到/).waitFor();
  await press(lin, '看到了');
  await press(lin, '认错了，划掉');
  await closeSheet(lin);
  await lin.getByText('电动三轮 · 往南').waitFor();
  await openMessages(li);
  await lin.getByText(/最后看到/).waitFor({ state: 'detached' });
  await channel(li).getByText('已划掉，不算数').waitFor();
  await shot(lin, 'struck');
  await press(channel(li), '恢复这条');
  await lin.getByText(/最后看到/).waitFor();
});
