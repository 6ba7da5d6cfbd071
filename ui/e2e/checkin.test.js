// A volunteer works alone with a check-in timer, as her phone, an officer's phone and the desk show it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { violations } from './axe.js';
import { proposal, tab } from './column.js';
import { closeSheet, more } from './phone.js';
import { inSmallCounty, onDuty, xinzhuang } from './seats.js';
import { shot } from './shots.js';

const button = (within, name) => within.getByRole('button', { name, exact: true });

async function callsInVain(page) {
  await page.getByRole('button', { name: /需要支援/ }).focus();
  await page.keyboard.down('Enter');
  await page.getByText('派出所收不到，请打 110').waitFor();
  await page.keyboard.up('Enter');
  assert.equal(await page.getByRole('link', { name: '拨打 110' }).getAttribute('href'), 'tel:110');
}

inSmallCounty((seats) => {
  test('a timer is set, renewed without a link, missed, answered, and stopped by the desk', { timeout: 300_000 }, async () => {
    const [api, lin] = [await seats.county.as('disp-li'), await seats.county.as('vol-lin')];
    const phone = await seats.phone('vol-lin', { at: xinzhuang });
    const { incident } = await api.post('/v1/alerts', { category: 'fire', place: { ...xinzhuang, words: '老槐树下' } });
    const events = `/v1/incidents/${incident}/events`;
    const bar = phone.getByRole('region', { name: /^定时报平安/ });

    await button(phone, '我去').click();
    await button(phone, '定时报平安').waitFor();
    assert.ok((await button(phone, '定时报平安').boundingBox()).y < 400, 'the timer is offered without scrolling');
    await button(phone, '定时报平安').click();
    await shot(phone, 'checkin-choose');
    await phone.route(`**${events}`, (route) => route.abort());
    await button(phone, '30 分钟').click();
    await bar.getByText('计时还没开始').waitFor();
    await phone.unroute(`**${events}`);
    await button(phone, '30 分钟内报平安').waitFor();
    await shot(phone, 'checkin-running');

    // The alarm ends while she is still out. Her timer goes on, also after a reload.
    await api.post(events, { kind: 'stood_down', reason: '火已灭' });
    await button(phone.getByRole('dialog'), '我没事，结束计时').waitFor();
    await shot(phone, 'checkin-ended');
    await button(phone.getByRole('dialog'), '知道了').click();
    await phone.reload();
    await onDuty(phone);
    await bar.getByText(/还剩 2\d 分/).waitFor();

    await phone.evaluate(() => (navigator.vibrate = () => (window.vibrated = true)));
    await lin.post(events, { kind: 'checked_in', minutes: 2 });
    await bar.getByText('快到点了').waitFor();
    await phone.waitForFunction(() => document.documentElement.dataset.tone === 'assigned' && window.vibrated);
    await phone.route(`**${events}`, (route) => route.abort());
    await bar.getByRole('button', { name: /^我没事/ }).click();
    await bar.getByText('到点仍会叫支援').waitFor();
    await shot(phone, 'checkin-waiting');
    await phone.unroute(`**${events}`);
    await bar.getByText('到点仍会叫支援').waitFor({ state: 'detached' });

    const [desk, officer] = await Promise.all([seats.desk(), seats.phone('officer-wang', { at: xinzhuang })]);
    await lin.post(events, { kind: 'checked_in', minutes: 0.05 });
    const call = officer.getByRole('alertdialog', { name: '同事到点没报平安' });
    await call.getByText('不是本人按的').waitFor();
    await call.getByText('林晓').waitFor();
    await shot(officer, 'checkin-officer');
    await desk.getByRole('alert').filter({ hasText: '到点没报平安' }).getByRole('button', { name: '查看' }).click();
    await (await tab(desk, '人')).getByText(/没报平安，已叫支援/).waitFor();
    const missed = desk.getByRole('region', { name: '林晓 到点没报平安' });
    await missed.getByRole('button', { name: /^派/ }).waitFor();
    assert.ok((await missed.boundingBox()).y < (await desk.getByRole('tablist').boundingBox()).y, 'the call stands in the head');
    await shot(desk, 'checkin-desk');
    await bar.getByText('已替您叫支援').waitFor();
    await shot(phone, 'checkin-called');
    assert.deepEqual(await violations(phone), []);

    await bar.getByRole('button', { name: /^我没事\s*结束计时/ }).click();
    const fine = officer.getByRole('alertdialog', { name: '同事已报平安' });
    await fine.getByText(/本人 \d\d:\d\d 已报平安/).waitFor();
    await shot(officer, 'checkin-fine');
    await button(fine, '知道了').click();
    await desk.getByRole('status').filter({ hasText: /林晓 \d\d:\d\d 已报平安/ }).waitFor();
    await bar.waitFor({ state: 'detached' });

    // The desk closes the incident while her page is closed.
    await lin.post(events, { kind: 'checked_in', minutes: 60 });
    await desk.getByText(/前报平安$/).waitFor();
    await bar.getByText(/还剩 \d+ 分/).waitFor();
    await phone.goto('about:blank');
    await api.post(events, { kind: 'cancelled', reason: '测试' });
    await phone.goto(seats.county.at('hancun-post', '/patrol'));
    await bar.getByText('报平安的计时停了').waitFor();
    await shot(phone, 'checkin-stopped');

    // An officer who is on the alarm already answers her call.
    const second = `/v1/incidents/${(await api.post('/v1/alerts', { category: 'fire', place: xinzhuang })).incident}/events`;
    await api.post(second, { kind: 'assigned', person: lin.id }); // her reloaded page may have no position yet
    await (await seats.county.as('officer-wang')).post(second, { kind: 'en_route' });
    await phone.getByRole('alertdialog').locator('button.act').click();
    await (await more(phone, '人和带队')).getByText('王强').first().waitFor();
    await closeSheet(phone);
    await lin.post(second, { kind: 'support_requested', place: { lon: 116.504, lat: 39.322 } });
    const helpers = phone.getByRole('status', { name: '来支援您的人' });
    await helpers.getByText('还没有人应答').waitFor();
    await officer.getByRole('alertdialog').getByText('最后位置').waitFor();
    await officer.getByRole('alertdialog').locator('a[href^="tel:"]').waitFor();
    await shot(officer, 'checkin-call');
    await button(officer.getByRole('alertdialog'), '我去支援').click();
    await helpers.getByText('王强').waitFor();
    await officer.getByText('已告诉大家您去支援').waitFor();
    await shot(officer, 'checkin-going');
    assert.deepEqual(await violations(officer), []);

    // She settles the call, and it stops ringing at the desk.
    const ringing = desk.getByRole('alert').filter({ hasText: '林晓 请求支援' });
    await ringing.waitFor();
    await button(helpers, '没事了').click();
    await button(helpers, '对，不用来了').click();
    await officer.getByText(/林晓 \d\d:\d\d 说没事了/).waitFor();
    await ringing.waitFor({ state: 'detached' });

    // She calls again. The desk sends somebody, is asked before closing, and settles the call.
    const liu = await seats.phone('aux-liu', { at: xinzhuang });
    await lin.post(second, { kind: 'support_requested', place: { lon: 116.504, lat: 39.322 } });
    await button(liu, '收到').click();
    await button(ringing, '查看').click();
    const open = desk.getByRole('region', { name: '林晓 请求支援' });
    await open.getByText('还没有人应答').waitFor();
    await proposal(desk, '刘洋').click();
    await liu.getByText('派您去支援同事').waitFor();
    await helpers.getByText('还没有人应答').waitFor();
    await liu.getByRole('alertdialog').locator('button.act').click();
    await helpers.getByText('刘洋').waitFor();
    await shot(desk, 'support-desk');
    await desk.getByRole('button', { name: /^结束/ }).click();
    await desk.getByRole('dialog').getByText('林晓 的求援还没处理完').waitFor();
    assert.ok(await desk.getByLabel('已确认人没事').evaluate((box) => box.validity.valueMissing));
    await desk.keyboard.press('Escape');
    await officer.getByRole('alertdialog').waitFor();
    await button(open, '已处理').click();
    await helpers.getByText('值班室已处理').waitFor();
    await officer.getByRole('alertdialog').waitFor({ state: 'detached' });

    // The officer reloads without a link, and keeps his task.
    await officer.routeWebSocket('**/v1/live', (socket) => socket.close());
    await officer.route('**/v1/**', (route) => route.abort());
    await officer.reload();
    await officer.getByText('不知道有没有急事').waitFor();
    await officer.getByRole('main').getByRole('button', { name: /火/ }).click();
    await button(officer, '到了').waitFor();
    await callsInVain(officer);
    await shot(officer, 'support-offline');

    // Her village's station loses the post.
    const cutOff = await seats.page({ viewport: phone.viewportSize() });
    await seats.county.enter(cutOff, 'xinzhuang', '/patrol', 'vol-lin');
    await cutOff.getByRole('main').getByRole('button', { name: /火/ }).click();
    await seats.county.kill('hancun-post');
    await cutOff.getByText('现在连不上派出所，只能叫到村里人').waitFor({ timeout: 60_000 });
    await callsInVain(cutOff);
    await shot(cutOff, 'support-cut-off');
  });
});
