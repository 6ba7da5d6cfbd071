// A village's review group asks to reopen what was resolved, and the desk answers. The phone is connected to the post.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { OwnCounty } from './own.js';
import { narrow, onDuty, wide } from './seats.js';
import { shot } from './shots.js';
import { touches } from './touches.js';

const post = 'hancun-post';

let county;
let browser;
before(async () => {
  county = await OwnCounty.start([post, 'xinzhuang'], ['xinzhuang']);
  browser = await open(county.home);
});
after(async () => {
  await browser?.close();
  await county?.stop();
});

test('the desk reopens a lamp and declines a service', { timeout: 300_000 }, async () => {
  const zhao = await county.as('disp-zhao');
  for (const [category, about, code] of [['service', 'subsidy', 'served'], ['public_facility', 'lamp', 'repaired']]) {
    const place = { lon: 116.5021, lat: 39.3212, words: '任秀英家门口' };
    const { incident } = await zhao.post('/v1/alerts', { category, place, answers: { about }, note: '任秀英来电' });
    await zhao.post(`/v1/incidents/${incident}/events`, { kind: 'resolved', code, words: '周敏办好了' });
  }

  const [strangers, failures] = [[], []];
  const [phone, desk] = [await device(browser, narrow, strangers), await device(browser, wide, strangers)];
  for (const page of [phone, desk]) page.on('pageerror', (e) => failures.push(String(e)));
  await county.enter(phone, post, '/patrol', 'review-meng');
  await county.enter(desk, post, '/dispatch', 'disp-li');
  await onDuty(desk);

  const [lamp, service] = [phone.getByRole('article', { name: '路灯、水电、路坏了 · 路灯、电线' }), phone.getByRole('article', { name: '开证明、办医保补贴', exact: true })];
  await lamp.getByText('已修复').waitFor();
  await lamp.getByText(/辛屯村/).waitFor();
  await service.getByText('按时办完').waitFor();
  assert.doesNotMatch(await phone.getByRole('main').innerText(), /任秀英|周敏|救助补贴/);
  assert.doesNotMatch(await service.innerText(), /辛屯/);
  await shot(phone, 'review-list');

  await touches(phone, 'Ask to reopen', async () => {
    await lamp.getByRole('button', { name: '提请重办' }).click();
    await lamp.getByLabel('哪里没办好？').fill('昨晚去看，<b>灯</b>还是不亮');
    await shot(phone, 'review-ask');
    assert.deepEqual(await violations(phone), []);
    await lamp.getByRole('button', { name: '送给调度台' }).click();
  });
  await lamp.getByText(/等调度台答复/).waitFor();
  assert.equal(await lamp.getByRole('button').count(), 0);

  await service.getByRole('button', { name: '提请重办' }).click();
  await service.getByLabel('哪里没办好？').fill('听说让人跑了三趟');
  await phone.reload();
  await service.getByRole('button', { name: '送给调度台' }).click();

  await desk.getByRole('button', { name: '提请重办 2' }).waitFor();
  await desk.reload();
  await onDuty(desk);
  await desk.getByRole('button', { name: '提请重办 2' }).click();
  const request = desk.getByRole('region', { name: '下一步' }).filter({ hasText: '孟庆和 提请重办' });
  await desk.locator('[data-queue]').getByRole('button', { name: /开证明、办医保补贴/ }).click();
  await request.getByText('听说让人跑了三趟').waitFor();
  await request.getByRole('button', { name: '不重办' }).click();
  await request.getByLabel(/为什么不重办/).fill('已回访，材料一次办齐');
  await shot(desk, 'review-desk');
  assert.deepEqual(await violations(desk), []);
  await request.getByRole('button', { name: '答复评议组' }).click();
  await desk.getByRole('button', { name: '提请重办 1' }).waitFor();

  await desk.locator('[data-queue]').getByRole('button', { name: /路灯、水电、路坏了/ }).click();
  await request.getByText('昨晚去看，<b>灯</b>还是不亮').waitFor();
  await request.getByRole('button', { name: /重办/ }).first().click();
  await desk.getByRole('dialog').getByRole('textbox').fill('灯还不亮');
  await desk.getByRole('dialog').getByRole('button', { name: /^确/ }).click();
  await desk.getByRole('button', { name: '提请重办 0' }).waitFor();

  await phone.reload();
  await lamp.getByText(/已发回重办/).waitFor();
  await service.getByText('已回访，材料一次办齐').waitFor();
  await shot(phone, 'review-answered');
  assert.deepEqual([strangers, failures], [[], []]);
});
