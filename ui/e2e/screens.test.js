// The end of an alarm, who may see what, calls for support, silent alarms, and accessibility.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { allButColours, colours, inChinese, inEnglish, violations } from './axe.js';
import { device, open } from './chromium.js';
import { County } from './county.js';
import { particulars, timeline } from './column.js';
import { button, end, fromHeader, press } from './desk.js';
import { pressUnderName } from './firstpage.js';
import { more, raise } from './front.js';
import { shot } from './shots.js';

const sizes = {
  '/': { width: 1280, height: 800 },
  '/kiosk': { width: 1280, height: 800 },
  '/patrol': { width: 390, height: 844 },
  '/dispatch': { width: 1600, height: 900 },
  '/history': { width: 1280, height: 800 },
};

let county;
let browser;
const strangers = [];
const failures = [];

before(async () => {
  [county, browser] = await Promise.all([County.start(), open()]);
});

after(async () => {
  await browser?.close();
  await county?.stop();
});

/** Runs before the page's own code: counts the notes sent to the audio output. */
function countNotes() {
  window.notes = 0;
  const start = AudioScheduledSourceNode.prototype.start;
  AudioScheduledSourceNode.prototype.start = function (...when) {
    if (this.context.state === 'running') window.notes++;
    return start.apply(this, when);
  };
}

const notes = (p) => p.page.evaluate(() => window.notes);
const sounds = (p, before) => p.page.waitForFunction((n) => window.notes > n, before);

/** Opens a station's page in its own browser context. */
async function arrive(station, path, person, theme = '') {
  const page = await device(browser, { viewport: sizes[path] }, strangers);
  const frames = [];
  await page.addInitScript(countNotes);
  if (theme) await page.addInitScript((chosen) => localStorage.setItem('hive.theme', chosen), theme);
  page.on('pageerror', (e) => failures.push(`${path} ${person ?? ''}: ${e}`));
  page.on('websocket', (s) => s.on('framereceived', ({ payload }) => frames.push(String(payload))));
  await page.goto(county.at(station, path + (person ? `?person=${person}` : '')));
  return { page, frames };
}

/** The same, with audio unlocked by a tap. */
async function onWatch(station, path, person) {
  const p = await arrive(station, path, person);
  await p.page.getByRole('button', { name: '开始值守' }).click();
  await p.page.getByRole('button', { name: '听到了', exact: true }).click();
  return p;
}

const leave = (...people) => Promise.all(people.map((p) => p.page.context().close()));

const queue = (dispatch) => dispatch.page.getByRole('region', { name: '警情队列' });
const detail = (dispatch) => dispatch.page.getByRole('region', { name: '警情详情' });

// These two come first: an alarm that a later test leaves open widens with time and covers pages.

/** The page of the API shows every field of every schema. Ten entries of each chapter hold all that it is made of. */
const shorten = (page) =>
  page.locator('main').evaluate((main) => {
    let entries = 0;
    for (const part of [...main.children]) {
      entries = part.tagName === 'H2' ? 0 : entries + 1;
      if (entries > 10) part.remove();
    }
  });

/** The pages whose choice of language is folded away, with the way to it. */
const pressFolded = { '/kiosk': more, '/patrol': pressUnderName, '/dispatch': fromHeader };

test('axe reports no violations on any page, in both languages and themes', { timeout: 300_000 }, async () => {
  const { page } = await arrive('caojiawu-post', '/', undefined, 'light');
  await inChinese(page);
  const pages = ['/', '/enrol', '/kiosk', '/gallery', '/manual/', '/docs', '/patrol?person=vol-lin', '/dispatch?person=disp-zhao', '/history?person=auditor-jin', '/admin?person=admin-yu'];
  for (const path of pages) {
    await page.setViewportSize(sizes[path.split('?')[0]] ?? sizes['/']);
    await page.goto(county.at('caojiawu-post', path));
    const hasLanguages = path !== '/manual/' && path !== '/docs';
    const folded = pressFolded[path.split('?')[0]];
    if (hasLanguages) await (folded ? page.getByText('已连接') : page.getByRole('button', { name: 'English' })).first().waitFor();
    if (folded === fromHeader) await page.locator('.leaflet-container').waitFor();
    if (path === '/docs') {
      await page.locator('main[aria-busy=false]').waitFor();
      await shorten(page);
    }
    assert.deepEqual(await violations(page), [], path);
    await page.evaluate(() => window.dispatchEvent(new CustomEvent('hive-theme', { detail: 'dark' })));
    await page.locator('html[data-theme=dark]').waitFor();
    assert.deepEqual(await violations(page, colours), [], `${path} in the dark theme`);
    if (hasLanguages) {
      await (folded ? folded(page, 'English') : inEnglish(page));
      await page.locator('html[lang=en]').waitFor();
      assert.deepEqual(await violations(page, allButColours), [], `${path} in English`);
    }
  }
  await page.context().close();
});

test('a page has the theme of the device, or the chosen one, before its styles apply', { timeout: 300_000 }, async () => {
  const { page } = await arrive('hancun-post', '/patrol');
  const theme = () => page.locator('html').getAttribute('data-theme');
  const turns = (name) => page.locator(`html[data-theme=${name}]`).waitFor();
  assert.equal(await theme(), 'light');
  await page.emulateMedia({ colorScheme: 'dark' });
  await turns('dark');

  const choose = async (name) => {
    await page.getByRole('button', { name: '深浅色' }).click();
    await page.getByRole('group', { name: '深浅色' }).getByRole('button', { name }).click();
  };
  await choose('浅色');
  await turns('light');
  // Only the emergency numbers come earlier, without styles.
  await page.addInitScript(() => {
    new MutationObserver(() => {
      if (document.querySelector('link[rel=stylesheet]')) window.atFirst ??= document.documentElement.dataset.theme;
    }).observe(document, { childList: true, subtree: true });
  });
  await page.reload();
  assert.equal(await page.evaluate(() => window.atFirst), 'light');
  await page.goto(county.at('hancun-post', '/manual/kiosk.zh'));
  await page.getByRole('combobox', { name: '深浅色' }).selectOption('device');
  await turns('dark');
  await page.goto(county.at('hancun-post', '/patrol'));
  assert.equal(await theme(), 'dark');
  await page.emulateMedia({ colorScheme: 'light' });
  await turns('light');

  // A desk starts in the dark theme unless somebody has chosen otherwise.
  const desk = await arrive('hancun-post', '/dispatch', 'disp-li');
  assert.equal(await desk.page.locator('html').getAttribute('data-theme'), 'dark');
  await leave({ page }, desk);
});

test('notes reach dispatchers and never the public side; the end reaches all who were called', { timeout: 300_000 }, async () => {
  const secret = '李小花，家住村西三排';
  const kiosk = await onWatch('xinzhuang', '/kiosk');
  const neighbour = await onWatch('zhangyong', '/kiosk');
  const volunteer = await onWatch('zhangyong', '/patrol', 'vol-xu');
  const dispatch = await onWatch('hancun-post', '/dispatch', 'disp-li');
  const listeners = [neighbour, volunteer, dispatch];
  const quiet = await Promise.all(listeners.map(notes));

  await raise(kiosk.page, 'abduction', { note: secret });
  await Promise.all(listeners.map((p, k) => sounds(p, quiet[k])));
  await neighbour.page.getByRole('alertdialog', { name: /被人带走了/ }).waitFor();
  await volunteer.page.getByRole('alertdialog', { name: /被人带走了/ }).waitFor();
  await shot(neighbour.page, 'kiosk-clue-card');

  await queue(dispatch).getByRole('button', { name: /被人带走了/ }).click();
  await detail(dispatch).getByText(secret).first().waitFor();
  await end(dispatch.page, '不用去人了', '人已找到');
  await volunteer.page.getByRole('alert').getByText('报警已结束').waitFor();
  await neighbour.page.getByRole('alertdialog').waitFor({ state: 'detached' });
  await kiosk.page.getByText('报警已结束').waitFor();
  await shot(volunteer.page, 'patrol-stood-down');

  // No frame to a public device may contain it, not even unshown.
  const sawSecret = (p) => p.frames.some((f) => f.includes(secret));
  assert.ok(volunteer.frames.some((f) => f.includes('"alarm"')), 'the volunteer was sent an alarm');
  assert.deepEqual({ volunteer: sawSecret(volunteer), neighbour: sawSecret(neighbour), dispatch: sawSecret(dispatch) },
    { volunteer: false, neighbour: false, dispatch: true });
  await leave(kiosk, ...listeners);
});

test('a call for support takes precedence over every alarm at another station and at the desk', { timeout: 300_000 }, async () => {
  const kiosk = await onWatch('xinzhuang', '/kiosk');
  const officer = await onWatch('hancun-post', '/patrol', 'officer-wang');
  const colleague = await onWatch('caojiawu-post', '/patrol', 'officer-ma');
  const dispatch = await onWatch('caojiawu-post', '/dispatch', 'disp-zhao');

  await raise(kiosk.page, 'security');
  await officer.page.getByRole('alertdialog', { name: /偷抢、闹事/ }).getByRole('button', { name: '我去' }).click();
  const quiet = await notes(colleague);
  await officer.page.getByRole('button', { name: /需要支援/ }).focus();
  await officer.page.keyboard.down('Enter');
  await officer.page.getByText('支援请求已发出').waitFor();
  await officer.page.keyboard.up('Enter');

  const call = colleague.page.getByRole('alertdialog', { name: '同事请求支援' });
  await call.getByText('王强').waitFor();
  await sounds(colleague, quiet);
  await shot(colleague.page, 'patrol-support');
  const banner = dispatch.page.getByRole('alert').filter({ hasText: '王强 请求支援' });
  await banner.getByRole('button', { name: '查看' }).click();
  await banner.waitFor({ state: 'detached' });

  // The kiosk's idle screen shows nothing of a police incident that was raised there.
  assert.ok(kiosk.frames.some((f) => f.includes('"category":"security"')));
  await kiosk.page.getByRole('button', { name: '回首页' }).click();
  await kiosk.page.getByRole('heading', { name: '出了什么事' }).waitFor();
  const listed = kiosk.page.getByRole('region', { name: '附近正在处置' });
  assert.doesNotMatch(await listed.innerText(), /治安警情|偷抢/);
  await leave(kiosk, officer, colleague, dispatch);
});

test('a silent alert makes no sound and shows nothing at the station where it was raised', { timeout: 300_000 }, async () => {
  const kiosk = await onWatch('xinzhuang', '/kiosk');
  const second = await onWatch('xinzhuang', '/kiosk');
  const dispatch = await onWatch('hancun-post', '/dispatch', 'disp-li');
  const quiet = await notes(dispatch);
  const still = await Promise.all([kiosk, second].map(notes));

  await raise(kiosk.page, 'missing', { silent: true });
  await sounds(dispatch, quiet);
  await kiosk.page.getByText('已登记').waitFor();
  await queue(dispatch).getByRole('button', { name: /走丢了/ }).click();
  await dispatch.page.getByText('静默上报：不要回拨、不要在现场响铃').waitFor();
  assert.deepEqual(await Promise.all([kiosk, second].map(notes)), still);
  assert.equal(await second.page.getByRole('alertdialog').count(), 0);
  await leave(kiosk, second, dispatch);
});

/** Forms a cell of a township, as `hive cells form` does. */
async function formCell(cell, township) {
  const post = async (path, body, token) => {
    const answer = await fetch(county.at('hancun-post', path), {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', Prefer: 'wait=10', ...(token ? { Authorization: `Bearer ${token}` } : {}) },
      body: JSON.stringify(body),
    });
    assert.ok(answer.ok, `${path}: ${answer.status} ${await answer.clone().text()}`);
    return answer.json();
  };
  const { token } = await post('/v1/session', { person: 'admin-yu' });
  const { kept } = await post('/v1/cells', { cell, townships: [township] }, token);
  assert.ok(kept.recorded, 'the cell is on the record');
}

test('a dispatcher transfers an incident to another cell, which handles it to the end', { timeout: 300_000 }, async () => {
  const kiosk = await onWatch('xinzhuang', '/kiosk');
  const here = await onWatch('hancun-post', '/dispatch', 'disp-li');
  const there = await onWatch('caojiawu-post', '/dispatch', 'disp-zhao');
  await raise(kiosk.page, 'fire');
  await queue(here).getByRole('button', { name: /着火了/ }).click();
  assert.equal(await (await button(here.page, '移交')).count(), 0, 'one cell: nowhere to go');
  await formCell('caojiawu', '曹家务乡');

  await press(here.page, '移交');
  const dialog = here.page.getByRole('dialog', { name: '移交给哪个片区？' });
  await dialog.getByRole('radio', { name: /曹家务乡/ }).waitFor();
  await shot(here.page, 'dispatch-transfer');
  await dialog.getByRole('textbox', { name: '原因' }).fill('已过界');
  await dialog.getByRole('button', { name: '确定' }).click();

  await queue(there).getByRole('button', { name: /着火了/ }).click();
  await (await particulars(there.page)).getByRole('definition').filter({ hasText: '曹家务乡' }).waitFor();
  await there.page.keyboard.press('Escape');
  await timeline(there.page);
  await detail(there).getByText('移交给：曹家务乡').first().waitFor();
  await shot(there.page, 'dispatch-transferred');
  await end(there.page, '现场处置完毕', '隐患已除');
  await detail(there).getByText('已结束').first().waitFor();
  await leave(kiosk, here, there);
});

test('a desk describes problems of the mesh in words', { timeout: 300_000 }, async () => {
  const dispatch = await arrive('hancun-post', '/dispatch', 'disp-li');
  await dispatch.page.route('**/v1/mesh', async (route) => {
    const answer = await route.fetch();
    const mesh = await answer.json();
    mesh.disk = { ...mesh.disk, level: 'shed', free: 200 * 2 ** 20 };
    mesh.gone = [{ station: 'caojiawu-works', name: '曹家务家具厂站', why: 'expelled', at: new Date().toISOString() }];
    for (const cell of mesh.cells) cell.leader = '';
    await route.fulfill({ response: answer, json: mesh });
  });
  const strip = dispatch.page.getByRole('status', { name: '运行提示' });
  for (const said of ['曹家务家具厂站', '只剩 200 MB', '够不到多数站点']) await strip.getByText(said).first().waitFor();
  await shot(dispatch.page, 'dispatch-troubles');
  assert.deepEqual(await violations(dispatch.page), []);
  await leave(dispatch);
});

test('no page failed or sent a request to another host', () => {
  assert.deepEqual({ failures, strangers }, { failures: [], strangers: [] });
});
