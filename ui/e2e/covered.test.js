// The ground that a searcher walks reaches the desk with her consent, also from a time without a link, and ends with the alarm.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test } from 'node:test';
import { violations } from './axe.js';
import { particulars } from './column.js';
import { select } from './desk.js';
import { closeSheet, more } from './phone.js';
import { inSmallCounty, onDuty, xinzhuang } from './seats.js';
import { shot } from './shots.js';
import { until } from './until.js';

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const stored = (page) => page.evaluate(() => localStorage.getItem('hive.walks'));

inSmallCounty((seats) => {
  test('a searcher marks the ground that she walks', { timeout: 300_000 }, async () => {
    // She stands in the middle of a square, and each step takes her into the next one to the north.
    const at = (steps) => ({ lon: xinzhuang.lon + 0.002125, lat: xinzhuang.lat + 0.000125 + steps / 4000 });
    const [desk, phone] = [await seats.desk(), await seats.phone('vol-lin', { at: at(0) })];
    await phone.clock.install();
    await phone.reload();
    await onDuty(phone);
    let steps = 0;
    async function walk(n) {
      for (let k = 0; k < n; k++) {
        await phone.clock.fastForward(7000);
        const { lon, lat } = at(++steps);
        await phone.context().setGeolocation({ longitude: lon, latitude: lat, accuracy: 8 });
        await until(() => phone.evaluate((text) => Object.values(sessionStorage).some((v) => v.includes(text)), `"lat":${lat}`));
      }
    }
    const dispatcher = await seats.county.as('disp-zhao');
    const { incident } = await dispatcher.post('/v1/alerts', { id: randomUUID(), category: 'missing', place: xinzhuang, source: 'phone' });
    await press(phone.getByRole('alertdialog'), '我去');
    await select(desk, /走丢了/);
    const details = await particulars(desk);

    await more(phone, '走过的地方');
    await phone.getByText('把您走过的地方标在地图上吗？').waitFor();
    await walk(2);
    assert.equal(await stored(phone), null);
    await phone.getByRole('button', { name: '同意标出' }).scrollIntoViewIfNeeded();
    await shot(phone, 'covered-question');
    assert.deepEqual(await violations(phone), []);
    await press(phone, '同意标出');
    await walk(4);
    await phone.clock.fastForward(15_000);
    await details.getByText('有人走过，约 3.6 亩').waitFor(); // four squares

    await press(phone, '返回');
    await phone.context().setOffline(true);
    await walk(6);
    await phone.context().setOffline(false);
    await phone.reload();
    await onDuty(phone);
    await details.getByText('有人走过，约 9 亩').scrollIntoViewIfNeeded();
    await shot(desk, 'covered-desk');
    await phone.getByRole('button', { name: /走丢了.*答应去/ }).click();
    await (await more(phone, '走过的地方')).getByRole('button', { name: '停止标出' }).waitFor();
    await closeSheet(phone);
    await shot(phone, 'covered-own');
    assert.equal(await phone.getByText(/有人走过/).count(), 0);

    const address = phone.url();
    await phone.goto('about:blank');
    await dispatcher.post(`/v1/incidents/${incident}/events`, { kind: 'stood_down' });
    await details.getByText(/有人走过/).waitFor({ state: 'detached' });
    await phone.goto(address);
    await until(async () => (await stored(phone)) === null);
  });
});
