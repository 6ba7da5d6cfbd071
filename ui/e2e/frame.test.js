// In a county's worst minute every screen is still a frame: what the next minute needs is in view, and no text is too small.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { violations } from './axe.js';
import { countControls } from './controls.js';
import { fromHeader, queue, select } from './desk.js';
import { matter } from './firstpage.js';
import { assertFrame } from './inview.js';
import { messagesOf } from './messages.js';
import { moreMenu, tab } from './phone.js';
import { inSmallCounty, narrow, onDuty, wide, xinzhuang } from './seats.js';
import { shot } from './shots.js';
import { description, order, places, WorstMinute } from './worst.js';

/** A phone of 360x640 with its text at 130 %. */
const largeText = { width: 277, height: 492 };
const button = (page, name) => page.getByRole('main').getByRole('button', { name });

/** Checks a phone's screen at both sizes. roomy is needed only at the usual one, and tight only in large text. */
async function assertPhone(page, name, needed, { roomy = [], tight = [] }) {
  for (const [viewport, more] of [[narrow.viewport, roomy], [largeText, tight]]) {
    await page.setViewportSize(viewport);
    await assertFrame(page, 'phone', [...more, ...needed, button(page, '更多'), button(page, /^需要支援/)]);
    await shot(page, name);
    assert.deepEqual(await violations(page), [], name);
  }
}

inSmallCounty((seats) => {
  let worst;

  test('the desk shows eight rows, the head of a search, its next step and its tabs', { timeout: 300_000 }, async () => {
    worst = new WorstMinute(seats.county);
    await worst.search();
    await worst.fillQueue();
    const desk = await seats.desk();
    await worst.showPeople(await seats.page({}));
    await select(desk, /被人带走了/);
    await desk.mouse.move(640, 360);
    await worst.untaken();
    await worst.order();
    await worst.callForSupport();

    const rows = queue(desk).getByRole('listitem');
    const detail = desk.getByRole('region', { name: '警情详情' });
    const needed = [
      ...Array.from({ length: 8 }, (_, k) => rows.nth(k)),
      rows.first().getByText('还没有民警去'),
      rows.nth(1).getByText(/林晓.*请求支援/),
      rows.filter({ hasText: '老人正要转账' }).getByText('还没签收'),
      queue(desk).getByRole('button', { name: '未结束 43' }),
      queue(desk).getByRole('button', { name: /^还有 \d+ 件，都有人在办/ }),
      queue(desk).getByRole('button', { name: '村里自己在办 22 件' }),
      desk.getByRole('button', { name: '空闲警力 1 人' }),
      detail.getByRole('heading', { name: /被人带走了/ }),
      detail.getByText(description).first(),
      detail.getByRole('button', { name: /^派.*陈亮/ }),
      detail.getByRole('button', { name: /^结束/ }),
      detail.getByRole('tablist'),
    ];
    for (const viewport of [wide.viewport, { width: 1920, height: 1080 }]) {
      await desk.setViewportSize(viewport);
      await rows.nth(viewport.height > 1000 ? 12 : 7).waitFor();
      await needed[9].waitFor();
      await shot(desk, 'desk');
      await assertFrame(desk, 'desk', needed);
    }
    await desk.setViewportSize(wide.viewport);
    assert.deepEqual(await violations(desk), []);

    // A reload keeps the selection, although another alarm is waiting.
    await desk.reload();
    await onDuty(desk);
    await assertFrame(desk, 'desk', needed);

    await fromHeader(desk, 'English');
    await desk.getByText('Open 43').waitFor();
    await shot(desk, 'desk-english');
    await assertFrame(desk, 'desk', [desk.getByRole('banner').getByRole('button', { name: 'More' }), desk.getByRole('tablist')]);
    await desk.context().close();
  });
});

// The phones have a county of their own, in which no other alarm rings over their screens.
inSmallCounty((seats) => {
  let worst;
  before(async () => {
    worst = new WorstMinute(seats.county);
    await worst.search();
    await worst.order();
  });

  async function phoneOf(person) {
    const page = await seats.phone(person, { at: places[person] });
    await page.getByRole('button', { name: '使用设备定位' }).click();
    return page;
  }

  test('a searcher has the whole order, whom to look for, her sector and her next step in view', async () => {
    await worst.act('vol-xu', { kind: 'checked_in', minutes: 8 });
    const xu = await phoneOf('vol-xu');
    await matter(xu, /被人带走了/).click();
    const map = xu.getByRole('region', { name: /地图/ });
    const needed = [xu.getByText(order), button(xu, '收到'), xu.getByText(description), xu.getByText(/^最后看到.*电动三轮.*往南/), xu.getByText('您在找 2 号片'), button(xu, '找完了，没有'), button(xu, '看到了')];
    await assertPhone(xu, 'searcher', needed, { roomy: [map, button(xu, /分钟内报平安/)], tight: [button(xu, '看地图')] });

    const support = await button(xu, /^需要支援/).boundingBox();
    await button(xu, '看地图').click();
    await assertFrame(xu, 'phone', [map, xu.getByText(order)]);
    await shot(xu, 'searcher-map');
    assert.deepEqual(await button(xu, /^需要支援/).boundingBox(), support);
    await xu.context().close();
  });

  test('the leader has a call for support, three tabs and 找到了 in view', async () => {
    const wang = await phoneOf('officer-wang');
    await matter(wang, /被人带走了/).click();
    await worst.callForSupport();
    await wang.getByRole('alertdialog').getByRole('button', { name: '收到' }).click();
    const needed = [wang.getByText(/林晓 ?请求支援/), button(wang, '我去支援'), wang.getByText(description), wang.getByText(/^最后看到.*往南/), wang.getByRole('tablist'), ...['对大家喊话', '找到了', '看到了'].map((name) => button(wang, name))];
    await assertPhone(wang, 'leader', needed, { roomy: [wang.getByText('2 片没人找'), button(wang, '调整分片')], tight: [button(wang, '看地图')] });
    await tab(wang, '消息');
    await assertFrame(wang, 'phone', [button(wang, '我去支援'), messagesOf(wang).getByRole('textbox')]);
    await shot(wang, 'leader-messages');
    await wang.context().close();

    // The caller's search stays open across a reload, and her call leaves the description in view.
    const lin = await phoneOf('vol-lin');
    await matter(lin, /被人带走了/).click();
    await button(lin, '收到').click();
    await lin.reload();
    await lin.getByRole('heading', { level: 1, name: /被人带走了/ }).click();
    await lin.setViewportSize(largeText);
    await assertFrame(lin, 'phone', [button(lin, '没事了'), lin.getByText('还没有人应答'), lin.getByText(description), lin.getByText(/^最后看到/), lin.getByText('您在找 5 号片')]);
    await shot(lin, 'caller');
    await lin.context().close();
  });

  test('the desk and the leader each give out a sector, which is free until its person takes it', async () => {
    const he = await phoneOf('inf-he');
    await matter(he, /被人带走了/).click();
    await button(he, '收到').click();
    await he.getByText('请您找 4 号片').waitFor();
    const desk = await seats.desk();
    await select(desk, /被人带走了/);
    await desk.getByRole('tab', { name: /^分片/ }).click();
    await desk.getByRole('button', { name: '交给 何春生' }).click();
    await desk.getByRole('button', { name: '4 号片 等何春生答应' }).waitFor();
    await he.getByText('点名请您').waitFor();
    await shot(desk, 'given');

    const wang = await seats.phone('officer-wang');
    await wang.getByRole('alertdialog').getByRole('button', { name: '收到' }).click();
    await tab(wang, '人');
    await wang.setViewportSize(largeText);
    await button(wang, '给 6 号片').scrollIntoViewIfNeeded();
    await shot(wang, 'give');
    await button(wang, '给 6 号片').click();
    await wang.getByText('给了 6 号片，还没答应').waitFor();

    // A sector that is given replaces the nearer one on his screen.
    await desk.getByRole('button', { name: /^6 号片 等/ }).click();
    await desk.getByRole('button', { name: '交给谁' }).click();
    await shot(desk, 'whom');
    await desk.getByRole('dialog').getByRole('button', { name: '交给 何春生' }).click();
    await assertPhone(he, 'given', [he.getByText('请您找 6 号片'), button(he, '我找这一片')], {});
    await he.setViewportSize({ width: 260, height: 563 });
    await assertFrame(he, 'phone', [he.getByText(description), he.getByText(/^只观察、只报告/), button(he, '我找这一片')]);
    await button(he, '我找这一片').click();
    await desk.getByRole('button', { name: '6 号片 何春生在找' }).waitFor();

    // Police share their view of the incident with the desk.
    await worst.act('aux-chen', { kind: 'accepted' });
    const chen = await seats.phone('aux-chen', { viewport: largeText });
    await chen.getByRole('alertdialog').getByRole('button', { name: '收到' }).click();
    await desk.getByRole('button', { name: /^4 号片/ }).click();
    await desk.getByRole('button', { name: '交给谁' }).click();
    await desk.getByRole('dialog').getByRole('button', { name: '交给 陈亮' }).click();
    await assertFrame(chen, 'phone', [chen.getByText('请您找 4 号片'), chen.getByText('点名请您'), button(chen, '我找这一片'), button(chen, '找到了')]);
    await shot(chen, 'given-police');
    for (const page of [he, wang, chen, desk]) await page.context().close();
  });

  test('a quarrel has its card, a box for notes and one next step in view', async () => {
    const note = '邻居盖房，雨水灌进院里';
    const { incident } = await (await worst.as('disp-li')).post('/v1/alerts', { category: 'dispute', note, place: { ...xinzhuang, words: '北街 12 号' }, answers: { blows: 'no', first: 'village' } });
    const zhou = await phoneOf('grid-zhou');
    await zhou.getByRole('button', { name: '收到' }).click();
    await matter(zhou, new RegExp(note)).click();
    await button(zhou, '我来办').click();
    await button(zhou, /^说和了/).waitFor();
    for (let k = 1; k <= 8; k++) await worst.act('grid-zhou', { kind: 'note', words: `第 ${k} 次上门：管子钱 400 元谁出，还没谈拢。` }, incident);
    await zhou.getByText('第 8 次上门').waitFor();
    const needed = [zhou.getByText(note), zhou.getByText(/北街 12 号/), messagesOf(zhou).getByRole('textbox'), button(zhou, /^说和了/), button(zhou, '办不了')];
    await assertPhone(zhou, 'quarrel', needed, { roomy: [zhou.getByText('您在办'), zhou.getByText(/到期，还剩/)] });
    await button(zhou, '办不了').click();
    await assertFrame(zhou, 'phone', [zhou.getByRole('button', { name: /^转交部门/ }), zhou.getByRole('button', { name: /^交给乡镇/ })]);
    await shot(zhou, 'cannot');
    await zhou.context().close();
  });

  test('a mediator whom the desk sends to a quarrel has 说和了 too, and then the desk lacks nobody', async () => {
    const note = '两家为地界争一垄地';
    const ren = await seats.page({ viewport: largeText });
    await ren.goto(seats.county.at('hancun-post', '/report#for=xinzhuang'));
    for (const name of [/^村里的事/, /^吵架/, /^没有$/, /^不经村里/]) await button(ren, name).click();
    await ren.getByLabel(/^情况/).fill(note);
    await shot(ren, 'quarrel-form');
    await assertFrame(ren, 'phone', [ren.getByLabel(/^情况/), ren.getByRole('textbox').nth(1), button(ren, '确认上报')]);
    const raised = ren.waitForResponse('**/v1/alerts');
    await button(ren, '确认上报').click();
    const { incident } = await (await raised).json();
    await worst.act('disp-li', { kind: 'assigned', person: (await worst.as('med-song')).id }, incident);
    for (const kind of ['accepted', 'on_scene']) await worst.act('med-song', { kind }, incident);
    const phone = await seats.phone('med-song');
    await matter(phone, new RegExp(note)).click();
    await assertPhone(phone, 'sent', [phone.getByText(note), messagesOf(phone).getByRole('combobox'), messagesOf(phone).getByRole('textbox'), button(phone, /^说和了/)], {});
    await button(phone, /^说和了/).click();
    const desk = await seats.desk();
    await select(desk, /不经村里/);
    const detail = desk.getByRole('region', { name: '警情详情' });
    await queue(desk).getByText('已报办完，等您结束').waitFor();
    await detail.getByRole('tab', { name: /^人/ }).click();
    await button(phone, '办完了').click();
    await detail.getByText('已离开').first().waitFor();
    await shot(desk, 'agreed');
    assert.equal(await detail.getByText('还缺').count(), 0);
    for (const page of [ren, phone, desk]) await page.context().close();
  });
});

inSmallCounty((seats) => {
  test('the answers on the receipt of a road accident lead a helper to its landmark, and tell the desk that somebody is hurt', async () => {
    const lin = await seats.phone('vol-lin', { at: xinzhuang });
    await lin.getByRole('button', { name: '使用设备定位' }).click();
    const kiosk = await seats.kiosk();
    for (const name of [/^别的急事/, /^出车祸了/, '确认上报', '辛屯村西头', /^有$/]) await button(kiosk, name).click();
    const where = /辛屯村西头 · 离您 3\d0 米 西/;
    await lin.getByRole('alertdialog').getByText(where).waitFor();
    await lin.getByRole('button', { name: '我去' }).click();
    await assertFrame(lin, 'phone', [lin.getByRole('main').getByText(where).last()]);
    await lin.getByText(/^步行 \d+ 分钟/).waitFor(); // she stands at the kiosk
    await shot(lin, 'landmark');
    const desk = await seats.desk();
    await select(desk, /出车祸了/);
    await assertFrame(desk, 'desk', [desk.getByText('辛屯村西头，有没有人受伤：有')]);
    for (const page of [lin, kiosk, desk]) await page.context().close();
  });

  test('an officer who goes has at most 7 controls, and 5 behind 更多', async () => {
    const [li, zhou] = [await seats.county.as('disp-li'), await seats.county.as('grid-zhou')];
    const raise = async (category, more) => (await li.post('/v1/alerts', { category, place: xinzhuang, source: 'phone', ...more })).incident;
    const act = (who, id, event) => who.post(`/v1/incidents/${id}/events`, event);
    for (const { id } of (await li.get('/v1/incidents?open=true')).incidents) await act(li, id, { kind: 'cancelled', reason: '误报' });
    const wang = await seats.phone('officer-wang', { at: { lon: 116.51, lat: 39.32 } });
    await wang.getByRole('button', { name: '使用设备定位' }).click();
    const exactly = (name) => wang.getByRole('button', { name, exact: true });

    for (const [category, own] of [['fire', ['导航']], ['missing', ['找到了', '看到了']]]) {
      const id = await raise(category, { answers: category === 'missing' ? { person: '八十岁老汉，黑棉帽' } : {} });
      await act(zhou, id, { kind: 'accepted' });
      await wang.getByRole('alertdialog').getByRole('button', { name: '我去' }).click();
      for (const [step, next] of [['出发', '到了'], ['到了', '办完了']]) {
        await exactly(step).click();
        await exactly(next).waitFor();
        await wang.reload(); // ends the seconds in which the step has 按错了
        await wang.locator('h1#incident').click(); // not the heading of the first page, which opens a menu
        await button(wang, /^按错了/).waitFor({ state: 'detached' });
        for (const viewport of [{ width: 260, height: 563 }, narrow.viewport]) {
          await wang.setViewportSize(viewport);
          await assertFrame(wang, 'phone', [...[next, ...own].map(exactly), button(wang, /^需要支援/)]);
          await shot(wang, `officer-${category}-${next}`);
          assert.ok((await countControls(wang.getByRole('main'))) <= 7, `${category} before ${next}: ${await wang.getByRole('main').innerText()}`);
        }
        const menu = await moreMenu(wang);
        assert.ok((await countControls(menu)) <= 5, `${category} before ${next}: ${await menu.innerText()}`);
        await button(wang, '导航').waitFor();
        await button(wang, '人和带队').click();
        await wang.getByRole('dialog').getByText('周敏').first().waitFor();
        await shot(wang, `officer-${category}-people`);
        await wang.keyboard.press('Escape');
      }
      await act(li, id, { kind: 'cancelled', reason: '误报' });
      await wang.getByRole('dialog').getByRole('button', { name: '知道了' }).click();
    }

    // Who only looks at a report is taken along when it is merged. The ends of alarms that he never answered share one bar.
    const lin = await seats.phone('vol-lin', { at: xinzhuang });
    const second = await raise('fire', { place: { ...xinzhuang, words: '小学后面' } });
    await lin.getByRole('alertdialog').getByRole('button', { name: '先看看' }).click();
    const first = await raise('fire', { place: { ...xinzhuang, words: '打谷场' } });
    await lin.getByRole('alertdialog').getByText(/打谷场/).first().waitFor();
    await lin.getByRole('alertdialog').getByRole('button', { name: '先看看' }).click();
    await button(lin, '返回').click();
    await matter(lin, /小学后面/).click();
    await act(li, second, { kind: 'merged', into: first });
    await lin.getByRole('main').getByText(/打谷场/).waitFor();
    await button(lin, '我去').waitFor();
    const ill = await raise('emergency');
    await wang.getByRole('button', { name: /还有 1 件急事/ }).waitFor();
    for (const id of [first, ill]) await act(li, id, { kind: 'cancelled', reason: '误报' });
    await wang.getByRole('alertdialog').waitFor({ state: 'detached' });
    await wang.getByRole('alert').getByText(/不用处理/).waitFor();
    assert.equal(await wang.getByRole('dialog').count(), 0);
    await shot(wang, 'unanswered');
    await wang.getByRole('button', { name: '知道了' }).click();
    assert.equal(await wang.getByRole('button', { name: '知道了' }).count(), 0);
  });
});
