// A page on duty stays awake and audible, or says what is missing; and no alarm is refused for a detail.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { violations } from './axe.js';
import { open, untouched } from './chromium.js';
import { beginReport } from './firstpage.js';
import { inSmallCounty, narrow, wide, xinzhuang } from './seats.js';
import { shot } from './shots.js';
import { until } from './until.js';

const muted = '静音：有急事不会响铃';
const mayLock = '屏幕可能自动锁定';
const button = (page, name) => page.getByRole('button', { name }).first();

/** Runs before the page's own code: notes its wake locks, audio contexts and notes, and whether it ever showed a red bar. */
function watch() {
  const seen = (window.seen = { asked: 0, locks: [], audio: [], notes: 0, redBar: false });
  const { request } = WakeLock.prototype;
  WakeLock.prototype.request = async function (type) {
    seen.asked++;
    seen.locks.unshift(await request.call(this, type));
    return seen.locks[0];
  };
  window.AudioContext = class extends AudioContext {
    constructor() {
      super();
      seen.audio.push(this);
    }
    createOscillator() {
      seen.notes++;
      return super.createOscillator();
    }
  };
  new MutationObserver(() => (seen.redBar ||= Boolean(document.querySelector('.bar.silent')))).observe(document, { childList: true, subtree: true });
}
const screenHeld = 'seen.locks.some((l) => !l.released)';
const audible = 'seen.audio.some((c) => c.state === "running")';
const shows = (words) => `document.body.innerText.includes('${words}')`;

inSmallCounty((seats) => {
  let [desk, phone, dispatcher] = [];
  const raisedAs = async (page, send) => {
    const answer = page.waitForResponse((r) => r.url().endsWith('/v1/alerts') && r.ok());
    await send.click();
    const { incident } = await (await answer).json();
    dispatcher ??= await seats.county.as('disp-li');
    const shown = await until(async () => {
      const i = await dispatcher.get(`/v1/incidents/${incident}`);
      return i.id && i;
    });
    await dispatcher.post(`/v1/incidents/${incident}/events`, { kind: 'cancelled', reason: '试一试' });
    return shown;
  };

  it('an untouched kiosk is awake but mute, and a touch anywhere unlocks it without a tone', async () => {
    const kiosk = await seats.page(wide);
    await kiosk.addInitScript(watch);
    await kiosk.goto(seats.county.kiosk('xinzhuang'));
    const read = await untouched(kiosk);
    await until(() => read(`${shows(muted)} && ${screenHeld}`));
    assert.deepEqual(await read(`[navigator.userActivation.hasBeenActive, ${audible}]`), [false, false]);
    await kiosk.mouse.click(60, 36); // the station's name
    await until(() => read(`${audible} && !${shows(muted)}`));
    assert.equal(await read('seen.notes'), 0, 'whoever reports silently is not betrayed');
    await kiosk.close();
  });

  it('a kiosk started with the flag of the manual sounds untouched, and never shows the bar', async () => {
    const browser = await open(undefined, ['--autoplay-policy=no-user-gesture-required']);
    try {
      const kiosk = await browser.newPage({ ...wide, locale: 'zh-CN', serviceWorkers: 'block', permissions: ['screen-wake-lock'] });
      await kiosk.addInitScript(watch);
      await kiosk.goto(seats.county.kiosk('xinzhuang'));
      const read = await untouched(kiosk);
      await until(() => read(`${shows('已连接')} && ${screenHeld}`));
      dispatcher ??= await seats.county.as('disp-li');
      const { incident } = await dispatcher.post('/v1/alerts', { category: 'fire', place: xinzhuang });
      await until(() => read('seen.notes > 0'));
      assert.deepEqual(await read('[navigator.userActivation.hasBeenActive, seen.redBar]'), [false, false]);
      await dispatcher.post(`/v1/incidents/${incident}/events`, { kind: 'cancelled', reason: '试一试' });
    } finally {
      await browser.close();
    }
  });

  it('a phone keeps its screen on while on duty, and says when the lock is taken away', async () => {
    phone = await seats.phone('officer-wang');
    await phone.addInitScript(watch);
    await phone.addInitScript(() => (navigator.audioSession = { type: 'auto' })); // as an iPhone has it
    await phone.reload();
    await until(() => phone.evaluate(screenHeld));
    await phone.getByRole('switch').click();
    await until(() => phone.evaluate(`!${screenHeld}`));
    await phone.getByRole('switch').click();
    await until(() => phone.evaluate(screenHeld));
    assert.equal(await phone.getByText(mayLock).count(), 0);

    await phone.evaluate('seen.locks[0].release()'); // as battery saving does
    await phone.getByText(mayLock).waitFor();
    await shot(phone, 'awake-phone');
    await phone.getByText(mayLock).click();
    await phone.getByText(mayLock).waitFor({ state: 'detached' });

    await phone.evaluate('seen.locks[0].release().then(() => document.dispatchEvent(new Event("visibilitychange")))');
    await until(() => phone.evaluate(screenHeld));
  });

  it('tones pass the silent switch, except while the microphone is open', async () => {
    const type = () => phone.evaluate('navigator.audioSession.type');
    assert.equal(await type(), 'playback');
    await beginReport(phone, '报急事', '被人带走了');
    await button(phone, '说一段话').press('Enter');
    await button(phone, '说完了').waitFor();
    assert.equal(await type(), 'play-and-record');
    await button(phone, '说完了').press('Enter');
    assert.equal(await type(), 'playback');
  });

  it('an older browser shrinks a photo, and the alarm stands when the photo is refused', async () => {
    const jpeg = await phone.evaluate(() => {
      delete window.createImageBitmap;
      return Object.assign(document.createElement('canvas'), { width: 3200, height: 2400 }).toDataURL('image/jpeg').split(',')[1];
    });
    await phone.getByLabel('拍照 / 选照片').and(phone.locator('input')).setInputFiles({ name: 'a.jpg', mimeType: 'image/jpeg', buffer: Buffer.from(jpeg, 'base64') });
    assert.equal(await until(() => phone.getByRole('img', { name: '要发送的照片' }).evaluate((e) => e.naturalWidth)), 1600);
    await phone.route('**/v1/media', (r) => r.fulfill({ status: 413, json: { code: 'too_large' } }));
    const told = phone.getByText('照片没有收下。').waitFor();
    await raisedAs(phone, button(phone, '确认上报'));
    await told;
    await phone.close();
  });

  it('a desk holds a Web Lock, and so does each of two tabs of one site', async () => {
    desk = await seats.desk();
    const second = await desk.context().newPage();
    await second.goto(seats.county.kiosk('xinzhuang'));
    const third = await desk.context().newPage();
    await third.goto(seats.county.kiosk('xinzhuang'));
    const holders = (page) => page.evaluate(async () => (await navigator.locks.query()).held.filter((l) => l.name === 'hive.duty').length);
    await until(async () => (await holders(desk)) === 1 && (await holders(third)) === 2);
    await Promise.all([second.close(), third.close()]);
  });

  it('a refused wake lock is said in one line, and requested again at a touch only', async () => {
    await desk.context().clearPermissions();
    await desk.addInitScript(watch);
    await desk.addInitScript(() => delete Navigator.prototype.locks);
    await desk.reload();
    await desk.getByText('已连接').waitFor();
    await desk.getByRole('heading', { level: 1 }).click();
    await desk.getByText(mayLock).waitFor();
    await shot(desk, 'awake-desk');
    assert.deepEqual(await violations(desk), []);
    const asked = await desk.evaluate('seen.asked');
    assert.ok(asked <= 2, `at the start and at the touch, not ${asked} times`);
    await button(desk, '怎么办').click();
    await desk.getByText('请关掉省电模式').waitFor();
    await desk.getByText('单独占一个窗口').waitFor();
    assert.equal(await desk.evaluate('seen.asked'), asked + 1);
    await shot(desk, 'awake-advice');
    await button(desk, '已经设好').click();
    await desk.getByText(mayLock).waitFor({ state: 'detached' });
    await desk.close();
  });

  it('a fire is taken without its vague position and the end of its text, and the receipt says so', async () => {
    const page = await seats.page({ ...narrow, permissions: ['geolocation'], geolocation: { longitude: 116.7, latitude: 39.4, accuracy: 35_000 } });
    await page.goto(seats.county.at('xinzhuang', '/report'));
    for (const name of ['着火了', '不在这里', '用这部手机的位置']) await button(page, name).click();
    await page.getByText('误差约').waitFor();
    await page.getByLabel(/^在哪里/).evaluate((e) => e.removeAttribute('maxlength')); // some input methods type past it
    await page.getByLabel(/^在哪里/).fill('火'.repeat(201));
    const { place } = await raisedAs(page, button(page, '确认上报'));
    assert.deepEqual([place.lon, place.lat], [xinzhuang.lon, xinzhuang.lat]);
    await page.getByText(/定位不准.*文字太长/).waitFor();
    await shot(page, 'awake-dropped');
    await page.close();
  });

  it('a silent report stays silent over a reload, on a phone and at the kiosk', async () => {
    for (const url of [seats.county.at('xinzhuang', '/report'), seats.county.kiosk('xinzhuang')]) {
      const page = await seats.page(wide);
      await page.goto(url);
      await page.getByRole('heading', { level: 1 }).click();
      await button(page, '着火了').click();
      await page.getByRole('checkbox', { name: /^悄悄报/ }).check();
      await page.reload();
      await page.getByRole('heading', { name: '着火了' }).click();
      assert.equal((await raisedAs(page, button(page, '确认上报'))).silent, true, url);
      await page.close();
    }
  });

  it('a kiosk says when its station reaches no other, until one is back', async () => {
    const kiosk = await seats.page(wide);
    const types = new Set();
    kiosk.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => types.add(JSON.parse(payload).type)));
    await kiosk.goto(seats.county.kiosk('xinzhuang'));
    await kiosk.getByText('已连接', { exact: true }).waitFor();
    await kiosk.getByRole('heading', { level: 1 }).click();
    await seats.county.kill('hancun-post');
    await kiosk.getByText('现在连不上派出所，只能叫到村里人').waitFor();
    await shot(kiosk, 'awake-alone');
    await kiosk.route('**/v1/stations', (request) => request.abort()); // only a frame can say that the post is back
    await seats.county.begin('hancun-post');
    await kiosk.getByText('现在连不上派出所，只能叫到村里人').waitFor({ state: 'detached' });
    assert.ok(types.has('stations_patch'), [...types].join());
  });
});
