// People and their devices in a real county: a change of dispatcher at a desk, one person with several phones, several
// people on one phone, a lost phone, and accessibility.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { allButColours, inChinese, inEnglish, violations } from './axe.js';
import { device, open } from './chromium.js';
import { timeline } from './column.js';
import { fromHeader, sayWhere, select } from './desk.js';
import { beFirst, enrolPhone, invite, inviteAgain, password, phone, setPassword } from './enrol.js';
import { front, more, raise } from './front.js';
import { isSent } from './receipt.js';
import { OwnCounty } from './own.js';
import { shot } from './shots.js';

const desk = { viewport: { width: 1440, height: 900 } };
const village = { longitude: 116.48722, latitude: 39.31369 };

let county;
let browser;
let admin;
const strangers = [];
const failures = [];

const at = async (options, url) => {
  const page = await device(browser, options, strangers);
  page.on('pageerror', (e) => failures.push(`${page.url()}: ${e}`));
  if (url) await page.goto(url);
  return page;
};
const mobile = { ...phone, geolocation: village };

before(async () => {
  county = await OwnCounty.start(['hancun-post', 'xinzhuang', 'zhangyong']);
  browser = await open(county.home);
  admin = await at(desk);
  await beFirst(admin, county.first);
});

after(async () => {
  await browser?.close();
  await county?.stop();
});

async function raiseAt(station, category) {
  const kiosk = await at(desk, county.kiosk(station));
  await raise(kiosk, category);
  await isSent(kiosk);
  await kiosk.context().close();
}

test('a dispatcher takes over a desk in one step, and the input stays', { timeout: 300_000 }, async () => {
  const li = await invite(admin, { name: '李静', station: '韩村镇派出所', role: '调度员' });
  const zhao = await invite(admin, { name: '赵海', station: '韩村镇派出所', role: '调度员' });
  const skill = (name) => admin.getByRole('group', { name: '技能' }).getByLabel(name);
  for (const name of ['灭火', '搜救犬', '急救']) await skill(name).check();
  await skill('搜救犬').uncheck();
  const [saved] = await Promise.all([admin.waitForResponse((r) => r.request().postData()?.includes('skills')), admin.getByRole('button', { name: '保存修改' }).click()]);
  assert.deepEqual([saved.ok(), saved.request().postDataJSON().skills.toSorted()], [true, ['firefighting', 'first_aid']]);

  // A phone is offered enrolment as a phone first.
  const other = await at(mobile, zhao.link);
  await other.getByRole('button', { name: /^改为设置密码/ }).click();
  await setPassword(other, 'zhaohai');
  await other.getByText('已连接').waitFor();
  await other.context().close();

  const page = await at(desk, li.link);
  await setPassword(page, 'lijing');
  await page.getByText('已连接').waitFor();
  await page.getByRole('button', { name: /接警/ }).click();
  const form = page.getByRole('dialog').filter({ has: page.getByLabel(/^情况/) });
  await form.getByLabel(/^类别/).selectOption({ label: '吵架、闹纠纷' });
  await sayWhere(form, '辛屯村');
  await form.getByLabel(/^情况/).fill('两家为房檐滴水争吵');

  await fromHeader(page, '换人');
  const change = page.getByRole('dialog', { name: '换人值班' });
  await change.getByLabel('登录名或电话').fill('zhaohai');
  await change.getByLabel('密码', { exact: true }).fill('not this one at all');
  await change.getByRole('button', { name: '坐下值班' }).click();
  await change.getByText('登录名或密码不对').waitFor();
  await change.getByLabel('密码', { exact: true }).fill(password);
  await change.getByRole('button', { name: '坐下值班' }).click();
  await change.waitFor({ state: 'detached' });
  await page.getByRole('button', { name: '赵海 值班' }).waitFor();
  assert.equal(await form.getByLabel(/^情况/).inputValue(), '两家为房檐滴水争吵');
  await shot(page, 'changed');
  await form.getByRole('button', { name: '提交' }).click();
  await select(page, /吵架、闹纠纷/);
  await (await timeline(page)).getByRole('listitem').filter({ hasText: '赵海' }).first().waitFor();
  await page.context().close();
});

test('a security key replaces the password at a desk', { timeout: 300_000 }, async () => {
  const ma = await invite(admin, { name: '马军', station: '韩村镇派出所', role: '调度员' });
  const page = await at(desk);
  const browserOf = await page.context().newCDPSession(page);
  await browserOf.send('WebAuthn.enable', { enableUI: false });
  await browserOf.send('WebAuthn.addVirtualAuthenticator', { options: { protocol: 'ctap2', transport: 'usb', automaticPresenceSimulation: true } });
  await page.goto(ma.link);
  await page.getByLabel(/^登录名/).fill('majun');
  await page.getByLabel('新密码').fill(password);
  await page.getByLabel('再输一次').fill(password);
  await page.getByRole('button', { name: '保存并登录' }).click();
  await page.getByRole('button', { name: '添加安全钥匙' }).click();
  await page.getByText(/^已添加/).waitFor();
  await shot(page, 'key-added');
  await page.getByRole('link', { name: '开始使用' }).click();
  await page.getByText('已连接').waitFor();

  await fromHeader(page, '换人');
  // The dialog has a field of the same name, and signing out loads the page anew.
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: '马军 退出登录' }).click()]);
  await page.getByLabel('登录名或电话').fill('majun');
  await shot(page, 'key-door');
  await page.getByRole('button', { name: '用安全钥匙登录' }).click();
  await page.getByText('已连接').waitFor();
  await page.context().close();
});

// Before the next test, whose alarm would cover these phones' screens.
test('a grid leader at a post vouches for a neighbour, whose other phone is told and shuts the new one out', { timeout: 300_000 }, async () => {
  const [hers, leader, other] = [await at(mobile), await at(mobile), await at(mobile)];
  await enrolPhone(leader, (await invite(admin, { name: '张建国', station: '张永村站', role: '网格长' })).link);
  // She is added while his page is open.
  await enrolPhone(hers, (await invite(admin, { name: '任秀英', station: '张永村站', role: '志愿者' })).link);
  for (const name of [/^张建国/, '帮人登记新手机']) await leader.getByRole('button', { name }).click();
  await leader.getByLabel('是哪一位？').selectOption({ label: '任秀英 · 志愿者' });
  await leader.getByRole('button', { name: '显示邀请' }).click();
  const digits = await leader.getByText(/^\d{4} \d{4}$/).textContent();
  await shot(leader, 'vouch');
  await enrolPhone(other, county.at('hancun-post', `/enrol#${digits.replace(' ', '')}`));
  await hers.getByText(/另一台设备.*任秀英/).waitFor();
  await shot(hers, 'new-device');
  // Either of the two may be the impostor's: the one that is shut out keeps what it has reported.
  for (const name of ['报急事', '有人打人', /家里人打人/, '确认上报', '关闭']) await other.getByRole('button', { name }).last().click();
  await hers.getByRole('button', { name: '不是我，停用它' }).click();
  await other.getByText(/被您名下的另一台设备停用了/).waitFor();
  await other.reload();
  await other.getByText(/被您名下的另一台设备停用了/).waitFor();
  await other.getByRole('button', { name: /家里人打人/ }).waitFor();
  await shot(other, 'shut-out');
  await other.getByRole('button', { name: /家里人打人/ }).click();
  await shot(other, 'shut-out-report');
  assert.equal(await hers.getByText('家里人打人').count(), 0);
  await Promise.all([hers, leader, other].map((p) => p.context().close()));
});

test('all phones of one person stop together; a shared phone asks who goes', { timeout: 300_000 }, async () => {
  const xu = await invite(admin, { name: '徐芳', station: '张永村站', role: '志愿者', phone: '13800000002' });
  // An in-app browser leaves the invitation unused.
  const inside = await at({ ...mobile, userAgent: `${phone.userAgent} MicroMessenger/8.0.50` }, xu.link);
  await inside.getByRole('heading', { name: '请用手机自带的浏览器打开' }).waitFor();
  await inside.context().close();
  const first = await at(mobile);
  await enrolPhone(first, xu.link);

  // The second phone is invited in the village. The same digits prove who asks what is held about her, and stay good for it.
  const { digits } = await county.invitation('zhangyong', '徐芳');
  const kiosk = await at(desk, county.kiosk('zhangyong'));
  await more(kiosk, '我的资料');
  await kiosk.getByLabel(/^邀请里的 8 位数字/).fill(digits);
  await kiosk.getByRole('button', { name: '显示', exact: true }).click();
  await kiosk.getByText('徐芳', { exact: true }).waitFor();
  await shot(kiosk, 'held');
  await kiosk.context().close();
  const second = await at(mobile);
  await enrolPhone(second, county.at('zhangyong', `/enrol#${digits.replace(' ', '')}`));

  // 郭平 has no phone and shares hers.
  const guo = await invite(admin, { name: '郭平', station: '张永村站', role: '志愿者' });
  await enrolPhone(first, guo.link);

  await raiseAt('xinzhuang', 'missing');
  const [one, two] = [first, second].map((p) => p.getByRole('alertdialog', { name: /走丢了/ }));
  await Promise.all([one.waitFor(), two.waitFor()]);
  await one.getByRole('button', { name: '我去' }).click();
  await one.getByText('谁去？').waitFor();
  await shot(first, 'who-goes');
  await one.getByRole('button', { name: '徐芳' }).click();
  await one.waitFor({ state: 'detached' });
  await two.waitFor({ state: 'detached' });
  await first.getByRole('button', { name: /^徐芳/ }).waitFor();

  // An admin revokes one phone: it is signed out and shows no incident, and the other keeps working.
  await first.getByText(/走丢了/).first().waitFor();
  await admin.getByRole('button', { name: /^徐芳/ }).click();
  await admin.getByRole('button', { name: /^停用 Android/ }).first().click();
  await admin.getByRole('dialog').getByRole('button', { name: '确定' }).click();
  await first.getByText('本机的登记已失效。').waitFor();
  assert.doesNotMatch(await first.locator('.patrol').textContent(), /走丢了/);
  await shot(first, 'ended');
  await second.getByText('已连接').waitFor();
  await Promise.all([first, second].map((p) => p.context().close()));
});

test('axe reports no violations on the pages for signing in, in both languages', { timeout: 300_000 }, async () => {
  const { link } = await (async () => {
    await admin.getByRole('button', { name: /^郭平/ }).click();
    return inviteAgain(admin, '郭平');
  })();
  for (const [options, urls] of [
    [mobile, [county.at('hancun-post', '/'), link, county.at('hancun-post', '/enrol?lost'), county.at('hancun-post', '/enrol')]],
    [desk, [county.at('hancun-post', '/dispatch'), county.at('hancun-post', '/admin'), county.at('zhangyong', '/dispatch')]],
  ]) {
    const page = await at(options);
    await inChinese(page);
    for (const url of urls) {
      await page.goto(url);
      await page.getByRole('heading').first().waitFor();
      assert.deepEqual(await violations(page), [], url);
      await inEnglish(page);
      assert.deepEqual(await violations(page, allButColours), [], `${url} in English`);
    }
    await page.context().close();
  }
  assert.deepEqual(await violations(admin), [], 'one person');
});

test('a kiosk whose station fails continues at a neighbouring station under its own name', { timeout: 300_000 }, async () => {
  const kiosk = await at(desk, county.kiosk('xinzhuang'));
  await kiosk.getByRole('button', { name: /^知道了/ }).click(); // the missing-person alarm of the previous test is still open
  await front(kiosk).getByRole('button', { name: /^着火了/ }).waitFor();
  await county.kill('xinzhuang');
  await kiosk.locator('[role=status][data-station]:not([data-station=xinzhuang])').waitFor();
  await raise(kiosk, 'fire');
  await isSent(kiosk);
  await kiosk.getByRole('heading', { name: '辛屯村站', level: 1 }).waitFor();
  await shot(kiosk, 'kiosk-lent');
});

test('no page failed or sent a request to another host', () => {
  assert.deepEqual({ failures, strangers }, { failures: [], strangers: [] });
});
