// The first page of the kiosk and of a resident's phone, in a real county: a villager's words, large mode, and no English unasked.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { violations } from './axe.js';
import { bar, choose, front, more, raise, unfold } from './front.js';
import { assertFrame } from './inview.js';
import { isSent, more as besides, receipt, skipAll } from './receipt.js';
import { inSmallCounty, narrow, onDuty } from './seats.js';
import { shot } from './shots.js';

const upright = { viewport: { width: 720, height: 1280 } };
const button = (page, name) => page.getByRole('button', { name });
const titles = (part) => part.locator('button strong').allInnerTexts();
const english = async (page) => (await page.locator('body').innerText()).replace('English', '').match(/[A-Za-z]{3,}/g) ?? [];

/** The category of the alert that a page sends while the steps are taken. */
async function sent(page, steps) {
  const [answer] = await Promise.all([page.waitForResponse((r) => r.url().endsWith('/v1/alerts')), steps()]);
  assert.ok(answer.ok(), await answer.text());
  return answer.request().postDataJSON().category;
}

/** Fails if somebody has to scroll to see all of it, or if something lies over it. */
async function inSight(part) {
  const seen = await part.evaluate((e) => {
    const { left, right, top, bottom } = e.getBoundingClientRect();
    return [top + 4, bottom - 4].every((y) => e.contains(document.elementFromPoint((left + right) / 2, y)));
  });
  assert.ok(seen, `${await part.innerText()} is hidden`);
}

inSmallCounty((seats) => {
  async function phone() {
    const page = await seats.page(narrow);
    await page.goto(seats.county.kiosk('xinzhuang').replace('/kiosk', '/report'));
    return page;
  }

  for (const [name, open] of [['kiosk', () => seats.kiosk()], ['report', phone]])
    test(`${name}: the buttons say what has happened, in Chinese alone`, { timeout: 300_000 }, async () => {
      const page = await open();
      await button(front(page), /^村里的事/).waitFor();
      await shot(page, `buttons-${name}`);
      assert.deepEqual(await titles(front(page)), ['有人病了伤了', '着火了', '人不见了 被人带走了', '有人打人', '别的急事', '村里的事', ...(name === 'kiosk' ? ['查进度'] : [])]);
      assert.deepEqual([await english(page), await violations(page)], [[], []]);

      const sheet = page.getByRole('dialog');
      const behind = {};
      for (const [door, picture] of [['人不见了', 'missing'], ['有人打人', 'violence'], ['村里的事', 'village']]) {
        await button(front(page), new RegExp(`^${door}`)).click();
        await sheet.waitFor();
        behind[door] = (await titles(sheet)).join(' ');
        assert.deepEqual(await english(page), []);
        assert.doesNotMatch(await sheet.innerText(), /巡查任务|协助/);
        await shot(page, `buttons-${name}-${picture}`);
        await button(sheet, /返回/).click();
      }
      assert.equal(behind['人不见了'], '走丢了 被人带走了');
      assert.equal(behind['有人打人'], '打架、持械 家里人打人 性侵害');
      assert.match(behind['村里的事'], /路灯/);
      assert.doesNotMatch(behind['村里的事'], /打|车祸|偷|骗/);

      await choose(page, 'emergency');
      await button(sheet, '确认上报').waitFor();
      await shot(page, `buttons-${name}-form`);
      assert.equal(await sheet.getByRole('textbox').count(), 0, 'nothing to type');
      assert.doesNotMatch(await sheet.innerText(), /不写门牌|突发紧急/);
      await button(sheet, /返回/).click();
      for (const category of ['emergency', 'traffic', 'domestic_violence']) {
        assert.equal(await sent(page, () => raise(page, category)), category);
        await button(page, '回首页').click();
      }

      if (name === 'report') await page.reload();
      await choose(page, 'emergency');
      await sheet.getByRole('checkbox').check();
      await button(sheet, /^改报/).click();
      await sheet.getByRole('heading', { name: /车祸/ }).waitFor();
      assert.ok(await sheet.getByRole('checkbox').isChecked(), 'the report stays silent');
      assert.ok((await sheet.getByRole('checkbox').boundingBox()).y < (await button(sheet, '确认上报').boundingBox()).y);
      await button(sheet, /返回/).click();
      assert.equal(await button(page, /^(家庭暴力|家里人打人)/).count(), 0);

      await choose(page, 'security_hazard');
      await button(sheet, '沟井无盖').click();
      assert.equal(await sent(page, () => button(sheet, '确认上报').click()), 'security_hazard', 'without a day');
      await besides(page);
      await button(page, '报错了').waitFor();
      assert.equal(await page.getByText(/安排时间|改时间|取消预约/).count(), 0);
      await button(page, '回首页').click();

      await more(page, 'English');
      await page.getByRole('group', { name: 'What has happened?' }).getByRole('button', { name: /^Somebody is ill or hurt/ }).waitFor();
      await shot(page, `buttons-${name}-english`);
      await page.context().close();
    });

  test('English is gone for the next person at a kiosk, and the public board shows it on request', { timeout: 300_000 }, async () => {
    const page = await seats.kiosk();
    await more(page, 'English');
    await button(page, 'More').waitFor();
    await page.clock.install();
    await page.clock.fastForward(125_000);
    await button(page, '更多').waitFor();

    await page.goto(seats.county.kiosk('xinzhuang').replace('/kiosk', '/board'));
    assert.deepEqual(await english(page), []);
    await page.getByRole('link', { name: 'English' }).click();
    await page.getByText('In an emergency call 110.').waitFor();
    await page.context().close();
  });

  for (const [name, size] of [['lying', {}], ['upright', upright]])
    test(`large mode, ${name}, keeps place, photo and voice, and sends from the foot of the form`, { timeout: 300_000 }, async () => {
      const kiosk = await seats.kiosk(size);
      await onDuty(kiosk);
      // The alarms of the tests before are open, and take the screen one after the other.
      await kiosk.addLocatorHandler(kiosk.getByRole('alertdialog'), () => button(kiosk, '知道了').click(), { noWaitAfter: true });
      await button(kiosk, '大字').click();
      await shot(kiosk, 'buttons-large');
      assert.deepEqual(await kiosk.getByRole('banner').locator('h1, button.plain').evaluateAll((all) => all.filter((e) => e.scrollWidth > e.clientWidth).map((e) => e.innerText)), []);
      await inSight(button(front(kiosk), /^村里的事/));
      await choose(kiosk, 'emergency');
      await unfold(kiosk);
      await kiosk.getByLabel(/^具体位置.*哪一家/).fill('村北第二排 12 号');
      await shot(kiosk, 'buttons-large-form');
      const send = button(kiosk, '确认上报');
      await inSight(send);
      await inSight(kiosk.locator('label', { hasText: '悄悄报' }));
      const [form, box] = [await kiosk.getByRole('dialog').boundingBox(), await send.boundingBox()];
      assert.ok(form.y + form.height - box.y - box.height < 60, 'the button is at the foot');
      await send.click();
      await isSent(kiosk);
      await receipt(kiosk).getByText('有人病了伤了').first().waitFor();
      await shot(kiosk, 'buttons-large-receipt');
      await inSight(kiosk.locator('.number'));
      await button(kiosk, '按住说话').waitFor();
      await besides(kiosk, '拍照');
      await kiosk.locator('.photo').getByRole('button').first().waitFor();
      await shot(kiosk, 'buttons-large-photo');
      await kiosk.context().close();
    });

  test('a small phone without a code shows the first page and the forms whole, and sends a photo with a small matter', { timeout: 300_000 }, async () => {
    const page = await seats.page({ ...narrow, viewport: { width: 277, height: 492 } });
    await page.goto(seats.county.at('hancun-post', '/report'));
    const [sheet, send, police] = [page.getByRole('dialog'), button(page, '确认上报'), page.getByRole('link', { name: /^110/ })];
    const head = [sheet.getByRole('heading'), button(sheet, /返回/), send, police];
    await choose(page, 'emergency');
    await assertFrame(page, 'phone', [...head, sheet.locator('label', { hasText: '悄悄报' }), sheet.getByLabel('在哪个村？'), button(sheet, '用这部手机的位置')]);
    await shot(page, 'frame-phone-form');
    await button(sheet, /返回/).click();

    await choose(page, 'public_facility');
    await assertFrame(page, 'phone', [...head, sheet.getByLabel(/^情况/), button(sheet, '路灯、电线')]);
    assert.equal(await sheet.getByRole('checkbox').count(), 0);
    await button(sheet, '路灯、电线').click();
    await sheet.getByLabel('在哪个村？').selectOption('xinzhuang');
    await sheet.locator('.photo input').setInputFiles({ name: 'lamp.png', mimeType: 'image/png', buffer: await page.screenshot() });
    await sheet.getByRole('img', { name: '要发送的照片' }).waitFor();
    const [enclosed] = await Promise.all([page.waitForResponse((r) => r.url().endsWith('/events')), send.click()]);
    assert.ok(enclosed.ok(), await enclosed.text());
    await skipAll(page);
    await receipt(page).getByRole('button', { name: '看大图' }).waitFor();
    await button(page, '回首页').click();

    await assertFrame(page, 'phone', [...(await front(page).getByRole('button').all()), page.getByRole('list', { name: '我报过的' }), police]);
    await shot(page, 'frame-phone');
    await page.context().close();
  });

  // Last, because the post stays down.
  test('a kiosk that is cut off, with alarms open, fits 1024x768 in both sizes of type', { timeout: 300_000 }, async () => {
    const kiosk = await seats.kiosk({ viewport: { width: 1024, height: 768 } });
    await onDuty(kiosk);
    const li = await seats.county.as('disp-li');
    const answers = { vehicle: '红色三轮车，带绿色车篷，往南边张永村方向', person: '二十岁上下的女子，红棉袄，黑裤子，扎马尾，神情恍惚' };
    for (const category of ['abduction', 'fire', 'missing']) await li.post('/v1/alerts', { category, place: { grid: 'xinzhuang', words: '村西头' }, answers });
    const [card, sheet, red] = [kiosk.getByRole('alertdialog'), kiosk.getByRole('dialog'), kiosk.getByRole('complementary').getByRole('button')];
    const nearby = button(bar(kiosk), /附近还有 \d+ 件急事/);
    const inBothSizes = async (name, parts) => {
      for (const size of ['大字', '小字']) {
        await assertFrame(kiosk, 'kiosk', [...parts, red]);
        await shot(kiosk, `frame-${name}-${size === '大字' ? 'usual' : 'large'}`);
        await button(kiosk, size).click();
      }
    };

    await button(card, '我要上报').click();
    await nearby.click();
    await button(sheet, /被人带走了/).click();
    await inBothSizes('ringing', [card.getByRole('heading'), button(card, '我见过'), button(card, '知道了'), button(card, '我要上报'), nearby]);
    await button(card, '我要上报').click();
    const doors = await front(kiosk).getByRole('button').all();
    await inBothSizes('nearby', [...doors, nearby]);
    assert.equal(await kiosk.getByRole('button').count(), 10 + 1, 'ten controls and the bar');

    await seats.county.kill('hancun-post');
    await red.getByText('民警暂时收不到').waitFor({ timeout: 120_000 });
    // It takes turns with the alarms, in a bar as high as the taller of the two.
    await bar(kiosk).getByText(/^现在连不上派出所/).waitFor();
    await inBothSizes('cut', [...doors, bar(kiosk)]);
    await choose(kiosk, 'emergency');
    await inBothSizes('form', [sheet.getByRole('heading'), button(sheet, /返回/), sheet.locator('label', { hasText: '悄悄报' }), button(sheet, /^改报/), button(sheet, '确认上报')]);
    assert.deepEqual(await violations(kiosk), []);
    await kiosk.context().close();
  });
});
