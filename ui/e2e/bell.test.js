// The bell's screens in a real county: setting up the push app, resting, the link in a text, and the lifeline.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { deliveries } from './column.js';
import { callAgain, select } from './desk.js';
import { agree, beFirst, enrolUpToBell, invite, phone } from './enrol.js';
import { OwnCounty } from './own.js';
import { onDuty } from './seats.js';
import { shot } from './shots.js';
import { until } from './until.js';

const desk = { viewport: { width: 1440, height: 900 } };
const redmi = { ...phone, viewport: { width: 360, height: 740 }, userAgent: phone.userAgent.replace('14', '14; Redmi Note 12'), geolocation: { longitude: 116.49559, latitude: 39.32036 } };

let county;
let browser;
let admin;
let xu;
let dispatch;
let address;
const strangers = [];
const failures = [];
const apps = new AbortController();

before(async () => {
  county = await OwnCounty.start(['hancun-post', 'zhangyong']);
  browser = await open(county.home);
  admin = await at(desk);
  await beFirst(admin, county.first);
  xu = await at(redmi);
});

after(async () => {
  apps.abort();
  await browser?.close();
  await county?.stop();
});

async function at(options) {
  const page = await device(browser, options, strangers);
  page.on('pageerror', (e) => failures.push(`${page.url()}: ${e}`));
  return page;
}
const numberOf = (incident) => String(Number.parseInt(incident.slice(0, 8), 16) % 1e8).padStart(8, '0');
const press = (page, name) => page.getByRole('button', { name }).click();

async function look(page, name) {
  await shot(page, name, { fullPage: true });
  assert.deepEqual(await violations(page), [], name);
}

/** Subscribes to an ntfy:// link as the app does, on the station's loopback port. The list fills with the messages. */
async function subscribe(link) {
  const { port, pathname } = new URL(link);
  const answer = await fetch(`http://127.0.0.1:${port}${pathname}/json?since=none`, { signal: apps.signal });
  assert.equal(answer.status, 200);
  const messages = [];
  let rest = '';
  const write = (text) => {
    const lines = (rest + text).split('\n');
    rest = lines.pop();
    messages.push(...lines.map((l) => JSON.parse(l)).filter((m) => m.event === 'message'));
  };
  answer.body.pipeThrough(new TextDecoderStream()).pipeTo(new WritableStream({ write })).catch(() => undefined);
  return messages;
}

test('a phone sets up the bell while it enrols', async () => {
  await enrolUpToBell(xu, (await invite(admin, { name: '徐芳', station: '张永村站', role: '志愿者', phone: '13800000002' })).link);
  await look(xu, 'install');
  await press(xu, '装好了');
  address = await xu.getByRole('link', { name: '在 ntfy 里打开' }).getAttribute('href');
  await xu.getByText('站点还没看到 ntfy 连上').waitFor();
  await xu.getByText('手动填').click();
  await xu.getByText('再加备用的').click();
  assert.equal(`/${await xu.getByRole('textbox', { name: '主题' }).inputValue()}`, new URL(address).pathname);
  await look(xu, 'link');
  await press(xu, '下一步');
  await xu.getByText('省电策略').waitFor();
  for (const setting of ['悬浮通知、锁屏通知', '不要改用 WebSocket', '断线时提醒我']) await xu.getByText(setting).waitFor();
  await look(xu, 'settings');
  await press(xu, '改好了');
  await press(xu, '现在试响');
  await xu.getByText('ntfy 没有连着站点，响不了').waitFor();
  await look(xu, 'test');
  await press(xu, '完成');
  await xu.getByRole('link', { name: '开始使用' }).click();
  await xu.getByText('已连接').waitFor();
});

test("the app subscribes, and gets the test ring that she asks for on the phone's page", async () => {
  const messages = await subscribe(address);
  await press(xu, /^徐芳/);
  await press(xu, /^锁屏响铃/);
  await xu.getByText('站点看到 ntfy 已连上').waitFor();
  await press(xu, '现在试响');
  assert.equal((await until(() => messages[0])).priority, 5);
  const heard = (message, name) => xu.getByRole('group', { name: message }).getByRole('radio', { name, exact: true }).check();
  await heard(/^第一条/, '是');
  await heard(/^第二条/, '不是');
  await xu.getByText(/会错过指令.*悬浮通知/).waitFor();
  await look(xu, 'heard');
  await heard(/^第二条/, '是');
  await xu.getByText('两条都听到了').waitFor();
  await press(xu, '半小时后再响一次');
  await xu.getByText(/\d\d:\d\d 会响/).waitFor();
  await press(xu, '完成');
});

test('she confirms or removes what a cadre made for her, and the admin sees beforehand who loses an address', async () => {
  const office = await county.as();
  const cadre = await county.as('cadre-tian');
  const { people } = await office.get('/v1/people');
  const [hers, name] = [people.find((p) => p.name === '徐芳').id, people.find((p) => p.id === cadre.id).name];
  const last = new Date(Date.now() + 3 * 86_400_000).toISOString();
  await office.post(`/v1/people/${cadre.id}`, { home: 'zhangyong', grants: [{ role: 'village_cadre', until: last }] });
  await until(async () => (await office.get(`/v1/people/${cadre.id}`)).home === 'zhangyong');
  for (let n = 0; n < 2; n++) await cadre.post(`/v1/people/${hers}/bell/addresses`, {});

  await admin.reload();
  await admin.getByText('替 1 人添加的推送地址将随之作废').click();
  await press(admin, new RegExp(`^${name}`));
  const warning = admin.getByRole('dialog').getByText(/徐芳（张永村站）：有推送地址作废，还剩 1 个/);
  await press(admin, '停用此人');
  await warning.waitFor();
  await look(admin, 'unrung');
  await press(admin, '不，保留');
  await admin.locator('form.card select').first().selectOption('hancun-post');
  await press(admin, /^保存/);
  await warning.waitFor();

  await xu.reload();
  const question = xu.getByText(`${name}给徐芳添加了一个推送地址`);
  await question.waitFor();
  await look(xu, 'address');
  await press(xu, '是我在用');
  await press(xu, '删除这个地址');
  await question.waitFor({ state: 'detached' });
  await press(admin, '确定');
  await until(async () => (await office.get(`/v1/people/${cadre.id}`)).home === 'hancun-post');
  await xu.reload();
  await press(xu, /^徐芳/);
  await press(xu, '其他推送地址 · 1');
  await look(xu, 'addresses');
  await press(xu, '删除这个地址');
  await xu.getByText('没有其他推送地址了').waitFor();
  await xu.keyboard.press('Escape');
});

test('off duty she is told that the telephone still rings, rests with one touch, and sets quiet hours', async () => {
  await xu.getByRole('switch').click();
  await xu.getByText('推送、短信和电话还会叫您').waitFor();
  await look(xu, 'off-duty');
  await press(xu, '休息 12 小时');
  await xu.getByText(/^休息到/).waitFor();
  await xu.getByRole('switch').click();
  await press(xu, '结束休息');
  await xu.getByText(/^休息到/).waitFor({ state: 'detached' });

  await press(xu, /^徐芳/);
  await xu.getByRole('button', { name: /锁屏响铃.*已设置/ }).waitFor();
  await press(xu, '免打扰和休息日');
  const inHours = (n) => new Date(Date.now() + (8 + n) * 3_600_000).toISOString().slice(11, 16);
  const end = inHours(1);
  await xu.getByLabel('每天免打扰').check();
  await xu.getByLabel('从', { exact: true }).fill(inHours(-1));
  await xu.getByLabel('到', { exact: true }).fill(end);
  // Neither day is today: the tests below ring her.
  const [dayOff, slip] = [3, 4].map((n) => (new Date().getUTCDay() + n) % 7);
  const weekday = (day) => xu.getByLabel(`周${'日一二三四五六'[day]}`);
  await weekday(slip).check();
  await weekday(dayOff).check();
  await weekday(slip).uncheck();
  const [saved] = await Promise.all([xu.waitForRequest((r) => r.postData()?.includes('days_off')), press(xu, '保存')]);
  assert.match(saved.postData(), new RegExp(`"days_off":\\[${dayOff}\\]`));
  await xu.getByText('已保存').waitFor();
  await look(xu, 'rest');
  await xu.reload();
  await xu.getByText(`现在免打扰，到 ${end}`).waitFor();
});

test("a text's link opens its alarm on her phone, and nothing in another browser", async () => {
  const dispatcher = await county.as('disp-li');
  const { incident } = await dispatcher.post('/v1/alerts', { category: 'fire', place: { lon: 116.4956, lat: 39.3204 } });
  const number = numberOf(incident);
  const link = county.at('hancun-post', `/patrol#${number}`);
  await xu.getByRole('alertdialog', { name: /着火了/ }).getByRole('button', { name: '我去' }).click();
  await press(xu, '返回');
  await xu.goto(link); // changes only the fragment
  await xu.getByRole('heading', { name: /着火了/ }).waitFor();

  await dispatcher.post(`/v1/incidents/${incident}/events`, { kind: 'stood_down', reason: '火已扑灭' });
  await press(xu, '知道了');
  await xu.goto('about:blank');
  await xu.goto(link);
  await xu.getByRole('main', { name: /着火了/ }).getByText('报警已结束').waitFor();
  await xu.goto(county.at('hancun-post', '/patrol#00000000'));
  await xu.getByText('看不到 0000 0000 这件事：可能已经结束').waitFor();
  await look(xu, 'link-unseen');

  // She enrolled at the post, and her text names her village.
  await xu.goto(county.at('zhangyong', `/patrol#${number}`));
  await xu.getByRole('link', { name: '在韩村镇派出所打开' }).click();
  await xu.getByRole('main', { name: /着火了/ }).waitFor();

  const other = await at(redmi);
  await other.goto(link);
  await other.getByText('请直接回复那条短信').waitFor();
  assert.equal(await other.getByText('着火了').count(), 0);
  await look(other, 'link-stranger');
});

test('the desk counts a push as reached only once it is answered, and is told whom to ring with the place', async () => {
  const office = await county.as();
  const withApp = async (name, phone) => {
    const { person } = await office.post('/v1/people', { name, phone, home: 'zhangyong', grants: [{ role: 'volunteer' }] });
    await until(async () => (await office.get('/v1/people')).people.some((p) => p.id === person));
    return { person, messages: await subscribe((await office.post(`/v1/people/${person}/bell/addresses`, {})).addresses[0].link) };
  };
  const [{ messages }, leaver] = [await withApp('高原', '13800000003'), await withApp('田禾', '13800000004')];
  dispatch = await at(desk);
  await county.enter(dispatch, 'hancun-post', '/dispatch', 'disp-zhao');
  await onDuty(dispatch);
  const colleague = await county.as('disp-li');
  const { incident } = await colleague.post('/v1/alerts', { category: 'emergency', place: { lon: 116.4907, lat: 39.3157 } });
  await select(dispatch, /有人病了伤了/);
  const his = (await deliveries(dispatch)).getByRole('row', { name: /高原/ });
  await his.getByText(/^\s*已发送/).waitFor();
  await his.getByText('13800000003').waitFor();

  const going = (await until(() => messages[0])).actions[0];
  assert.equal((await fetch(going.url, { method: 'POST', body: going.body })).status, 204);
  assert.match((await until(() => messages[1])).message, /^已记下您前往/);
  await his.getByText(/^\s*答应去/).waitFor();

  // One name of somebody who had left had the whole wave refused.
  await dispatch.getByRole('button', { name: '点名呼叫田禾' }).waitFor();
  await office.post(`/v1/people/${leaver.person}/end`, {});
  await dispatch.getByRole('row', { name: /田禾.*已停用/ }).waitFor();
  await shot(dispatch, 'leaver');
  await dispatch.keyboard.press('Escape');
  const again = dispatch.waitForRequest((r) => r.postData()?.includes('"kind":"wave"'));
  await callAgain(dispatch);
  assert.equal((await again).postDataJSON().to.includes(leaver.person), false);

  await dispatch.getByRole('listitem').filter({ hasText: /高原.*推送答应去.*13800000003/ }).waitFor();
  await look(dispatch, 'desk');
  await dispatch.getByRole('button', { name: /^签收/ }).click(); // until then it would stand above everything

  await colleague.post(`/v1/incidents/${incident}/events`, { kind: 'stood_down', reason: '已送医' });
  await dispatch.getByRole('button', { name: /未确认结束 ›$/ }).click();
  await his.getByText('13800000003').waitFor(); // he may still be on his way
  await shot(dispatch, 'unconfirmed');
  await dispatch.keyboard.press('Escape');
});

test('a call for support in a small matter rings at the desk, and comes first in its queue', async () => {
  const [office, officer] = [await county.as('disp-li'), await county.as('officer-wang')];
  const { incident } = await office.post('/v1/alerts', { category: 'dispute', place: { lon: 116.4907, lat: 39.3157 } });
  await office.post(`/v1/incidents/${incident}/events`, { kind: 'assigned', person: officer.id });
  for (const kind of ['accepted', 'support_requested']) await officer.post(`/v1/incidents/${incident}/events`, { kind });
  await dispatch.mouse.move(0, 0); // no row is added or moved under the pointer
  await select(dispatch, /吵架、闹纠纷/);
  await dispatch.getByText('王强请求支援，还没有人应答').waitFor();
  await dispatch.getByRole('alert').filter({ hasText: '王强 请求支援' }).waitFor();
  await dispatch.mouse.move(0, 0);
  await dispatch.getByRole('region', { name: '警情队列' }).getByRole('listitem').first().filter({ hasText: '吵架、闹纠纷' }).waitFor();
  await look(dispatch, 'support');
});

test('somebody who is still at the scene can call for support after the alarm has ended', async () => {
  const [office, liu] = [await county.as('disp-li'), await at(redmi)];
  await county.enter(liu, 'hancun-post', '/patrol', 'aux-liu');
  const { incident } = await office.post('/v1/alerts', { category: 'fire', place: { lon: 116.57, lat: 39.29 } });
  const [events, me] = [`/v1/incidents/${incident}/events`, await county.as('aux-liu')];
  await me.post(events, { kind: 'on_scene' });
  await liu.getByRole('alertdialog', { name: '同事请求支援' }).getByRole('button', { name: '收到' }).click(); // 王强's, in the quarrel
  await liu.goto('about:blank');
  await liu.goto(county.at('hancun-post', `/patrol#${numberOf(incident)}`));
  const support = liu.getByRole('button', { name: /需要支援/ });
  await press(liu, '办完了');
  await liu.getByRole('button', { name: '我再去一趟' }).waitFor();
  await support.waitFor();
  await shot(liu, 'after-done');

  await me.post(events, { kind: 'on_scene' });
  await office.post(events, { kind: 'stood_down', reason: '火已扑灭' });
  await press(liu.getByRole('dialog', { name: '报警已结束' }), '知道了');
  await support.waitFor();
  await liu.reload();
  await liu.getByRole('main', { name: /着火了/ }).getByText('报警已结束').waitFor();
  await shot(liu, 'after-alarm');
  await press(liu, '办完了');
  await liu.getByRole('button', { name: '办完了' }).waitFor({ state: 'detached' });
  await support.focus();
  await liu.keyboard.down('Space');
  await liu.getByText('支援请求已发出').waitFor();
  await liu.keyboard.up('Space');
  await dispatch.getByRole('alert').filter({ hasText: '王强' }).getByRole('button', { name: '查看' }).click(); // the header names one call
  await dispatch.getByRole('alert').filter({ hasText: '刘洋 请求支援' }).waitFor();
});

test('in a village without a box, a member of the errands group sets up the push, and a touch on it opens the errand', async () => {
  const qiao = await at(redmi);
  await admin.reload();
  await qiao.goto((await invite(admin, { name: '乔桂香', station: '辛屯村站', role: '民事服务组' })).link);
  await agree(qiao);
  await press(qiao, /^(下一步|以后再说)$/);
  await press(qiao, '装好了');
  const messages = await subscribe(await qiao.getByRole('link', { name: '在 ntfy 里打开' }).getAttribute('href'));
  await (await county.as('disp-li')).post('/v1/alerts', { category: 'errand', note: '帮李奶奶取药', place: { lon: 116.4956, lat: 39.3204 } });
  for (const name of ['下一步', '改好了']) await press(qiao, name);
  await look(qiao, 'asked-test');
  await press(qiao, '完成');
  await qiao.getByRole('link', { name: '开始使用' }).click();
  await press(qiao, /^乔桂香/);
  await qiao.getByRole('button', { name: /锁屏响铃.*已设置/ }).waitFor();
  await qiao.getByRole('button', { name: '免打扰和休息日' }).waitFor();
  await look(qiao, 'asked-device');

  const push = await until(() => messages[0]);
  assert.match(push.title, /请您来办：跑腿代办/);
  await qiao.goto('about:blank');
  await qiao.goto(push.click);
  await qiao.getByRole('button', { name: '我来办' }).waitFor();
  await qiao.getByText('帮李奶奶取药').waitFor();
  await look(qiao, 'asked-opened');
});

test('an admin signs her up for calls for help', async () => {
  await admin.reload();
  await press(admin, /徐芳/);
  await admin.getByLabel('一键电话求助').check();
  await admin.getByText('现在打了也没有人收到').waitFor();
  await admin.getByLabel('家庭住址').fill('张永村东街 12 号');
  await press(admin, '保存');
  await admin.getByText('已生效').waitFor();
  await admin.reload();
  await press(admin, /徐芳/);
  assert.equal(await admin.getByLabel('家庭住址').inputValue(), '张永村东街 12 号');
  await look(admin, 'lifeline');
});

test('no page failed or sent a request to another host', () => {
  assert.deepEqual({ failures, strangers }, { failures: [], strangers: [] });
});
