// An admin records what loudspeakers and calls say, listens to it, replaces it and removes it.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { County } from './county.js';
import { shot } from './shots.js';
import { recordPhrase } from './voice.js';

let county;
let browser;
before(async () => {
  county = await County.start({ baseMap: false });
  browser = await open();
});
after(async () => {
  await browser?.close();
  if (county) assert.equal(await county.stop(), 0, 'the county stops cleanly');
});

test('a phrase is recorded, heard, replaced and removed', { timeout: 300_000 }, async () => {
  const [strangers, failures] = [[], []];
  const page = await device(browser, { viewport: { width: 1280, height: 900 } }, strangers);
  page.on('pageerror', (e) => failures.push(String(e)));
  await county.enter(page, 'hancun-post', '/admin', 'admin-yu');
  const button = (name) => page.getByRole('button', { name, exact: true });
  const rows = page.getByRole('region', { name: '要录的话' }).getByRole('listitem');
  const fire = rows.filter({ hasText: '火情' });
  const present = page.getByRole('group', { name: '现在的录音' });
  await button('喇叭和电话').click();

  await fire.getByText('没录').click();
  await recordPhrase(page);
  await fire.getByText('已录').waitFor();
  await present.getByText(/^[1-7] 秒$/).waitFor();
  await page.getByRole('group', { name: /^试听整段广播/ }).getByText(/^\d+ 秒$/).waitFor();
  await shot(page, 'admin-speaker');
  assert.deepEqual(await violations(page), []);

  // Nobody stops this take: it ends at the longest that a station accepts.
  await button('说一段话').click();
  await button('换成这段录音').click();
  await present.getByText('8 秒').waitFor();

  await page.getByRole('checkbox', { name: /只看没录的/ }).check();
  await fire.waitFor({ state: 'detached' });
  await button('删除录音').click();
  await button('确定').click();
  await fire.getByText('没录').waitFor();

  const keys = rows.filter({ hasText: '按键提示' });
  assert.equal(await keys.count(), 0, 'a county without a line is not asked for its words');
  await page.getByRole('radio', { name: '电话线路' }).check();
  await keys.getByText('没录').click();
  await page.getByRole('heading', { name: '能去请按 1，去不了请按 2。' }).waitFor();
  await recordPhrase(page);
  await present.getByText(/^[1-7] 秒$/).waitFor();
  await button('下一句没录的').click();
  await page.getByRole('heading', { name: /^这一起不用去了/ }).waitFor();
  await shot(page, 'admin-line-words');
  assert.deepEqual(await violations(page), []);

  await page.getByRole('searchbox', { name: /^找事由/ }).fill('曹家务乡 仙人');
  assert.deepEqual(await rows.locator('strong').allTextContents(), ['在仙人桥村']);

  // The stations page leads straight to the line's list.
  await button('底图').click();
  await page.evaluate(() => (location.hash = 'speaker.tab/line'));
  await keys.getByText('已录').waitFor();
  assert.deepEqual({ failures, strangers }, { failures: [], strangers: [] });
});
