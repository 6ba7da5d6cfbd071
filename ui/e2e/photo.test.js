// Photos from each page: with a clue on a phone, added at a kiosk, and required as evidence for a hazard.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { device, open } from './chromium.js';
import { tab, timeline } from './column.js';
import { County } from './county.js';
import { end, press, select } from './desk.js';
import { choose, raise } from './front.js';
import { message, messagesOf, openMessages } from './messages.js';
import { closeSheet, more } from './phone.js';
import { skipAll } from './receipt.js';
import { shot } from './shots.js';

const desk = { viewport: { width: 1440, height: 900 } };
const phone = { viewport: { width: 390, height: 844 }, hasTouch: true };
let county;
let browser;
let kiosk;
let li;
const strangers = [];

before(async () => {
  [county, browser] = await Promise.all([County.start({ baseMap: false }), open()]);
  kiosk = await at('xinzhuang', '/kiosk', desk);
  li = await at('hancun-post', '/dispatch?person=disp-li', desk);
});

after(async () => {
  await browser?.close();
  if (county) assert.equal(await county.stop(), 0, 'the county stops cleanly');
});

const at = async (station, path, size) => {
  const page = await device(browser, size, strangers);
  await page.goto(county.at(station, path));
  return page;
};
const detail = (page) => page.getByRole('region', { name: '警情详情' });
const queued = (page, name) => page.getByRole('region', { name: '警情队列' }).getByRole('button', { name });

/** A JPEG of 2,000 by 1,000 pixels, as a file from a camera. */
async function picture(page) {
  const url = await page.evaluate(() => {
    const c = document.createElement('canvas');
    c.width = 2000;
    c.height = 1000;
    const d = c.getContext('2d');
    d.fillStyle = '#2255aa';
    d.fillRect(0, 0, 2000, 1000);
    d.fillStyle = '#ffffff';
    d.font = '300px sans-serif';
    d.fillText('冀R·12345', 200, 600);
    return c.toDataURL('image/jpeg');
  });
  return { name: 'IMG_0001.JPG', mimeType: 'image/jpeg', buffer: Buffer.from(url.split(',')[1], 'base64') };
}

const attach = async (page, within) => {
  await within.getByLabel('拍照 / 选照片').and(within.locator('input')).setInputFiles(await picture(page));
  await within.getByRole('img', { name: '要发送的照片' }).waitFor();
};

/** Waits until the photo is shown at the size that stations store. */
async function thumbnail(where) {
  const image = where.getByRole('button', { name: '看大图' }).first().getByRole('img');
  await image.waitFor();
  await image.evaluate((e) => e.decode());
  assert.equal(await image.evaluate((e) => e.naturalWidth), 1600);
}

// This test comes first: an alarm would cover the kiosk.
test('a hazard is reported and resolved, with a photo each time', { timeout: 300_000 }, async () => {
  await choose(kiosk, 'fire_hazard');
  await kiosk.getByRole('button', { name: /电线电器/ }).click();
  await kiosk.getByRole('button', { name: '确认上报' }).click();
  await skipAll(kiosk);
  await attach(kiosk, kiosk.getByRole('form', { name: '给办事的人留言' }));
  await kiosk.getByRole('button', { name: '发送', exact: true }).click();
  await shot(kiosk, 'kiosk-photo');
  await kiosk.getByRole('button', { name: '回首页' }).click();

  await select(li, /容易着火的地方/);
  await openMessages(li);
  await thumbnail(messagesOf(li));
  const step = async (name, fill) => {
    await detail(li).getByRole('button', { name: '记进展', exact: true }).click();
    const form = li.getByRole('dialog');
    await form.getByLabel(/^\s*哪一步/).selectOption({ label: name });
    await fill(form);
    await form.getByRole('button', { name: '确定' }).click();
    await form.waitFor({ state: 'detached' });
  };
  await detail(li).getByRole('button', { name: '签收 A' }).click();
  await step('现场查看', (f) => f.getByLabel(/^\s*结果/).selectOption({ label: '属实' }));
  await step('责令整改', (f) => f.getByLabel(/^\s*期限/).fill('2030-01-01T10:00'));
  await step('复查', async (f) => {
    await f.getByLabel(/^\s*结果/).selectOption({ label: '已整改' });
    assert.equal(await f.getByRole('button', { name: '确定' }).isDisabled(), true, 'a recheck without its photo');
    await attach(li, f);
  });
  await (await timeline(li)).getByRole('listitem').filter({ hasText: '复查' }).first().waitFor();
  await end(li, '已整改');
  await detail(li).locator('.state').getByText('已结束', { exact: true }).waitFor();
  await shot(li, 'dispatch-recheck');
  assert.deepEqual(strangers, [], 'no other host was asked');
});

test('a clue with a photo moves the ring on the map', { timeout: 300_000 }, async () => {
  await raise(kiosk, 'missing');

  const officer = await at('zhangyong', '/patrol?person=grid-wu', phone);
  const sheet = officer.getByRole('main');
  const accept = officer.getByRole('button', { name: '我去' }).first();
  await accept.waitFor();
  await accept.click();
  await (await more(officer, '详细情况')).getByText(/可能已到/).first().waitFor();
  await closeSheet(officer);
  await sheet.getByRole('button', { name: '看到了', exact: true }).click();
  await officer.getByRole('button', { name: /说详细些/ }).click();
  const form = officer.getByRole('form', { name: '报线索' });
  await form.getByLabel('事发地点').check(); // the phone has no position
  await form.getByLabel('怎么走的').selectOption({ label: '电动三轮' });
  await form.getByLabel('去向').selectOption({ label: '东' });
  await form.getByLabel(/往什么地方去/).fill('县道');
  await form.getByLabel(/什么车/).fill('蓝色三轮，冀R·12345');
  await attach(officer, form);
  await shot(officer, 'patrol-clue', { fullPage: true });
  await form.getByRole('button', { name: '发送线索' }).click();

  await queued(li, /走丢了/).click();
  await tab(li, '分片');
  await detail(li).getByText(/按电动三轮算/).waitFor();
  await detail(li).getByText(/下一处：/).waitFor();
  await shot(li, 'dispatch-chase');
  await openMessages(li);
  await thumbnail(message(li, '蓝色三轮'));
  await messagesOf(li).getByRole('button', { name: '看大图' }).click();
  await li.getByRole('button', { name: '放上线索卡（群众可见）' }).click();
  await thumbnail(sheet); // 吴桂兰 sees her own photo; everybody sees the one on the card
  await shot(officer, 'patrol-chase', { fullPage: true });
  await li.keyboard.press('Escape');
  await officer.context().close();
});

// The witness has no account: one calls the police post, another uses the kiosk of the next village.
test('clues arrive by telephone and from a kiosk', { timeout: 300_000 }, async () => {
  await queued(li, /走丢了/).click();
  await openMessages(li);
  await press(li, '记线索');
  const form = li.getByRole('dialog');
  await form.getByRole('button', { name: '看到了' }).click();
  await form.getByLabel(/^\s*地名/).fill('韩村集市东门');
  await form.getByRole('button', { name: '发送线索' }).click();
  await message(li, '韩村集市东门').waitFor();

  const next = await at('zhangyong', '/kiosk', desk);
  await next.getByRole('button', { name: /^我见过/ }).click();
  await next.getByRole('button', { name: '看到了', exact: true }).click();
  await shot(next, 'kiosk-clue', { fullPage: true });
  await next.getByRole('button', { name: '发送线索' }).click();
  await next.getByText('谢谢，线索已收下').waitFor();
  await message(li, '张永村站').waitFor();
});
