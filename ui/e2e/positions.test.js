// No guess is shown as fact: a position has its age and accuracy, and minutes need a position.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test } from 'node:test';
import { violations } from './axe.js';
import { pressUnderName, showMap } from './firstpage.js';
import { closeSheet } from './phone.js';
import { inSmallCounty, narrow, onDuty, xinzhuang } from './seats.js';
import { shot } from './shots.js';

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
/** A position so many kilometres north of the village's kiosk. */
const north = (km, accuracy = 10) => ({ longitude: xinzhuang.lon, latitude: xinzhuang.lat + km / 111, accuracy });

inSmallCounty((seats) => {
  test('minutes appear only for somebody who has set off and has a position, which stays on', { timeout: 300_000 }, async () => {
    const [desk, phone] = [await seats.desk(), await seats.phone('vol-lin')];
    const detail = desk.getByRole('region', { name: '警情详情' });
    const chip = detail.getByRole('listitem').filter({ hasText: '林晓' });
    const people = detail.getByRole('list', { name: '应答' });
    const caller = await seats.county.as('disp-zhao');
    const raise = (place) => caller.post('/v1/alerts', { id: randomUUID(), category: 'fire', place, source: 'phone' });

    // No alarm has reached her, and nobody knows where she is.
    const far = await raise({ lon: xinzhuang.lon + 0.1, lat: xinzhuang.lat });
    const rows = desk.getByRole('region', { name: '警情队列' }).getByRole('button', { name: /火/ });
    await rows.click();
    await desk.mouse.move(640, 700); // the queue stands still under the pointer
    await desk.keyboard.press('d');
    await desk.getByRole('checkbox', { name: /林晓.*还没叫到，不知是否在线.*位置不明/ }).waitFor();
    assert.doesNotMatch(await desk.getByRole('dialog').innerText(), /\d (分钟|米|公里)/);
    await shot(desk, 'positions-candidates');
    await desk.keyboard.press('Escape');
    await caller.post(`/v1/incidents/${far.incident}/events`, { kind: 'cancelled', reason: '误报' });

    // The browser refuses the position. Her answer goes out all the same.
    const first = await raise({ ...xinzhuang, words: '麦场' });
    const alarm = phone.getByRole('alertdialog');
    await alarm.getByText(/麦场/).first().waitFor();
    assert.doesNotMatch(await alarm.innerText(), /您附近|离您|(步行|骑车) \d/);
    await press(alarm, '我去');
    await phone.getByText(/^定位未被允许.*网站设置/).waitFor();
    await rows.filter({ hasText: '1 人答应去' }).click();
    await chip.getByText('答应去，还没出发').waitFor();
    await shot(phone, 'positions-refused');
    assert.deepEqual(await violations(phone), []);
    const usual = phone.viewportSize();
    await phone.setViewportSize({ width: 260, height: 563 });
    await shot(phone, 'positions-refused');
    assert.ok((await phone.locator('p', { hasText: '定位未被允许' }).boundingBox()).width > 220, 'in large text the notice is a narrow column');
    await phone.setViewportSize(usual);
    await press(phone, '出发');
    await chip.getByText('在路上，位置不明').waitFor();

    await phone.context().grantPermissions(['geolocation']);
    await phone.context().setGeolocation(north(2, 1500));
    await press(phone, '使用设备定位');
    await chip.getByText(/位置不明.*很不准，误差 1.5 公里/).waitFor();
    await shot(desk, 'positions-coarse');
    await phone.context().setGeolocation(north(2));
    await chip.getByText(/\d 分钟/).waitFor();
    await people.getByText('刚刚 · 误差 10 米').waitFor();

    // She has not said how she travels, so the slower is promised. Her phone and the desk agree.
    const minutes = async (by, n) => {
      await phone.getByText(new RegExp(`${by} ${n} 分钟`)).waitFor();
      await chip.getByText(new RegExp(`(?<!\\d)${n} 分钟`)).waitFor();
    };
    await minutes('步行', '3[34]');
    await press(phone, '导航');
    await press(phone, '骑车去');
    await closeSheet(phone);
    await minutes('骑车', '7');
    await shot(phone, 'positions-travel');

    await press(phone, '返回');
    await phone.reload();
    await onDuty(phone);
    await phone.context().setGeolocation(north(1.5, 20));
    await people.getByText('误差 20 米').waitFor();
    await showMap(phone);
    const tap = () => phone.locator('.leaflet-container').click({ position: { x: 16, y: 100 } });
    await tap();
    await phone.context().setGeolocation(north(1, 30));
    await people.getByText('误差 30 米').waitFor();
    await shot(phone, 'positions-device');

    await pressUnderName(phone, '手动设位置');
    await tap();
    await phone.getByText('位置：手动设定').waitFor();
    await people.getByText('手动设定').first().waitFor();

    // The reloaded phone remembers that she rides, and says so when she sets off again.
    await press(phone, '使用设备定位');
    await people.getByText('误差 30 米').waitFor();
    await caller.post(`/v1/incidents/${first.incident}/events`, { kind: 'cancelled', reason: '误报' });
    await raise({ lon: xinzhuang.lon, lat: north(0.55).latitude, words: '柴垛' });
    await alarm.getByText('骑车 2 分钟').waitFor();
    await press(alarm, '我去');
    await press(phone, '出发');
    await desk.mouse.move(640, 700);
    await rows.filter({ hasText: '柴垛' }).click();
    await minutes('骑车', '[12]');
  });

  test('a report does not go out with the position of an earlier one', { timeout: 300_000 }, async () => {
    const page = await seats.page({ ...narrow, geolocation: north(1), permissions: ['geolocation'] });
    await page.goto(seats.county.at('xinzhuang', '/report'));
    const fire = () => page.getByRole('button', { name: /火/ }).last().click();
    async function send() {
      const [request] = await Promise.all([page.waitForRequest('**/v1/alerts'), press(page, '确认上报')]);
      return request.postDataJSON().place;
    }
    await fire();
    await press(page, '不在这里');
    await press(page, '用这部手机的位置');
    await page.getByText(/^已用这部手机的位置/).waitFor();
    assert.equal((await send()).lat, north(1).latitude);
    await press(page, '回首页');
    await fire();
    assert.equal((await send()).lat, undefined);
  });
});
