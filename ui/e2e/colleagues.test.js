// Police see each other, a searcher sees the leader alone, and an old position says so.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test } from 'node:test';
import { violations } from './axe.js';
import { inSmallCounty, xinzhuang } from './seats.js';
import { shot } from './shots.js';

const away = (east, north) => ({ lon: xinzhuang.lon + east / 86_020, lat: xinzhuang.lat + north / 111_195 });
const list = (page) => page.getByRole('region', { name: '谁在附近' });
const row = (page, text) => list(page).getByRole('listitem').filter({ hasText: text });

inSmallCounty((seats) => {
  test('a phone shows whom its person may see, for as long as he may', { timeout: 300_000 }, async () => {
    const wang = await seats.phone('officer-wang', { at: away(0, 0) });
    const sun = await seats.phone('officer-sun', { at: away(248, 248) });
    const lin = await seats.phone('vol-lin', { at: away(0, -600) });
    let [link, cut] = [undefined, false];
    await lin.routeWebSocket('**/v1/live', (socket) => (cut ? socket.close() : (link = socket).connectToServer()));
    for (const page of [wang, sun, lin]) {
      await page.evaluate(() => localStorage.setItem('hive.follows', 'true'));
      await page.reload();
    }
    await row(wang, /孙磊\s+东北 350 米/).waitFor();
    assert.equal(await list(wang).getByRole('listitem').count(), 1);
    assert.equal(await list(lin).count(), 0);

    const [desk, leader] = [await seats.county.as('disp-li'), await seats.county.as('officer-sun')];
    const { incident } = await desk.post('/v1/alerts', { id: randomUUID(), category: 'fire', place: away(-300, 0), source: 'phone' });
    const events = `/v1/incidents/${incident}/events`;
    for (const page of [wang, sun, lin]) {
      await page.getByRole('alertdialog').getByRole('button', { name: '我去', exact: true }).click();
      await page.getByRole('button', { name: /返回/ }).first().click();
    }
    await desk.post(events, { kind: 'led', person: leader.id });
    await row(lin, /带队 孙磊\s+北 880 米/).waitFor();
    assert.equal(await list(lin).getByRole('listitem').count(), 1);
    await row(wang, /林晓\s+南 600 米/).waitFor();
    await shot(wang, 'colleagues-officer');
    assert.deepEqual(await violations(wang), []);

    // Her phone is without a link for three minutes, and the alarm ends meanwhile.
    cut = true;
    await link.close();
    await lin.clock.setFixedTime(Date.now() + 180_000);
    await row(lin, /孙磊.*旧位置/).waitFor();
    await shot(lin, 'colleagues-stale');

    await desk.post(events, { kind: 'cancelled', reason: '误报' });
    await wang.locator('li', { hasText: /林晓\s+南/ }).waitFor({ state: 'detached' });
    cut = false;
    await lin.evaluate(() => window.dispatchEvent(new Event('online')));
    await lin.getByText('谁在附近').waitFor({ state: 'detached' });
  });
});
