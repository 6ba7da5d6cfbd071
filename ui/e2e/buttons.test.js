// The first page of the kiosk and of a resident's phone, in a real county: a villager's words, large mode, and no English unasked.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { violations } from './axe.js';
import { choose, front, raise } from './front.js';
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
      assert.deepEqual(await titles(front(page)), ['有人病了伤了', '着火了', '人不见了', '有人打人', '偷抢、闹事', '要人帮忙', '别的急事', '村里的事', '提建议', '跑腿代办']);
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
      assert.doesNotMatch(await sheet.innerText(), /不写门牌|突发紧急/);
      await button(sheet, /返回/).click();
      for (const category of ['emergency', 'traffic', 'domestic_violence']) {
        assert.equal(await sent(page, () => raise(page, category)), category);
        await button(page, '完成').click();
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
      await button(page, '报错了').waitFor();
      assert.equal(await page.getByText(/安排时间|改时间|取消预约/).count(), 0);
      await button(page, '完成').click();

      await button(page, 'English').click();
      await page.getByRole('group', { name: 'What has happened?' }).getByRole('button', { name: /^Somebody is ill or hurt/ }).waitFor();
      await shot(page, `buttons-${name}-english`);
      await page.context().close();
    });

  test('English is gone for the next person at a kiosk, and the public board shows it on request', { timeout: 300_000 }, async () => {
    const page = await seats.kiosk();
    await button(page, 'English').click();
    await button(page, '中文').waitFor();
    await page.clock.install();
    await page.clock.fastForward(125_000);
    await button(page, 'English').waitFor();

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
      await kiosk.getByLabel(/^具体位置.*哪一家/).fill('村北第二排 12 号');
      await shot(kiosk, 'buttons-large-form');
      const send = button(kiosk, '确认上报');
      await inSight(send);
      await inSight(kiosk.locator('label', { hasText: '悄悄报' }));
      const [form, box] = [await kiosk.getByRole('dialog').boundingBox(), await send.boundingBox()];
      assert.ok(form.y + form.height - box.y - box.height < 60, 'the button is at the foot');
      await send.click();
      await kiosk.getByRole('region').getByText('有人病了伤了').first().waitFor();
      await button(kiosk, '拍照或说话补充').waitFor();
      await shot(kiosk, 'buttons-large-receipt');
      await inSight(kiosk.locator('.number'));
      await button(kiosk, '拍照或说话补充').click();
      await kiosk.locator('form .voice').getByRole('button').first().waitFor();
      await kiosk.locator('form .photo').getByRole('button').first().waitFor();
      await shot(kiosk, 'buttons-large-voice');
      await kiosk.context().close();
    });
});
