// A clerk switches on the county's own rules for signing in, and lives with them. oathtool stands for her phone.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, before, test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { password } from './enrol.js';
import { OwnCounty } from './own.js';
import { shot } from './shots.js';

const post = 'hancun-post';
const long = { timeout: 300_000 };
let county;
let browser;
let office;
let page;
let secret;

const button = (name) => page.getByRole('button', { name, exact: typeof name === 'string' });
const app = (key, ahead = 0) => execFileSync('oathtool', ['--totp', '-b', '--now', `@${Math.floor(Date.now() / 1000) + ahead}`, key], { encoding: 'utf8' }).trim();

async function type(label, text) {
  await page.getByLabel(label).fill(text);
  await page.getByLabel(label).press('Enter');
}

/** The page's clock runs ahead while the station does not answer: its own clock would take real minutes. */
async function leaveAlone() {
  await page.route(/\/v1\/session(\/active)?$/, (route) => route.abort());
  const asked = page.waitForEvent('requestfailed', (r) => r.url().includes('/v1/session'));
  await page.clock.fastForward('16:00');
  await asked;
  await page.unrouteAll();
}

async function learnsRule(by) {
  const answer = page.waitForResponse(/\/v1\/session(\/active)?$/);
  await by();
  assert.equal((await (await answer).json()).idle_seconds, 900);
}

/** Begins to sign in at another computer. */
async function givePassword(login) {
  page = await device(browser, { viewport: { width: 1280, height: 800 }, serviceWorkers: 'block' }, []);
  await page.clock.install();
  await page.goto(county.at(post, '/admin'));
  await page.getByLabel(/^登录名/).fill(login);
  await type(/^密码/, password);
}

async function enrol(name, role, login) {
  await office.post('/v1/people', { name, home: post, grants: [{ role }] });
  await page.goto((await county.invitation(post, name)).link);
  await page.getByLabel(/^登录名/).fill(login);
  await page.getByLabel('新密码').fill(password);
  await type('再输一次', password);
  await type(/^动态码/, app(await page.locator('form code').innerText()));
}

before(async () => {
  county = await OwnCounty.start([post]);
  office = await county.as();
  browser = await open(county.home);
  await givePassword('yu');
});

after(async () => {
  await browser?.close();
  await county?.stop();
});

test('the form switches the rules on, and says what they take away', long, async () => {
  await page.getByText('规则', { exact: true }).click();
  await button('登录').click();
  await page.getByLabel(/还要输入动态码/).check();
  await page.getByLabel(/多少分钟/).fill('15');
  await page.getByLabel(/不能改自己的角色/).check();
  await shot(page, 'sign-in-rules');
  await button('核对并保存').click();
  for (const loss of [/只凭密码不能再登录/, /15 分钟没有操作/, /先设好两位管理员/]) await page.getByText(loss).waitFor();
  await shot(page, 'sign-in-losses');
  await button('知道影响，仍然保存').click();
  await page.getByText(/^已生效：现在是第/).waitFor();
});

test('an idle page hides, leads through the second factor, and has kept what was typed', long, async () => {
  await learnsRule(() => page.clock.fastForward(30_000));
  await page.getByText('人员', { exact: true }).first().click();
  await button(/于工/).last().click();
  await page.getByText(/不能改动自己的角色和所属站点/).waitFor();
  await page.getByLabel('姓名', { exact: true }).fill('于主任');
  await leaveAlone();
  await page.getByRole('heading', { name: '太久没有操作，已退出' }).waitFor();
  assert.doesNotMatch(await page.locator('body').innerText(), /于工/);
  await type(/^密码/, password);
  secret = await page.locator('form code').innerText();
  await type(/^动态码/, '12345');
  await page.getByText(/动态码不对/).waitFor();
  await shot(page, 'sign-in-setup');
  assert.deepEqual(await violations(page), []);
  await type(/^动态码/, app(secret));
  await button('添加人员').waitFor();
  assert.equal(await page.getByLabel('姓名', { exact: true }).inputValue(), '于主任');
});

test('a dispatcher enrols with a code, and her desk stays open', long, async () => {
  await enrol('李静', 'dispatcher', 'li');
  await learnsRule(() => page.getByRole('link', { name: '开始使用' }).click());
  await leaveAlone();
  await page.getByText('李静').first().click();
  assert.equal(await page.getByText('太久没有操作，已退出').count(), 0);
});

test('hive login takes the code, and root lifts it for an admin only', long, async () => {
  const login = (code) => county.command(['login', `http://127.0.0.1:${county.base}`], `yu\n${password}\n${code}`);
  const lift = (who) => county.command(['people', 'lift-factor', who, '--dir', post]);
  assert.throws(() => login('12345'), /code is wrong/);
  assert.match(login(app(secret, 30)), /is signed in/);
  assert.throws(() => county.command(['people', 'invite', '于工'], `${password}\n12345`), /code is wrong/);
  assert.throws(() => lift('li'), /is no admin/);
  await givePassword('yu');
  await type(/^动态码/, '');
  await page.getByRole('alert').getByText(/动态码/).waitFor();
  lift('yu');
  await type(/^动态码/, '');
  await button('添加人员').waitFor();
  lift('yu');
  assert.match(login(''), /is signed in/);
  assert.throws(() => login(''), /not set up yet/);
});

test('an auditor reads whose factor was lifted, and is not offered to add or undo', long, async () => {
  await enrol('严督', 'auditor', 'yan');
  await page.getByRole('link', { name: '开始使用' }).click();
  await page.goto(county.at(post, '/history'));
  await page.getByText('审计记录', { exact: true }).click();
  const lifted = page.getByRole('article').filter({ hasText: '解除一位管理员的动态码' });
  await lifted.filter({ hasText: '于工' }).first().waitFor();
  assert.equal(await lifted.filter({ hasNotText: '失败' }).count(), 2);
  await page.getByText('密码正确，还需动态码').first().waitFor();
  await shot(page, 'sign-in-log');
  await page.goto(county.at(post, '/admin'));
  await button(/李静/).waitFor();
  assert.equal(await button('添加人员').count(), 0);
  await button('审计记录').click();
  await page.getByText(/多少分钟/).waitFor();
  assert.equal(await button('退回一步').count(), 0);
});

test('the only admin has lost password and phone, and root makes him a link', long, async () => {
  const fresh = '河边的第七棵老柳树发芽了';
  page = await device(browser, { viewport: { width: 1280, height: 800 }, serviceWorkers: 'block' }, []);
  await page.goto(county.at(post, '/admin'));
  await page.getByText('换了手机，或忘了密码').click();
  await page.getByText(/hive people reset-password/).waitFor();
  await shot(page, 'sign-in-forgotten');
  const printed = county.command(['people', 'reset-password', '于工', '--dir', post]);
  assert.match(printed, /login: yu/);
  await page.goto(printed.match(/http\S+/)[0]);
  await page.getByRole('heading', { name: /于工/ }).waitFor();
  assert.equal(await page.getByLabel(/^登录名/).inputValue(), 'yu');
  await page.getByLabel('新密码').fill(fresh);
  await type('再输一次', fresh);
  const key = await page.locator('form code').innerText();
  await shot(page, 'sign-in-reset');
  await type(/^动态码/, app(key));
  await page.getByRole('link', { name: '开始使用' }).click();
  await button('添加人员').waitFor();

  // His open page alone does not give him, or anybody, another such link.
  await button(/于工/).last().click();
  await button('邀请').click();
  await page.getByText(/邀请自己，要再输入一次密码/).waitFor();
  await type(/^密码/, password);
  await page.getByText('登录名或密码不对').waitFor();
  await type(/^密码/, fresh);
  await page.getByLabel(/^动态码/).waitFor();
  await shot(page, 'sign-in-invite-oneself');
  await type(/^动态码/, app(key, 30));
  await page.getByLabel(/^链接/).waitFor();
});
