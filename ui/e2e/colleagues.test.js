// Police see each other, a searcher sees the leader alone, and an old position says so. A grid worker has no map, but fifteen matters.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test } from 'node:test';
import { violations } from './axe.js';
import { showMap } from './firstpage.js';
import { assertFrame } from './inview.js';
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
    await showMap(lin);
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
    await Promise.all([wang, sun, lin].map((page) => page.context().close()));
  });

  test('fifteen matters and a ringing alarm fit a phone, also in large text', { timeout: 300_000 }, async () => {
    const [ren, zhou, desk] = [await seats.county.as('villager-ren'), await seats.county.as('grid-zhou'), await seats.county.as('disp-li')];
    await seats.county.as('power-shi');
    const taken = { kind: 'accepted' };
    const begun = [taken, { kind: 'en_route' }];
    const matters = [
      [2, 'fire_hazard', '楼道里给电动车充电', []],
      [5, 'security_hazard', '机井没有井盖，孩子们放学常在旁边玩', begun],
      [5, 'errand', '帮李奶奶买降压药', [taken]],
      [3, 'public_facility', '小学门口的路灯不亮', [taken, { kind: 'referred', department: 'power', reason: '请修一下' }]],
    ];
    for (const [n, category, note, events] of matters) {
      for (let k = 1; k <= n; k++) {
        const { incident } = await ren.post('/v1/alerts', { category, note, place: { grid: 'xinzhuang', words: `北街 ${k} 号` } });
        for (const event of events) await zhou.post(`/v1/incidents/${incident}/events`, event);
      }
    }
    const phone = await seats.phone('grid-zhou', { at: away(0, 300) });
    const button = (name) => phone.getByRole('button', { name });
    const untaken = phone.getByRole('region', { name: '还没人接' }).getByRole('button');
    await button('使用设备定位').click();
    await button('过几天再办 5').waitFor();
    const always = [button('周敏'), phone.getByRole('switch', { name: '值守中' }), untaken.first(), untaken.last(), button('记一件事'), button('报急事')];
    await shot(phone, 'first-page');
    await assertFrame(phone, 'phone', [...always, phone.getByText('15 件事'), button(/机井/).last(), button('过几天再办 5'), button('等别人答复 3')]);
    assert.equal(await phone.locator('.leaflet-container').count(), 0);
    assert.equal(await button(/降压药/).count(), 0, 'what can wait is folded');
    assert.deepEqual(await violations(phone), []);
    await button('过几天再办 5').click();
    await button(/降压药.*还剩/).first().waitFor();

    await phone.setViewportSize({ width: 277, height: 492 });
    await phone.getByRole('main').evaluate((list) => list.scrollTo(0, 0));
    await shot(phone, 'first-page-large');
    await assertFrame(phone, 'phone', [...always, button(/机井/).first()]);
    await button('报急事').click();
    await shot(phone, 'doors-large');
    await assertFrame(phone, 'phone', ['有人病了伤了', '着火了', '被人带走了', '有人打人', '别的急事'].map((name) => phone.getByRole('dialog').getByRole('button', { name: new RegExp([...name].join(' ?')) })));
    await button('关闭').click();

    const answers = { person: '二十来岁女子，红棉袄，被推上蓝三轮' };
    const { incident } = await desk.post('/v1/alerts', { category: 'abduction', place: { ...away(-300, 0), words: '村西头' }, source: 'phone', answers });
    const alarm = phone.getByRole('alertdialog');
    await alarm.getByText(/红棉袄/).waitFor();
    await shot(phone, 'ringing-large');
    await assertFrame(phone, 'phone', [alarm.getByRole('heading'), alarm.getByText(/村西头/).first(), alarm.getByText(/红棉袄/), alarm.getByText(/不要追赶/), ...['我去', '我见过', '去不了'].map((name) => alarm.getByRole('button', { name }))]);
    await button('我去').click();

    const wang = await seats.phone('officer-wang', { at: away(0, 0), viewport: { width: 277, height: 492 } });
    await wang.getByRole('alertdialog').waitFor();
    await zhou.post(`/v1/incidents/${incident}/events`, { kind: 'support_requested', place: away(0, 300) });
    const call = wang.getByRole('alertdialog', { name: '同事请求支援' });
    await call.waitFor();
    await shot(wang, 'support-large');
    await assertFrame(wang, 'phone', [call.getByText('周敏').first(), call.getByRole('link').first(), call.getByRole('button', { name: '我去支援' }), call.getByRole('button', { name: '收到' })]);
    await desk.post(`/v1/incidents/${incident}/events`, { kind: 'cancelled', reason: '误报' });
    await phone.getByRole('dialog').waitFor();
    await shot(phone, 'ended-large');
    await assertFrame(phone, 'phone', [phone.getByRole('dialog').getByRole('heading'), phone.getByRole('dialog').getByRole('button', { name: '知道了' })]);
  });
});
