// A busy hour in a real county: sixty open incidents, three alarms at once during a telephone call, and reloads.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { violations } from './axe.js';
import { inSmallCounty, narrow, onDuty, wide, xinzhuang } from './seats.js';
import { shot } from './shots.js';
import { until } from './until.js';

const long = { timeout: 400_000 };

/** The grid workers, by the villages that they look after. Nobody looks after 仙人桥. */
const workers = { 'grid-zhou': ['xinzhuang', 'nanshi', 'chaizhuangzi', 'hancun'], 'grid-wu': ['zhangyong', 'dongying', 'nancaojiawu', 'beicaojiawu'] };
const villages = Object.values(workers).flat();

/** The categories that screens call by what the villager pressed. */
const pressed = { fire: '着火了', emergency: '有人病了伤了', security: '偷抢、闹事', missing: '走丢了', traffic: '出车祸了', fraud: '遇到骗子' };

const peaceful = (about) => ({ about, blows: 'no', first: 'village' });
/** What villages settle by themselves: six in each, every one another matter. */
const small = [
  ['dispute', '两家为房檐滴水争吵', peaceful('neighbours')],
  ['public_facility', '路灯三天不亮'],
  ['fire_hazard', '柴草堆在变压器下面'],
  ['public_facility', '自来水管漏水，路面结冰'],
  ['security_hazard', '机井没有井盖'],
  ['dispute', '地界的树被邻居砍了', peaceful('land')],
  ['public_facility', '垃圾桶满了没人清'],
  ['fire_hazard', '电动车在楼道里充电'],
  ['dispute', '借的化肥钱两年没还', peaceful('debt')],
  ['security_hazard', '空房子的门被风刮开了'],
  ['public_facility', '大喇叭不响了'],
];
const spots = ['村东头', '小卖部门口', '大队部后面', '南街', '卫生室旁边', '村北路口', '西胡同'];

/** The desk's own work: category, village, words. */
const work = [
  ['fraud', 'dongying', '有人冒充客服让老人转账'],
  ['other', 'hancun', '问低保怎么续办'],
  ['other', 'nanshi', '老人行动不便，想上门办身份证'],
  ['other', 'beicaojiawu', '捡到一个钱包'],
  ['public_facility', 'xianrenqiao', '桥栏杆断了一截'],
];

const queue = (page) => page.getByRole('region', { name: '警情队列' });
const detail = (page) => page.getByRole('region', { name: '警情详情' });
const ringing = (page) => page.getByRole('region', { name: '还没签收的警情' });
const rows = (page) => queue(page).getByRole('listitem');
const row = (page, text) => rows(page).filter({ hasText: text });
const fold = (page) => queue(page).getByRole('button', { name: /^村里自己在办/ });
const form = (page) => page.getByRole('dialog', { name: '接警' });

/** Whether all of an element is on the screen, with nothing over it and none of its text cut off. */
const inView = (what) =>
  what.evaluate((e) => {
    const box = e.getBoundingClientRect();
    const middle = box.top + box.height / 2;
    const points = [[box.left + 4, middle], [box.right - 4, middle], [box.left + box.width / 2, box.top + 2], [box.left + box.width / 2, box.bottom - 2]];
    return points.every(([x, y]) => e.contains(document.elementFromPoint(x, y))) && [e, ...e.querySelectorAll('strong')].every((t) => t.scrollWidth <= t.clientWidth + 1);
  });

inSmallCounty((seats) => {
  let desk;
  let zhao;
  let resident;
  /** The names of the categories by id, and the ids of everything that has a name. */
  let names;
  let ids;

  const raise = async (by, category, place, more) => (await by.post('/v1/alerts', { category, place, ...more })).incident;
  const alarmNames = () => ['fire', 'missing', 'emergency'].map((id) => names[id]);

  async function showsNoIDs(page) {
    const text = await page.evaluate(() => document.body.textContent);
    assert.deepEqual(text.match(new RegExp(`\\b(${ids.join('|')}|p-[a-z0-9]{20})\\b`, 'g')), null);
  }

  async function fillCounty() {
    const admin = await seats.county.as();
    zhao = await seats.county.as('disp-zhao');
    resident = await seats.county.as('villager-ren');
    const [{ categories }, { grids }] = await Promise.all([zhao.get('/v1/rules'), zhao.get('/v1/grids')]);
    names = { ...Object.fromEntries(categories.map((c) => [c.id, c.name.zh])), ...pressed };
    ids = [...Object.keys(names), ...grids.map((g) => g.id), 'hancun-post'];

    const workerOf = {};
    for (const [person, own] of Object.entries(workers)) {
      const worker = await seats.county.as(person);
      await admin.post(`/v1/people/${worker.id}`, { home: 'xinzhuang', grants: own.map((area) => ({ role: 'grid_worker', area })) });
      for (const village of own) workerOf[village] = await seats.county.as(person);
    }
    await Promise.all(
      villages.map(async (grid, v) => {
        for (let k = 0; k < 6; k++) {
          const [category, note, answers] = small[(v * 3 + k) % small.length];
          const id = await raise(resident, category, { grid, words: spots[(v + k) % spots.length] }, { note, answers });
          if (k % 3 !== 0) continue;
          await until(async () => (await workerOf[grid].get(`/v1/incidents/${id}`)).id === id); // a quarrel is hers once its answers are shown
          await workerOf[grid].post(`/v1/incidents/${id}/events`, { kind: 'accepted' });
        }
      }),
    );
    for (const [category, grid, note] of work) await raise(resident, category, { grid }, { note });

    const back = await raise(resident, 'dispute', { grid: 'nanshi' }, { note: '宅基地量了三回还是不认', answers: peaceful('land') });
    await zhao.post(`/v1/incidents/${back}/events`, { kind: 'level_changed', level: 'township', reason: 'beyond' });
    const place = { grid: 'chaizhuangzi', words: '磨坊门口' };
    const quarrel = await raise(resident, 'dispute', place, { note: '两家为停车吵起来了', answers: peaceful('neighbours') });
    const second = await raise(zhao, 'dispute', place, { source: 'phone', note: '把孩子吓哭了', answers: { blows: 'child', first: 'village' } });
    await zhao.post(`/v1/incidents/${second}/events`, { kind: 'merged', into: quarrel });

    const accident = await raise(resident, 'traffic', { grid: 'dongying', words: '村南公路' }, { note: '三轮车和轿车剐蹭' });
    await (await seats.county.as('officer-sun')).post(`/v1/incidents/${accident}/events`, { kind: 'accepted' });
    await zhao.post(`/v1/incidents/${accident}/events`, { kind: 'registered' });
    await raise(resident, 'security', { grid: 'nancaojiawu', words: '超市' }, { note: '有人醉酒砸门' });
    await raise(zhao, 'security', { grid: 'nancaojiawu', words: '超市' }, { source: 'phone', note: '醉酒的人在超市闹事' });
    for (const grid of ['hancun', 'xianrenqiao']) await raise(resident, 'panic', { grid });
  }

  test('of sixty open incidents the desk lists its own twelve, and folds what the villages are settling', long, async () => {
    await fillCounty();
    desk = await seats.desk();
    await queue(desk).getByRole('button', { name: '未结束 60' }).waitFor();
    await queue(desk).getByRole('button', { name: '村里自己在办 48 件', expanded: false }).waitFor();
    await shot(desk, 'busy-queue');
    assert.ok(await inView(fold(desk)));

    const listed = await rows(desk).allTextContents();
    const order = ['panic', 'panic', 'security', 'security', 'traffic', 'fraud'].map((id) => names[id]);
    assert.deepEqual(order.map((name, k) => (listed[k].includes(name) ? name : listed[k])), order);
    assert.equal(listed.length, 12);
    await row(desk, '桥栏杆').getByText('村里没有人可接').waitFor();
    await row(desk, '宅基地').getByText('村里转来').waitFor();

    // Two callers told of one drunk at the supermarket; all the others are different matters.
    await row(desk, '醉酒砸门').getByText('可能同一件').waitFor();
    await fold(desk).click();
    await until(async () => (await rows(desk).count()) === 60);
    await shot(desk, 'busy-unfolded');
    const all = await rows(desk).allTextContents();
    assert.deepEqual(all.filter((t) => t.includes(names.dispute) && /在路上|答应去/.test(t)), []);
    assert.equal(all.filter((t) => /(周敏|吴桂兰)在办/.test(t)).length, 16);
    assert.deepEqual(all.filter((t) => t.includes('可能同一件') && !t.includes('醉酒')), []);
    const numbers = await rows(desk).getByText(/^#[\d ]+$/).allTextContents();
    assert.equal(new Set(numbers).size, 60, 'no two rows have one number');
    await fold(desk).click();
    await showsNoIDs(desk);
  });

  test('keys and search reach what is folded, and no row moves under the pointer', long, async () => {
    await rows(desk).last().getByRole('button').click();
    await desk.keyboard.press('j');
    await detail(desk).getByText(/^村里先办/).waitFor();
    assert.equal(await rows(desk).count(), 13, 'the selected row shows below the fold');
    await desk.keyboard.press('/');
    await queue(desk).getByRole('searchbox').waitFor();
    await desk.keyboard.type('大喇叭');
    await row(desk, '大喇叭').first().waitFor();
    await desk.keyboard.press('Escape');

    const tops = () => rows(desk).evaluateAll((all) => all.slice(0, 12).map((e) => `${e.id} ${e.getBoundingClientRect().top}`));
    await row(desk, '钱包').hover();
    const before = await tops();
    const fraud = (await row(desk, '冒充客服').getAttribute('id')).replace('row-', '');
    await raise(resident, 'fraud', { grid: 'zhangyong' }, { note: '刷单被骗了三千' });
    await zhao.post(`/v1/incidents/${fraud}/events`, { kind: 'cancelled', reason: '已由反诈中心签收' });
    await queue(desk).getByRole('button', { name: /^1 件新警情/ }).waitFor();
    await row(desk, '冒充客服').getByText('已结束：不用处理').waitFor();
    assert.deepEqual(await tops(), before);
    await desk.mouse.move(640, 360);
    await row(desk, '刷单').waitFor();
  });

  test('a child in a merged report shows, and no villager is proposed for it', long, async () => {
    const cadre = await seats.phone('cadre-tian');
    await row(desk, '为停车').getByText('牵涉孩子').click();
    await detail(desk).getByText('牵涉孩子', { exact: true }).first().waitFor();
    const card = detail(desk).getByRole('region', { name: '派警' });
    await card.getByText('没有空闲又叫得到的人').waitFor();
    await desk.keyboard.press('d');
    const whom = desk.getByRole('dialog', { name: /^派谁去/ });
    await whom.getByRole('checkbox', { name: /田守业/ }).waitFor();
    await until(async () => !(await whom.getByRole('checkbox', { name: /田守业.*设备未连接/ }).count()));
    await whom.getByRole('checkbox', { name: /孙磊/ }).waitFor();
    await whom.getByRole('button', { name: '请先选人' }).waitFor();
    await desk.keyboard.press('Escape');
    assert.doesNotMatch(await card.textContent(), /田守业/);
    await shot(desk, 'busy-child');
    await rows(desk).last().scrollIntoViewIfNeeded();
    await cadre.context().close();
  });

  test('three alarms during a call are named at the desk and ring on a phone, also after reloads', long, async () => {
    const phone = await seats.phone('vol-lin', { at: xinzhuang });
    await desk.mouse.move(640, 360);
    await desk.keyboard.press('n');
    await form(desk).getByLabel(/^类别/).selectOption({ label: names.missing });
    await form(desk).getByRole('combobox', { name: /^地点/ }).fill('韩村集市');
    await form(desk).getByLabel(/^回电号码/).fill('138 0000 0042');
    const words = form(desk).getByLabel(/^情况/);
    await words.fill('孩子在集上');

    const near = (east, north, spot) => ({ lon: xinzhuang.lon + east, lat: xinzhuang.lat + north, grid: 'xinzhuang', words: spot });
    await Promise.all([
      raise(resident, 'fire', near(-0.004, 0, '村西头'), { note: '麦秸垛起火', answers: { burning: '麦秸垛，挨着房' } }),
      raise(resident, 'emergency', near(0.003, -0.001, '小学门口'), { note: '老人摔倒了，叫不醒' }),
    ]);
    await raise(resident, 'missing', near(0, -0.004, '南桥'), { answers: { person: '82 岁奶奶，灰布衫' } });
    const newest = ringing(desk).getByRole('button').first().filter({ hasText: names.missing });
    await newest.waitFor();
    await desk.keyboard.type('走散了');
    assert.equal(await words.inputValue(), '孩子在集上走散了', 'the alarms take neither the words nor the focus');
    await desk.getByRole('button', { name: /^图外还有/ }).waitFor({ state: 'detached' });
    await shot(desk, 'busy-call');
    for (const name of alarmNames()) assert.ok(await inView(ringing(desk).getByRole('button', { name })), `${name} is named in full`);
    assert.ok(await inView(form(desk).getByRole('button', { name: '提交' })));
    assert.ok(await inView(row(desk, '82 岁奶奶').getByText('无人应答')), 'the queue shows the newest alarm');
    assert.deepEqual(await violations(desk), []);

    const alarm = phone.getByRole('alertdialog');
    await alarm.getByRole('button', { name: /^还有 2 件/ }).waitFor();
    await shot(phone, 'busy-phone');
    await phone.reload();
    await alarm.getByRole('button', { name: /^还有 2 件/ }).click();
    await phone.getByRole('dialog').getByText(names.missing).first().waitFor();
    const told = await phone.evaluate(() => document.body.innerText);
    assert.deepEqual(alarmNames().filter((name) => !told.includes(name)), []);
    await shot(phone, 'busy-phone-alarms');
    await showsNoIDs(phone);
    await phone.context().close();

    // The queue is in use during the call, and the form waits.
    await row(desk, '麦秸垛').getByRole('button').click();
    await detail(desk).getByRole('heading', { name: names.fire }).waitFor();
    await shot(desk, 'busy-fire');
    await desk.mouse.move(640, 360);
    await desk.reload();
    await onDuty(desk);
    await queue(desk).getByRole('button', { name: '未结束 63' }).waitFor();
    await newest.waitFor();
    await showsNoIDs(desk);
    await desk.getByRole('button', { name: /^来电还没记完/ }).click();
    assert.equal(await words.inputValue(), '孩子在集上走散了');
    assert.equal(await form(desk).getByLabel(/^回电号码/).inputValue(), '138 0000 0042');
    await form(desk).getByRole('button', { name: '提交' }).click();
    await detail(desk).getByText('孩子在集上走散了').first().waitFor();
  });

  test('the desk works on a narrow screen', long, async () => {
    await desk.setViewportSize(narrow.viewport);
    await desk.evaluate(() => window.scrollTo(0, 0));
    const newest = ringing(desk).getByRole('button').first();
    await until(() => inView(newest));
    await shot(desk, 'busy-queue');
    assert.equal(await desk.evaluate(() => document.documentElement.scrollWidth), narrow.viewport.width);
    await row(desk, '麦秸垛').getByRole('button').click();
    await until(() => inView(detail(desk).getByRole('heading', { name: names.fire })));
    assert.ok(await inView(newest), 'the alarms stay at the top');
    await shot(desk, 'busy-fire');
    await desk.getByRole('button', { name: /^接警/ }).click();
    await until(() => inView(form(desk).getByRole('button', { name: '提交' })));
    await shot(desk, 'busy-call');
    await desk.keyboard.press('Escape');
    await desk.setViewportSize(wide.viewport);
  });

  test('a desk that never saw the merged report counts it and can undo the merge', long, async () => {
    const late = await seats.desk();
    await row(late, '为停车').filter({ hasText: '并入 1 件' }).click();
    await late.getByRole('button', { name: '撤销合并' }).click();
    await late.getByRole('dialog').getByRole('textbox').fill('不是同一家');
    const answer = late.waitForResponse((r) => r.request().method() === 'POST' && r.url().endsWith('/events'));
    await late.getByRole('dialog').getByRole('button', { name: '确定' }).click();
    assert.ok((await answer).ok());
    await row(late, '把孩子吓哭了').waitFor();
    await until(async () => !(await late.evaluate(() => JSON.stringify({ ...sessionStorage }))).includes('不是同一家'));
    await late.context().close();
  });

  test('a change of shift takes three clicks, with every alarm in view', long, async () => {
    const next = await seats.desk('disp-zhao');
    const clicks = await next.evaluateHandle(() => {
      const counted = { n: 0 };
      document.addEventListener('pointerdown', () => counted.n++, true);
      return counted;
    });
    await next.getByRole('button', { name: /值班/ }).click();
    const sheet = next.getByRole('dialog', { name: '交接班' });
    await sheet.getByText(/^未结警情 6\d 件/).waitFor();
    await sheet.getByRole('button', { name: '我来接班' }).click();
    const take = sheet.getByRole('button', { name: /都清楚了，接班/ });
    await take.waitFor();
    await shot(next, 'busy-handover');
    const alarms = (await zhao.get('/v1/desks/hancun-post/handover')).matters.filter((m) => m.incident.alarm.open).map((m) => names[m.incident.category]);
    const first = (await sheet.getByRole('listitem').all()).slice(0, alarms.length);
    assert.deepEqual((await Promise.all(first.map((one) => one.getByRole('button').locator('strong').innerText()))).sort(), alarms.sort());
    for (const one of [...first, take]) assert.ok(await inView(one), await one.innerText());
    await take.click();
    await sheet.getByText('交接完成').waitFor();
    assert.equal(await clicks.evaluate((counted) => counted.n), 3);
    await next.context().close();
  });
});
