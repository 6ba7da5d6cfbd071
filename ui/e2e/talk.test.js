// A resident and a grid worker write to each other, and a villager gets an errand done. The residents' phones are at the post and
// the workers' at the village's box, so that words, address and number have to travel.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { phone } from './enrol.js';
import { choose } from './front.js';
import { address, listedOnce, message, messagesOf } from './messages.js';
import { OwnCounty } from './own.js';
import { more, skipAll } from './receipt.js';
import { shot } from './shots.js';
import { touches } from './touches.js';
import { until } from './until.js';

const [strangers, failures] = [[], []];
let county, browser, zhou, li;

async function page(options = phone) {
  const p = await device(browser, options, strangers);
  p.on('pageerror', (e) => failures.push(String(e)));
  return p;
}

async function resident() {
  const p = await page();
  await p.goto(county.at('hancun-post', '/report#for=xinzhuang'));
  return p;
}

const button = (where, name) => where.getByRole('button', { name, exact: typeof name === 'string' });
const headline = (p, name) => p.getByRole('heading', { name }).waitFor();
const card = messagesOf;

async function look(p, name) {
  await shot(p, name);
  assert.deepEqual(await violations(p), []);
}

async function write(where, words) {
  await where.getByRole('textbox', { name: /^(给办事的人留言|对反映人)/ }).fill(words);
  await button(where, '发送').click();
}

/** Reports a quarrel for the village, and returns the incident's id. */
async function quarrel(p) {
  await choose(p, 'dispute');
  await button(p, /^没有/).click();
  await button(p, /^村里的网格员/).click();
  const [answer] = await Promise.all([p.waitForResponse((r) => r.url().endsWith('/v1/alerts')), button(p, '确认上报').click()]);
  return (await answer.json()).incident;
}

before(async () => {
  county = await OwnCounty.start(['hancun-post', 'xinzhuang']);
  browser = await open(county.home);
  [zhou, li] = [await page(), await county.as('disp-li')];
  await county.enter(zhou, 'xinzhuang', '/patrol', 'grid-zhou');
});

after(async () => {
  await browser?.close();
  if (county) assert.equal(await county.stop(), 0, 'the county stops cleanly');
  assert.deepEqual([strangers, failures], [[], []]);
});

test('two reporters of a quarrel and the grid worker talk, until the verdict', { timeout: 300_000 }, async () => {
  const ren = await resident();
  const id = await quarrel(ren);
  await headline(ren, '因为什么');
  await skipAll(ren);
  await listedOnce(ren, '楼上又漏水了', () => write(ren, '楼上又漏水了'));
  assert.equal(await button(ren, /补充/).count(), 0, 'the conversation is the one way to write');

  await button(zhou, /吵架、闹纠纷/).click();
  await button(zhou, '我来办').click();
  await headline(ren, '周敏接了');
  await card(zhou).getByText('楼上又漏水了').waitFor();
  await card(zhou).getByText('反映人没有给您留电话').waitFor();
  await zhou.getByPlaceholder('反映人看不到').waitFor();

  await button(ren, '回首页').click();
  await touches(zhou, 'Write to the reporter', async () => {
    await button(zhou, '给反映人留言').click();
    await zhou.keyboard.press('End');
    await zhou.keyboard.insertText('我来看看');
    await button(zhou, '发送').click();
  });
  await button(ren, /1 条新消息/).click();
  await ren.getByText('我来看看').waitFor();

  let time;
  await touches(zhou, 'Announce a visit', async () => {
    await button(zhou, '约时间').click();
    const first = zhou.getByRole('group', { name: '约什么时候' }).getByRole('button').first();
    time = await first.textContent();
    await first.click();
  });
  await ren.getByRole('heading', { name: /^约定时间：/ }).waitFor();
  await look(ren, 'asks-address');
  await button(zhou, '返回').click();
  if (time.startsWith('今')) await zhou.getByRole('region', { name: '今天要办' }).getByRole('button', { name: /吵架、闹纠纷/ }).waitFor();
  await touches(ren, 'Give the address', async () => {
    await ren.getByLabel(/^到哪里找您/).fill('东街12号');
    await button(ren, '发送地址').click();
  });

  // Enter gives no consent.
  await more(ren, '留电话');
  await ren.getByLabel(/^电话号码/).fill('13700001234');
  await ren.keyboard.press('Enter');
  await look(ren, 'consent');
  await button(ren, '可以打给我').click();
  await button(zhou, /2 条新消息/).click();
  await card(zhou).getByText('东街12号').waitFor();
  const link = zhou.locator('a[href="tel:13700001234"]');
  await link.scrollIntoViewIfNeeded();
  await button(zhou, '改时间').click();
  await look(zhou, 'worker');
  await ren.reload();
  await button(ren, '不要打了').waitFor();
  await look(ren, 'receipt');
  assert.doesNotMatch(await ren.locator('body').innerText(), /东街/);
  await button(ren, '不要打了').click();
  await link.waitFor({ state: 'detached' });
  await button(zhou, '取消约定').click();
  await ren.getByRole('heading', { name: '周敏接了', exact: true }).waitFor();

  // A second report, at the kiosk, is merged. Each reporter keeps a conversation of his own.
  const kiosk = await page({ viewport: { width: 1280, height: 800 } });
  await kiosk.goto(county.kiosk('xinzhuang'));
  const second = await quarrel(kiosk);
  await until(async () => (await li.get(`/v1/incidents/${second}`)).id);
  await li.post(`/v1/incidents/${second}/events`, { kind: 'merged', into: id });
  await headline(kiosk, '周敏接了');
  await button(zhou, /^给反映人 #\d+留言/).click();
  for (const side of [kiosk, ren, zhou]) assert.equal(await side.getByText(/知道编号的人都能/).count(), 0);
  await write(card(zhou), '您是楼上的吧');
  await kiosk.getByText('您是楼上的吧').waitFor();
  await write(kiosk, '是我');
  await message(zhou, /反映人 #\d+.*是我/s).waitFor();
  await look(kiosk, 'kiosk');
  assert.doesNotMatch(await ren.locator('body').innerText(), /楼上的吧/);
  const number = (await kiosk.locator('.number strong').textContent()).replace(/\D/g, '');
  const pin = await kiosk.locator('.pin strong').textContent();
  await kiosk.getByRole('textbox').fill('没写完');
  await button(kiosk, '回首页').click();

  // The next visitor's token does not know the report, and its number shows him only the progress.
  const status = () =>
    kiosk.evaluate(async (id) => {
      const { token } = JSON.parse(sessionStorage.getItem('hive.session.kiosk')).answer;
      return (await fetch(`/v1/incidents/${id}`, { headers: { Authorization: `Bearer ${token}` } })).status;
    }, second);
  assert.ok(await until(async () => (await status()) === 404));
  await button(kiosk, /查进度/).click();
  await kiosk.keyboard.type(number + (pin === '0000' ? '1111' : '0000'));
  await kiosk.getByText('周敏接了').waitFor();
  await kiosk.getByRole('alert').getByText(/查询码不对.*5 次.*6 小时/).waitFor();
  await kiosk.getByText(/忘了？.*回访电话/).waitFor();
  await look(kiosk, 'kiosk-pin');
  await kiosk.keyboard.type(pin);
  await kiosk.getByText('您是楼上的吧').waitFor();
  assert.equal(await kiosk.getByRole('textbox').inputValue(), '');

  // What either side has typed when it closes is not lost without a word.
  await ren.getByRole('textbox').fill('还有一件事');
  await (await address(zhou, '对反映人')).getByRole('textbox').fill('明天再说');
  await button(zhou, /^说和了/).click();
  await headline(ren, '办完了：调解成功');
  await ren.getByRole('alert').getByText('还有一件事').waitFor();
  await zhou.getByRole('alert').getByText('明天再说').waitFor();
  await ren.getByText('约了时间').waitFor();
  await ren.getByLabel(/^还想说一句/).fill('办得快');
  await look(ren, 'verdict');
  await touches(ren, 'Give a verdict', () => button(ren, '满意').click());
  await until(async () => (await li.get(`/v1/incidents/${id}`)).timeline.some((l) => l.kind === 'rated' && l.body.words === '办得快'));

  // A slip of the finger: the words return, and the verdict can be lowered but not raised.
  await button(ren, '按错了').click();
  await until(async () => (await ren.getByLabel(/^还想说一句/).inputValue()) === '办得快');
  await button(ren, '基本满意').click();
  await ren.getByText('已评价：基本满意').waitFor();
  await ren.reload();
  await ren.getByText('已评价：基本满意').waitFor();
  await look(ren, 'verdict-given');
  await button(ren, '按错了').click();
  await button(ren, '不满意').waitFor();
  assert.deepEqual(await ren.getByRole('button', { name: /满意$/ }).allInnerTexts(), ['基本满意', '不满意']);
  await look(ren, 'verdict-again');
});

test('somebody of the errands group, who hears no alarm, runs an errand', { timeout: 300_000 }, async () => {
  const [qiao, gao] = [await page(), await resident()];
  await county.enter(qiao, 'xinzhuang', '/patrol', 'errands-qiao');
  await qiao.getByText('现在没有要办的事').waitFor();
  assert.equal(await qiao.getByText(/值守|静音|定位/).count(), 0);

  await touches(gao, 'Ask for an errand', async () => {
    await choose(gao, 'errand');
    await button(gao, '买药取药').click();
    await look(gao, 'errand');
    await button(gao, '请人帮忙').click();
  });
  await gao.getByLabel(/^到哪里找您/).fill('西街3号');
  await button(gao, '发送地址').click();

  const offered = button(qiao.getByRole('region', { name: '还没人接' }), /跑腿代办/);
  await offered.waitFor();
  await look(qiao, 'errands');
  await touches(qiao, 'Take and finish an errand', async () => {
    await offered.click();
    await button(qiao, '我来办').click();
    await card(qiao).getByText('西街3号').waitFor();
    await headline(gao, '民事服务组接了');
    await look(qiao, 'errand-taken');
    await button(qiao, '结束').click();
    await button(qiao, /^已办好/).click();
  });
  await headline(gao, '办完了：已办好');
  await gao.setViewportSize({ width: 260, height: 563 });
  await shot(gao, 'verdict-narrow');
  assert.equal((await button(gao, /^不满意/).boundingBox()).y, (await button(gao, /^满意/).boundingBox()).y);
  await button(gao, '不满意').click();
  await gao.getByText(/先核查，再把这件事重办/).waitFor();
});
