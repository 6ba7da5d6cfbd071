// The main scenario in real browsers: a kiosk raises an alert, a volunteer's phone at another station sounds and answers,
// and a dispatcher at a third station sees both.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { device } from './chromium.js';
import { stations } from './county.js';
import { end, sayWhere, select, send } from './desk.js';
import { matter } from './firstpage.js';
import { choose } from './front.js';
import { inCounty } from './incounty.js';
import { isSent } from './receipt.js';
import { shot } from './shots.js';

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true };
const desk = { viewport: { width: 1440, height: 900 } };
/** About 400 m from the kiosk that raises the alert: inside the first ring, so the alarm arrives at once. */
const westEnd = { longitude: 116.49559, latitude: 39.32036 };

const strangers = [];

/** Browsers play no sound before a user gesture. */
async function beginShift(page) {
  await page.getByRole('button', { name: '开始值守' }).click();
  await page.getByRole('button', { name: '听到了' }).click();
}

const tones = (page) => page.evaluate(() => Number(document.documentElement.dataset.tones ?? 0));

const until = (page, n) => page.waitForFunction((least) => Number(document.documentElement.dataset.tones ?? 0) >= least, n);

inCounty(stations, (here) => {
  let dispatch;
  before(async () => {
    dispatch = await device(here.browser, desk, strangers);
    await here.county.enter(dispatch, 'hancun-post', '/dispatch', 'disp-li');
    await beginShift(dispatch);
  });

  test('an alert from a kiosk sounds at another station, is answered there, and reaches the dispatcher', { timeout: 300_000 }, async () => {
    const kiosk = await device(here.browser, desk, strangers);
    const patrol = await device(here.browser, { ...phone, geolocation: westEnd, permissions: ['geolocation'] }, strangers);
    await Promise.all([kiosk.goto(here.county.kiosk('xinzhuang')), here.county.enter(patrol, 'zhangyong', '/patrol', 'vol-xu')]);
    await beginShift(patrol);
    await patrol.getByRole('button', { name: '使用设备定位' }).click();
    await patrol.getByText('位置：设备定位').waitFor();
    await patrol.getByText('已连接').waitFor();
    const before = { patrol: await tones(patrol), dispatch: await tones(dispatch) };
    assert.equal(before.patrol, 1, 'only the tone that asks whether it is heard');
    const queue = dispatch.getByRole('region', { name: '警情队列' });
    await queue.getByText('没有未结警情').waitFor();
    await Promise.all([shot(kiosk, 'kiosk'), shot(patrol, 'patrol-quiet')]);

    // Three taps raise an alert.
    await choose(kiosk, 'abduction');
    const confirm = kiosk.getByRole('dialog', { name: /被人带走了/ });
    await confirm.waitFor();
    await shot(kiosk, 'kiosk-confirm');
    await confirm.getByRole('button', { name: '确认上报' }).click();

    // The alarm sounds at the other station, under its category's name.
    const alarm = patrol.getByRole('alertdialog', { name: /被人带走了/ });
    await alarm.waitFor();
    await until(patrol, before.patrol + 1);
    await until(dispatch, before.dispatch + 1);
    await shot(patrol, 'patrol-alarm');
    await alarm.getByText('不要追赶', { exact: false }).first().waitFor();

    // The receipt reports only what has happened: nobody has answered yet.
    await isSent(kiosk);
    await kiosk.getByText('还没有人答应去').waitFor();

    const row = queue.getByRole('button', { name: /被人带走了/ });
    await row.waitFor();
    await row.getByText(/无人应答|还没有民警去/).waitFor();
    await row.click();
    await shot(dispatch, 'dispatch-raised');

    // An answer stops the alarm on that device, and every screen shows it.
    await alarm.getByRole('button', { name: '我去' }).click();
    await alarm.waitFor({ state: 'detached' });
    await patrol.getByRole('heading', { name: /被人带走了/ }).waitFor();
    await row.filter({ hasText: '1 人答应去' }).waitFor();
    const detail = dispatch.getByRole('region', { name: '警情详情' });
    await detail.getByRole('listitem').filter({ hasText: '徐芳' }).filter({ hasText: '答应去' }).first().waitFor();
    await kiosk.getByText('1 位村民答应去').waitFor();
    await Promise.all([shot(patrol, 'patrol-accepted'), shot(dispatch, 'dispatch-accepted'), shot(kiosk, 'kiosk-receipt')]);

    // In another tab, the device does not sound again for the same wave.
    const other = await patrol.context().newPage();
    await other.goto(here.county.at('zhangyong', '/patrol'));
    await other.getByText('被人带走了').first().waitFor();
    assert.equal(await other.getByRole('alertdialog').count(), 0, 'an answered alarm does not come back');

    // An open alarm widens with time, to the phones and kiosks of the next tests.
    await end(dispatch, '不用去人了', '人已找到');
    await kiosk.getByText('报警已结束').waitFor();
    await Promise.all([kiosk, patrol].map((page) => page.context().close()));
  });

  test('an assigned officer hears it, finds it in the list, and the button advances with each step', { timeout: 300_000 }, async () => {
    const patrol = await device(here.browser, phone, strangers);
    await here.county.enter(patrol, 'caojiawu-post', '/patrol', 'officer-ma');
    await beginShift(patrol);
    await dispatch.getByRole('button', { name: /接警/ }).click();
    const form = dispatch.getByRole('dialog');
    await form.getByLabel(/^类别/).selectOption({ label: '遇到骗子' });
    await sayWhere(form, '辛屯村');
    await form.getByRole('button', { name: '提交' }).click();
    const row = dispatch.getByRole('region', { name: '警情队列' }).getByRole('button', { name: /遇到骗子/ });
    await row.click();
    await send(dispatch, '马军');

    await patrol.waitForFunction(() => document.documentElement.dataset.tone === 'assigned');
    await patrol.getByRole('alertdialog', { name: /遇到骗子/ }).getByRole('button', { name: '先看看' }).click();
    await patrol.getByRole('button', { name: '返回' }).click();
    const mine = matter(patrol, /遇到骗子/);
    await mine.getByText('派您去').waitFor();
    await shot(patrol, 'patrol-assigned');
    await mine.click();
    for (const [press, then] of [['我去', '出发'], ['出发', '到了'], ['到了', '办完了']]) {
      await patrol.getByRole('button', { name: press, exact: true }).click();
      await patrol.getByRole('button', { name: then, exact: true }).waitFor();
    }
    await shot(patrol, 'patrol-on-scene');
    // After a reload the page still shows the person's last step, because the station stores it.
    await patrol.reload();
    await patrol.getByRole('button', { name: '返回' }).click();
    await mine.getByText('已到场').waitFor();
    await patrol.context().close();
  });

  test('a narrow kiosk and a narrow desk fit their screens', { timeout: 300_000 }, async () => {
    const fits = async (page, name) => {
      await shot(page, name);
      const over = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
      assert.ok(over <= 0, `${name} is ${over} px wider than a phone`);
    };
    const narrow = await device(here.browser, phone, strangers);
    await narrow.goto(here.county.kiosk('caojiawu-works'));
    await narrow.getByRole('group', { name: '出了什么事？' }).waitFor();
    await fits(narrow, 'kiosk');
    await narrow.goto(here.county.at('hancun-post', '/'));
    await narrow.getByRole('heading').first().waitFor();
    await fits(narrow, 'start');
    await dispatch.setViewportSize(phone.viewport);
    await dispatch.getByText('未结束').first().waitFor();
    await fits(dispatch, 'dispatch');
    await narrow.context().close();
  });

  test('a hidden desk rings for a new alarm, while its list of candidates rests until it is shown', { timeout: 300_000 }, async () => {
    const [page, li] = [await device(here.browser, desk, strangers), await here.county.as('disp-li')];
    const place = { lon: 116.5, lat: 39.32 };
    await page.clock.install();
    await here.county.enter(page, 'hancun-post', '/dispatch', 'disp-zhao');
    await beginShift(page);
    await li.post('/v1/alerts', { category: 'service', place, source: 'counter' });
    await Promise.all([page.waitForResponse(/\/candidates$/), select(page, /开证明、办医保补贴/)]);

    // The headless shell hides no tab by itself.
    await page.evaluate(() => {
      const { fetch } = window;
      window.polls = 0;
      window.fetch = (url, options) => {
        if (String(url).endsWith('/candidates')) window.polls++;
        return fetch(url, options);
      };
      window.hide = (hidden) => {
        Object.defineProperties(document, { hidden: { value: hidden, configurable: true }, visibilityState: { value: hidden ? 'hidden' : 'visible', configurable: true } });
        document.dispatchEvent(new Event('visibilitychange'));
      };
      window.hide(true);
    });
    await page.clock.fastForward(11_000);
    assert.notEqual(await page.evaluate(() => document.documentElement.dataset.tone), 'first');
    await (await here.county.as('vol-xu')).post('/v1/alerts', { category: 'abduction', place });
    await page.getByRole('region', { name: '还没签收的警情' }).getByRole('button', { name: /被人带走了/ }).waitFor();
    await page.waitForFunction(() => document.documentElement.dataset.tone === 'first');
    await page.clock.fastForward(11_000);
    assert.equal(await page.evaluate(() => window.polls), 0, 'the hidden desk asks for no candidates');

    await Promise.all([page.waitForResponse(/\/candidates$/), page.evaluate(() => window.hide(false))]);
    await page.context().close();
  });
});

test('no page sends a request to another machine', () => {
  assert.deepEqual(strangers, []);
});
