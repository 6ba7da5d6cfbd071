// A first visit on a bad line: what it downloads, and what a page shows while files are missing or the browser is too old.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { pagesIn } from '../scripts/pages.js';
import { violations } from './axe.js';
import { newPage, open } from './chromium.js';
import { County } from './county.js';
import { showMap, underName } from './firstpage.js';
import { more, raise } from './front.js';
import { isSent, receipt } from './receipt.js';
import { shot } from './shots.js';
import { until } from './until.js';

/** What a first view may download, in bytes, with headers and the station's answers. */
const allowed = { report: 120_000, patrol: 220_000 };

let county;
let browser;
const failures = [];

before(async () => {
  [county, browser] = await Promise.all([County.start({ baseMap: false }), open()]);
});

after(async () => {
  await browser?.close();
  await county?.stop();
  assert.deepEqual(failures, [], 'no page failed');
});

const at = (path) => county.at('xinzhuang', path);

async function phone(t, options) {
  const page = await newPage(browser, { viewport: { width: 360, height: 640 }, ...options });
  page.on('pageerror', (e) => failures.push(`${page.url()}: ${e}`));
  t.after(() => page.context().close());
  return page;
}

/** The paths that a page's HTML links to with one of these relations. */
async function linked(path, relations) {
  const html = await (await fetch(at(path))).text();
  return [...html.matchAll(new RegExp(`<link rel="(?:${relations})"[^>]* href="([^"]+)"`, 'g'))].map((m) => m[1]);
}

/** Opens a page whose later views do not arrive until mend is called. Counts the bytes until the page asks for them. */
async function firstView(page, path) {
  const later = await linked(path, 'later');
  const line = await page.context().newCDPSession(page);
  let bytes = 0;
  line.on('Network.loadingFinished', (e) => (bytes += e.encodedDataLength));
  await line.send('Network.enable');
  await line.send('Network.setBlockedURLs', { urls: later.map(at) });
  await Promise.all([page.waitForEvent('requestfailed'), page.goto(at(path))]);
  return { bytes, mend: () => line.send('Network.setBlockedURLs', { urls: [] }) };
}

// This comes first: the next test leaves an alarm ringing.
test('later views are fetched unasked and once, so they open after the link is cut', { timeout: 300_000 }, async (t) => {
  const page = await phone(t);
  const scripts = (await linked('/patrol', 'later')).filter((path) => path.endsWith('.js'));
  await county.enter(page, 'xinzhuang', '/patrol', 'vol-lin');
  const fetched = () => page.evaluate(() => performance.getEntriesByType('resource').filter((e) => e.initiatorType === 'fetch').map((e) => e.name));
  await until(async () => {
    const there = await fetched();
    return scripts.every((path) => there.includes(at(path)));
  });
  await page.context().setOffline(true);
  await (await underName(page)).getByRole('button', { name: 'English' }).click();
  await page.getByRole('button', { name: 'Retry English' }).waitFor();
  await page.keyboard.press('Escape');
  await showMap(page);
  await page.locator('.leaflet-container').waitFor();
});

test('the first views are light, and raise, ring and answer without any further file', { timeout: 300_000 }, async (t) => {
  const [resident, responder] = [await phone(t), await phone(t, { viewport: { width: 390, height: 844 } })];
  const views = { report: await firstView(resident, '/report'), patrol: await firstView(responder, '/patrol?person=officer-wang') };
  for (const [name, { bytes }] of Object.entries(views)) {
    t.diagnostic(`/${name}: ${bytes} bytes`);
    assert.ok(bytes <= allowed[name], `/${name} downloads ${bytes} bytes before its first view`);
  }

  await raise(resident, 'abduction');
  await isSent(resident);
  await receipt(resident).getByText('这一部分还没打开').waitFor();
  await responder.getByRole('alertdialog').getByRole('button', { name: '我去' }).click();
  await resident.getByText('王强').first().waitFor();
  await responder.getByRole('alertdialog').waitFor({ state: 'detached' });
  await responder.getByText('这一部分还没打开').waitFor();
  await Promise.all([shot(resident, 'receipt-cut'), shot(responder, 'incident-cut')]);

  await Promise.all(Object.values(views).map((view) => view.mend()));
  await receipt(resident).getByRole('button', { name: '还有别的事' }).waitFor();
  await responder.locator('.leaflet-container').waitFor();
  await Promise.all([shot(resident, 'receipt'), shot(responder, 'incident')]);
});

test('English is fetched on request, comes first on the next visit, and is in the offline copy with all else', { timeout: 300_000 }, async (t) => {
  const page = await phone(t, { serviceWorkers: 'allow' });
  await page.goto(at('/report'));
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  const needed = [...(await linked('/report', '\\w+')), ...(await linked('/patrol', '\\w+'))];
  const missing = await page.evaluate(async (paths) => (await Promise.all(paths.map(async (p) => ((await caches.match(p)) ? [] : p)))).flat(), needed);
  assert.deepEqual(missing, []);

  await more(page, 'English');
  await page.locator('html[lang=en]').waitFor();
  await page.addInitScript(() => {
    new MutationObserver(() => {
      if (document.querySelector('#app > *')) window.atFirst ??= document.documentElement.lang;
    }).observe(document, { childList: true, subtree: true });
  });
  await page.reload();
  assert.equal(await (await page.waitForFunction(() => window.atFirst)).jsonValue(), 'en');
});

test('every page offers 110, 119 and 120 while no other file arrives', { timeout: 300_000 }, async (t) => {
  const page = await phone(t);
  await page.route(/\.(js|css)$/, () => undefined);
  for (const { path } of pagesIn(new URL('..', import.meta.url).pathname)) {
    await page.goto(at(path), { waitUntil: 'commit' });
    await page.waitForFunction(() => performance.getEntriesByName('first-contentful-paint').length, null, { polling: 50 });
    await page.getByText('页面正在打开').waitFor();
    assert.deepEqual(await page.getByRole('link').evaluateAll((links) => links.map((a) => a.href)), ['tel:110', 'tel:119', 'tel:120'], path);
  }
});

test('a browser that is too old is told so, beside the numbers', { timeout: 300_000 }, async (t) => {
  const page = await phone(t);
  await page.addInitScript(() => delete String.prototype.replaceAll);
  await page.goto(at('/report'));
  await page.getByText('这个浏览器太旧').waitFor();
  await page.getByRole('link', { name: '110' }).waitFor();
  assert.equal(await page.getByText('页面正在打开').isVisible(), false);
  assert.deepEqual(await violations(page), []);
  await shot(page, 'too-old');
});
