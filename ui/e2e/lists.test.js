// A clerk of a real county imports her lists of people in the office.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before, test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { password } from './enrol.js';
import { OwnCounty } from './own.js';
import { shot } from './shots.js';
import { until } from './until.js';
import { workbook } from './workbook.js';

const desk = { width: 1280, height: 800 };
const head = '序号,姓名,联络号,所在村,职务,身份证号';
const nameOf = (k) => [...'赵钱孙李周吴郑王冯陈褚卫蒋沈韩杨朱秦尤许'][k % 20] + [...'春秋建国志文玉金永德秀桂海立学庆'][Math.floor(k / 20) % 16] + [...'芳华明军英兰平强伟丽红梅杰涛林峰'][Math.floor(k / 320)];
const rowOf = (k) => `${k + 1},${nameOf(k)},${13900000000 + k},${k % 2 ? '辛屯村' : '老张家那村'},${k % 50 ? '网格员' : '护村队长'},11010519491231002X`;

let county;
let browser;
let page;
let admin;
const strangers = [];
const failures = [];

const button = (name) => page.getByRole('button', { name, exact: true });
const choose = (name, buffer) => page.getByLabel(/^(选择名单文件|重新选择文件|选择下一份名单)/).setInputFiles({ name, mimeType: 'application/octet-stream', buffer });
const csv = (...lines) => Buffer.from(lines.join('\r\n'));

/** Checks the page, and keeps a picture of a part of it at a desk and on a phone. */
async function look(name, part) {
  assert.deepEqual(await violations(page), []);
  for (const [at, size] of Object.entries({ phone: { width: 360, height: 800 }, desk })) {
    await page.setViewportSize(size);
    await part.evaluate((e) => e.scrollIntoView());
    assert.ok(await page.getByRole('main').evaluate((e) => e.scrollWidth <= e.clientWidth), `${name} is too wide for a ${at}`);
    await shot(page, `${name}-${at}`);
  }
}

before(async () => {
  county = await OwnCounty.start(['hancun-post']);
  admin = await county.as();
  browser = await open(county.home);
  page = await device(browser, { viewport: desk }, strangers);
  page.on('pageerror', (e) => failures.push(String(e)));
  await page.goto(county.at('hancun-post', '/admin'));
  await page.getByLabel(/^(登录名|用户名|账号)/).fill('yu');
  await page.getByLabel('密码', { exact: true }).fill(password);
  await page.keyboard.press('Enter');
  await button('导入名单').click();
});

after(async () => {
  await browser?.close();
  await county?.stop();
  assert.deepEqual([strangers, failures], [[], []]);
});

test('5,000 people are imported after three answers, without the row that is wrong', { timeout: 300_000 }, async () => {
  const held = new Promise((resolve) => page.route('**/check', resolve, { times: 1 }));
  await choose('网格员名单.csv', csv(head, ...Array.from({ length: 5000 }, (_, k) => rowOf(k)), '5001,高小满,1390000,辛屯村,网格员,'));
  await look('checking', page.getByRole('progressbar', { name: '正在核对名单…' }));
  await (await held).continue();
  await page.getByLabel(/^联络号/).selectOption({ label: '电话' });
  await page.getByLabel(/^护村队长/).selectOption({ label: '志愿者' });
  await page.getByLabel(/^老张家那村/).selectOption('zhangyong');
  await page.getByText('将新增 5000 条，修改 0 条。').waitFor();
  await look('questions', page.getByText('用现成的表格就行'));
  assert.doesNotMatch(await page.content(), /11010519491231002X/);

  // The list waits while she looks at another tab.
  await button('人员').click();
  await button('导入名单').click();
  await page.getByText('将新增 5000 条，修改 0 条。').waitFor();
  await button('下一页').click();
  await page.getByText('第 2 / 251 页').waitFor();
  await page.getByLabel('在名单里查找').fill('高小满');
  await page.getByRole('row', { name: /有错.*高小满.*第 5002 行/ }).waitFor();
  assert.ok(await button('确认导入').isDisabled());
  await page.getByLabel('先不管有错的 1 行，导入其余的').check();
  await button('确认导入').click();
  await page.getByText('导入完成：新增 5000 条，修改 0 条。').waitFor();
  await look('finished', page.getByText('导入完成'));

  await button('人员').click();
  await page.getByText('还有 4801 人').waitFor();
  await page.getByRole('searchbox').fill(nameOf(4950));
  await page.getByRole('button', { name: `${nameOf(4950)} 志愿者` }).waitFor();
  await button('导入名单').click();
});

test('a second list asks nothing again, and takes away only what she has seen', { timeout: 300_000 }, async () => {
  const rows = [`高小满,13700000001,老张家那村,护村队长`, `${nameOf(1)},13900000001,辛屯村,志愿者`, `${nameOf(3)},13900000003,辛屯村,网格员、辅警`, '何青,1370000,辛屯村,网格员'];
  await choose('调整.csv', csv('姓名,联络号,所在村,角色', ...rows));
  await page.getByText('将新增 1 条，修改 2 条。').waitFor();
  assert.equal(await page.getByRole('heading', { name: /什么？$/ }).count(), 0);
  assert.match(await page.getByRole('row').nth(1).innerText(), new RegExp(`有去掉.*${nameOf(1)}.*网格员`, 's'));
  const [accept, skip] = ['我已核对', '先不管'].map((name) => page.getByRole('checkbox', { name }));
  await skip.check();
  assert.ok(await button('确认导入').isDisabled());
  await accept.check();
  await look('losses', page.getByRole('heading', { name: /^预览/ }));

  const person = async () => (await admin.get('/v1/people')).people.find((p) => p.name === nameOf(1));
  await admin.post(`/v1/people/${(await person()).id}`, { grants: [{ role: 'grid_worker' }, { role: 'mediator' }] });
  await until(async () => (await person()).roles.includes('mediator'));
  await button('确认导入').click();
  await page.getByText('本次没有导入：预览之后').waitFor();
  await page.getByRole('row', { name: /有去掉.*调解员/ }).waitFor();
  assert.equal(await accept.isChecked(), false);
  await accept.check();
  await skip.check();
  await button('确认导入').click();
  await page.getByText('导入完成：新增 1 条，修改 2 条。').waitFor();
  assert.deepEqual((await person()).roles, ['volunteer']);
});

test('the export changes nothing, and the template is refused while it is empty', { timeout: 300_000 }, async () => {
  const importDownload = async (label) => {
    const [file] = await Promise.all([page.waitForEvent('download'), button(label).click()]);
    await choose(file.suggestedFilename(), await readFile(await file.path()));
  };
  await importDownload('导出现有人员');
  await button('不变 5002').waitFor();
  await page.getByText('没有需要新增或修改的内容。').waitFor();
  await importDownload('下载空白模板');
  await page.getByRole('alert').getByText('名单是空的').waitFor();
});

test('she chooses this year’s sheet and the person’s own number, and is asked about the number only once', { timeout: 300_000 }, async () => {
  const top = ['姓名', '所在村', '职务', '紧急联系人', '联系电话', '本人手机'];
  const sheet = (name, ...rows) => ({ name, rows: [top, ...rows], merged: [] });
  const worker = (name, title, own) => [name, '辛屯村', title, '家里人', '13600000009', own];
  const book = await workbook('网格员.xlsx', [
    sheet('2025年（旧）', worker('丁文秀', '网格长', '13600000001'), worker('丁大山', '网格长', '13600000002')),
    sheet('2027年', worker('丁文秀', '网格员', '13600000001')),
  ]);
  await choose(book.name, book.buffer);
  await page.getByText('请先回答上面的问题，再看预览。').waitFor();
  await look('sheets', page.getByRole('heading', { name: '读取哪些工作表？' }));
  await page.getByLabel(/^2025年（旧） 2 行/).selectOption({ label: '不读取' });
  await button('其余的都读取').click();
  await until(() => button('其余的都读取').isDisabled());
  assert.equal(await button('确认导入').count(), 0);
  await page.getByLabel(/哪一列是本人的电话/).selectOption({ label: '本人手机' });
  await page.getByText('将新增 1 条，修改 0 条。').waitFor();
  await look('sheets-chosen', page.getByRole('heading', { name: '读取哪些工作表？' }));
  await button('确认导入').click();
  await page.getByText('导入完成：新增 1 条').waitFor();
  const added = (await admin.get('/v1/people')).people.filter((p) => p.name.startsWith('丁'));
  assert.deepEqual(added.map((p) => [p.name, p.phone, p.roles]), [['丁文秀', '13600000001', ['grid_worker']]]);

  await choose('补充.csv', csv(top.join(), worker('丁小山', '网格员', '13600000003').join()));
  await page.getByRole('row', { name: /丁小山.*136 0000 0003/ }).waitFor();
});
