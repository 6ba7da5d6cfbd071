// A clerk prints slips for a village, and a volunteer joins by scanning hers.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { agree, password, phone } from './enrol.js';
import { OwnCounty } from './own.js';
import { sheetsPrinted, shot } from './shots.js';
import { scan, slipOf } from './slips.js';

const hive = fileURLToPath(new URL('../../bin/hive', import.meta.url));
const post = 'hancun-post';
const villagers = ['韩梅', '高原', '张伟', '张伟', '欧阳春兰', '刘秀英', '王建国', '李桂芳', '赵铁柱'];

let county;
let browser;
let clerk;
const strangers = [];
const failures = [];

async function at(options, url) {
  const page = await device(browser, options, strangers);
  page.on('pageerror', (e) => failures.push(`${page.url()}: ${e}`));
  if (url) await page.goto(url);
  return page;
}
const press = (name) => clerk.getByRole('button', { name, exact: true }).click();

async function isRefused(link) {
  const page = await at(phone, link);
  await page.getByRole('heading', { name: '这个邀请打不开' }).waitFor();
  await page.getByText(/可能已经用过、过期或作废/).waitFor();
  await page.context().close();
}

before(async () => {
  county = await OwnCounty.start([post]);
  const admin = await county.as();
  const person = (name, k, role = 'volunteer') => ({ name, phone: `1390000${1000 + k}`, grants: [{ role }] });
  await admin.post('/v1/stations/xinzhuang/people', { people: [...villagers.map((name, k) => person(name, k)), person('王警官', 20, 'officer')] });
  await admin.post('/v1/stations/zhangyong/people', { people: [person('孙小云', 30)] });
  browser = await open(county.home);
  clerk = await at({ viewport: { width: 1280, height: 800 } }, county.at(post, '/admin'));
  await clerk.getByLabel(/^登录名/).fill('yu');
  await clerk.getByLabel('密码', { exact: true }).fill(password);
  await clerk.keyboard.press('Enter');
  await press('邀请条');
});

after(async () => {
  await browser?.close();
  await county?.stop();
});

test('a volunteer of a village without a box joins by her printed slip', { timeout: 300_000 }, async () => {
  const list = clerk.getByRole('region', { name: '还没加入的人' });
  await list.getByText('孙小云').waitFor();
  await list.getByText(/^辛屯/).waitFor();
  assert.equal(await list.getByText('王警官').count(), 0);
  await press('生成 10 张邀请条');
  await clerk.getByRole('heading', { name: '10 张邀请条，共 3 页' }).waitFor();
  await shot(clerk, 'sheet');
  assert.deepEqual(await violations(clerk), []);
  assert.equal(await slipOf(clerk, '手机尾号').count(), 2);
  assert.equal(await slipOf(clerk, '永清县邀请您').count(), 10);
  await press('关闭');
  await clerk.getByText(/^还没有打印/).waitFor();
  assert.equal(await sheetsPrinted(clerk, 'slips'), 3);
  const [hers, lost] = [await scan(clerk, '韩梅'), await scan(clerk, '高原')];
  assert.equal(hers, await slipOf(clerk, '韩梅').getAttribute('data-link'));
  await clerk.getByRole('button', { name: /关闭$/ }).click();

  const mobile = await at(phone, hers);
  await mobile.getByText(/韩梅/).first().waitFor();
  await agree(mobile);
  await mobile.goto('about:blank');
  await mobile.goto(lost);
  await mobile.getByText(/^这部手机已登记给韩梅。继续的话，高原也共用/).waitFor();
  await mobile.context().close();
  await isRefused(hers);

  await clerk.reload();
  await clerk.getByText('其中 9 人已有本站打印的邀请条，还没用').waitFor();
  assert.equal(await list.getByText('韩梅').count(), 0);
  await shot(clerk, 'desk');
  assert.deepEqual(await violations(clerk), []);

  await clerk.setViewportSize({ width: 360, height: 844 });
  await clerk.getByLabel('姓名或电话').fill('高原');
  await clerk.getByLabel('给他们重印，1 张旧条立即作废').check();
  await shot(clerk, 'phone');
  await press('生成 1 张邀请条');
  assert.notEqual(await scan(clerk, '高原'), lost);
  await shot(clerk, 'phone-sheet');
  await isRefused(lost);
  await press('关闭');
  await press('仍然关闭');

  await press('作废 1 张旧条');
  await press('确认作废');
  await list.getByText('没有邀请条').waitFor();
  await press('打印名单');
  await clerk.getByRole('heading', { name: /辛屯.* · 还没加入的人/ }).waitFor();
  assert.deepEqual([strangers, failures], [[], []]);
});

test('the sheet of the command line prints and scans alike', { timeout: 300_000 }, async () => {
  const file = join(county.home, 'slips.html');
  const run = (args, input) => execFileSync(hive, args, { input, env: { ...process.env, XDG_CONFIG_HOME: county.home }, stdio: 'pipe' });
  run(['login', `http://127.0.0.1:${county.base}`], `yu\n${password}\n`);
  run(['people', 'slips', '--all', '--again', '--to', file]);
  const sheet = await at({ viewport: { width: 1280, height: 800 } });
  await sheet.setContent(await readFile(file, 'utf8'));
  assert.equal(await sheetsPrinted(sheet, 'slips-command'), 2);
  await agree(await at(phone, await scan(sheet, '孙小云')));
});
