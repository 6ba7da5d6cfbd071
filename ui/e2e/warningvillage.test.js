// A village with several warnings: its kiosk and its cadre's phone keep the order to move in front.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { violations } from './axe.js';
import { assertFrame } from './inview.js';
import { inSmallCounty, narrow } from './seats.js';
import { shot } from './shots.js';

const button = (within, name) => within.getByRole('button', { name, exact: typeof name === 'string' });

/** Checks a phone's screen in large text and at the usual size. */
async function look(phone, name, locators) {
  for (const viewport of [{ width: 277, height: 492 }, narrow.viewport]) {
    await phone.setViewportSize(viewport);
    await assertFrame(phone, 'phone', locators);
    await shot(phone, name);
  }
  assert.deepEqual(await violations(phone), []);
}

/** Gives the post a text platform. link is the first address of a phone's page that it is handed. */
async function connectPlatform(county, t) {
  const server = createServer(async (request, response) => {
    const found = (await text(request)).match(/https:[^"\s]+\/patrol/);
    if (found) server.emit('link', found[0]);
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close());
  const secret = join(county.home, 'webhook.secret');
  await writeFile(secret, `whsec_${Buffer.alloc(32, 7).toString('base64')}`, { mode: 0o600 });
  await county.configure('hancun-post', `carriers:\n  webhook: http://127.0.0.1:${server.address().port}\n  webhook_secret: ${secret}\n`);
  return { link: once(server, 'link') };
}

inSmallCounty((seats) => {
  test('neither a drill nor an end covers an order to move, and its new words are asked about again', { timeout: 400_000 }, async (t) => {
    const { county } = seats;
    const platform = await connectPlatform(county, t);
    const tian = await seats.phone('cadre-tian'); // at the post, though his village has a box
    const kiosk = await seats.kiosk({ viewport: { width: 1024, height: 768 } });
    const desk = await county.as('township-qi');
    const village = (await desk.get('/v1/warnings/villages')).villages.find((v) => v.name === '辛屯村').id;
    const now = Math.floor(Date.now() / 1000);
    const terms = { hazard: 'flash_flood', level: 'orange', issuer: '县防指', advice: '沟边住户马上到村小学', move: true, until: now + 3600, villages: [village] };
    const issued = now - 1800;
    const order = await desk.post('/v1/warnings', { terms: { ...terms, issued } });
    const asks = tian.getByRole('alertdialog');
    await asks.getByText(`${new Date((issued + 8 * 3600) * 1000).toISOString().slice(11, 16)} 发布`).waitFor();
    assert.deepEqual(await platform.link, [county.at('hancun-post', '/patrol')]);
    await button(asks, '收到').click();

    // A red drill asks from a bar, and leaves him his order.
    await desk.post('/v1/warnings', { terms: { ...terms, hazard: 'flood', level: 'red', drill: true, advice: '这是演练，不用转移' } });
    await look(tian, 'drill', [button(tian, '请回“收到”'), tian.getByText(terms.advice)]);
    assert.equal(await asks.count(), 0);
    await button(tian, '请回“收到”').click();
    await look(tian, 'drill-opened', [tian.getByText('仍然有效：山洪橙色预警（要转移）'), button(tian, '收到')]);
    await button(tian, '收到').click();
    await button(tian, '返回').click();
    await button(tian, /^山洪橙色预警/).click();

    // The end of a duplicate is no all-clear.
    const twin = await desk.post('/v1/warnings', { terms: { ...terms, level: 'red', move: false } });
    await button(kiosk, /^山洪橙色预警 \+2/).waitFor();
    await desk.post(`/v1/warnings/${twin.id}/steps`, { version: 1, step: 'end' });
    await look(tian, 'ended', [tian.getByText(/已解除.*仍然有效：山洪橙色预警（要转移）/)]);
    await button(kiosk, /^山洪橙色预警 \+1/).getByText(terms.advice).waitFor();

    await desk.post(`/v1/warnings/${order.id}`, { version: 1, terms: { ...terms, issued, advice: '村小学进水了，改去粮站' } });
    await look(tian, 'changed', [asks.getByText('内容有变'), asks.getByText('改去粮站'), button(asks, '收到')]);
    const lacking = async () => (await desk.get(`/v1/warnings/${order.id}/roll`)).warning.tally.lacks_words;
    const answered = tian.waitForResponse((r) => r.url().endsWith('/answers') && r.request().method() === 'POST');
    await button(asks, '收到').click();
    assert.equal((await answered).request().postDataJSON().version, 2);
    assert.equal(await lacking(), undefined);
    await button(tian, '返回').click();
    await look(tian, 'first-page', [button(tian, /^山洪橙色预警有更新/)]);

    await button(kiosk, '大字').click();
    const shown = button(kiosk, /^山洪橙色预警有更新/);
    await assertFrame(kiosk, 'kiosk', [shown, button(kiosk, /紧急求助/)]);
    await shot(kiosk, 'kiosk');
    await shown.click();
    await kiosk.getByRole('article').filter({ hasText: '解除' }).getByText(/仍然有效/).waitFor();
    await shot(kiosk, 'kiosk-all');

    // An alarm that nobody dismisses does not hide the order.
    await button(kiosk, /返回/).click();
    await shown.waitFor();
    await (await county.as('disp-li')).post('/v1/alerts', { category: 'fire', place: { lon: 116.4956, lat: 39.3204 } });
    await assertFrame(kiosk, 'kiosk', [button(kiosk, '知道了'), shown]);
    await shot(kiosk, 'kiosk-alarm');
    await button(kiosk, '知道了').click();
    await desk.post(`/v1/warnings/${order.id}/steps`, { version: 2, step: 'end' });
    await button(kiosk, /^山洪.色预警已解除 \+1/).waitFor(); // nor does a drill hide its end
  });
});
