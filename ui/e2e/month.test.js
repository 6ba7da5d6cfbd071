// The monthly report prints on one sheet of paper, whatever else the screen shows. So does each of the manual's sheets.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { device, open } from './chromium.js';
import { County } from './county.js';
import { sheetsPrinted } from './shots.js';

let county;
let browser;
const strangers = [];
const failures = [];

// The demo has five stations in two townships; a real township has thirty villages, and a county fifteen townships.
const many = (n, end) => Array.from({ length: n }, (_, k) => `第${k + 1}${end}`);
const spread = (n) => ({ n, p50: 20 + n, p90: 60 + n });
const verdicts = (n) => ({ satisfied: n, partly: 0, unsatisfied: 1, no_opinion: 0 });
const figures = (n) => ({
  matters: n, open: 0, resolved: n, void: 0, cancelled: 0, reopened: 0, verified: n, followed_up: n, judged: n,
  verdicts: verdicts(n), first_verdicts: verdicts(n), last_verdicts: verdicts(n),
  tallies: { mediated: n, court: n % 2 },
  answer: spread(n), dispatch: spread(n), arrival: spread(n), closing: spread(n),
});

async function history(theme, townships, villages) {
  const page = await device(browser, { viewport: { width: 1280, height: 800 }, colorScheme: theme }, strangers);
  page.on('pageerror', (e) => failures.push(String(e)));
  const towns = many(townships, '镇');
  const group = (by, keys) => ({ by, groups: keys.map((key, k) => ({ key, figures: figures(k + 1) })) });
  const grids = towns.flatMap((township, t) => many(villages, '村').map((name, v) => ({ id: `${t}-${v}`, name, township, place: { lon: 110 + v, lat: 30 + t }, radius: 500 })));
  await page.route('**/v1/grids', (route) => route.fulfill({ json: { grids, landmarks: [] } }));
  const listed = grids.map(({ name, township }, k) => ({ name, township, matters: k, lacks: k ? [] : ['people'], unheard: !k }));
  await page.route('**/v1/reports/villages?*', (route) => route.fulfill({ json: { villages: listed, bases: {} } }));
  await page.route('**/v1/reports/figures?*', (route) =>
    route.fulfill({ json: { all: figures(400), as_of: [], coverage: [], drills: 0, duplicates: 0, few: [], groupings: [group('township', towns), group('village', many(villages, '村'))] } }),
  );
  await page.goto(county.at('hancun-post', '/history?person=disp-li'));
  return page;
}

async function printed(page, name) {
  await page.emulateMedia({ media: 'print' });
  for (const word of ['打印', '导出 CSV', '退出登录']) assert.equal(await page.getByRole('button', { name: word }).count(), 0, word);
  assert.equal(await page.getByText('李静').isVisible(), false, 'no person stands on it');
  assert.equal(await page.evaluate(() => getComputedStyle(document.body).backgroundColor), 'rgb(255, 255, 255)');
  assert.equal(await sheetsPrinted(page, name), 1, `${name} is one sheet`);
}

before(async () => {
  [county, browser] = await Promise.all([County.start({ baseMap: false }), open()]);
});

after(async () => {
  await browser?.close();
  if (county) assert.equal(await county.stop(), 0, 'the county stops cleanly');
});

test('a township of thirty villages fits on one sheet', { timeout: 300_000 }, async () => {
  const page = await history('dark', 2, 30);
  await page.getByLabel('乡镇').selectOption('第1镇');
  await page.getByRole('heading', { name: /^第1镇 · \d{4}年\d+月$/ }).waitFor();
  const table = page.getByRole('region', { name: '各地' });
  await table.getByRole('row', { name: /^第30村/ }).waitFor();
  // One click sorts the column, another reverses the order.
  const first = () => table.getByRole('row').nth(3).getByRole('rowheader').textContent();
  assert.match(await first(), /^第30村/);
  await table.getByRole('button', { name: '事项' }).click();
  await table.getByRole('columnheader', { name: '事项' }).and(page.locator('[aria-sort="ascending"]')).waitFor();
  assert.match(await first(), /^第1村/);
  await printed(page, 'township');
  assert.ok(await page.getByRole('heading', { name: /^第1镇 · \d{4}年\d+月$/ }).isVisible());
  assert.ok(await table.getByRole('row', { name: /^第30村/ }).isVisible());
  await page.context().close();
});

test('a county of fifteen townships fits on one sheet; a longer list says how many are left out', { timeout: 300_000 }, async () => {
  const page = await history('light', 15, 26);
  await page.getByLabel('乡镇').selectOption('全县');
  await page.getByRole('heading', { name: /^全县 · / }).waitFor();
  await page.getByRole('rowheader', { name: /^第15镇/ }).waitFor();
  await printed(page, 'county');
  await page.context().close();

  const long = await history('light', 1, 60);
  await long.getByLabel('乡镇').selectOption('第1镇');
  await long.getByRole('rowheader', { name: /^第60村/ }).waitFor();
  await printed(long, 'long');
  assert.ok(await long.getByText('另有 29 个地方未印出').isVisible());
  await long.context().close();
});

test('each sheet of the manual prints on one page, black on white in the dark theme too', { timeout: 300_000 }, async () => {
  const page = await device(browser, { colorScheme: 'dark' }, strangers);
  await page.emulateMedia({ media: 'print' });
  for (const name of ['kiosk', 'kiosk.zh', 'phone', 'phone.zh', 'desk', 'desk.zh']) {
    await page.goto(county.at('hancun-post', `/manual/sheet-${name}.md`));
    const look = await page.locator('html[data-theme=dark] main').evaluate((main) => {
      const { color, fontSize } = getComputedStyle(main);
      return { color, large: parseFloat(fontSize) > 18, picture: main.querySelector('img').naturalWidth > 0 };
    });
    assert.deepEqual(look, { color: 'rgb(0, 0, 0)', large: true, picture: true }, name);
    await printed(page, `sheet-${name}`);
  }
  await page.context().close();
});

test('no page failed or sent a request to another host', () => {
  assert.deepEqual({ failures, strangers }, { failures: [], strangers: [] });
});
