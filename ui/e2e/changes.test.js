// An admin sees who changed the rules, and takes the change back.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { password } from './enrol.js';
import { OwnCounty } from './own.js';
import { shot } from './shots.js';

const hive = fileURLToPath(new URL('../../bin/hive', import.meta.url));
const post = 'hancun-post';

let county;
let browser;
before(async () => {
  county = await OwnCounty.start([post]);
  browser = await open(county.home);
});
after(async () => {
  await browser?.close();
  await county?.stop();
});

test('a change of the rules is taken back on the page, and restored on the command line', { timeout: 300_000 }, async () => {
  const admin = await county.as();
  const rules = async () => (await admin.get('/v1/rules/text')).text;
  await admin.post('/v1/people', { name: '<b>韩梅</b>', home: post, grants: [{ role: 'officer' }] });
  await admin.post('/v1/rules', { text: (await rules()).replace('附近发生火情', '附近着火了') });

  const { people } = await admin.get('/v1/people');
  const han = people.find((p) => p.name.includes('韩梅')).id;
  await admin.get(`/v1/people/${han}`);
  await admin.post(`/v1/people/${han}/invitation`);
  await admin.post(`/v1/people/kiosk:${post}/invitation`);
  await admin.get(`/v1/stations/${post}/status`);

  const [strangers, failures] = [[], []];
  const page = await device(browser, { viewport: { width: 1280, height: 800 } }, strangers);
  page.on('pageerror', (e) => failures.push(String(e)));
  const press = (name) => page.getByRole('button', { name, exact: true }).click();
  await page.goto(county.at(post, '/admin'));
  await page.getByLabel(/^登录名/).fill('yu');
  await page.getByLabel('密码', { exact: true }).fill(password);
  await page.keyboard.press('Enter');
  await press('审计记录');
  await page.getByRole('article').filter({ hasText: '于工' }).getByText(/附近着火了/).waitFor();
  await page.getByRole('article').getByText(/<b>韩梅<\/b>.*角色为民警/).waitFor();
  await page.getByRole('article').filter({ hasText: '登录' }).getByText('用密码').first().waitFor();
  await page.getByText('<b>韩梅</b> 的个人资料').waitFor();
  await page.getByText(/发出邀请 · 站点屏 · 韩村/).waitFor();
  assert.equal(await page.getByRole('article').filter({ hasText: /查看了?设备状况/ }).count(), 1);
  await shot(page, 'desk');
  assert.deepEqual(await violations(page), []);

  // A source that fails is named, also where the others have nothing.
  await page.evaluate(() => (document.body.style.fontSize = '24px'));
  await page.route(/v1\/reads/, (route) => route.abort());
  await press('查询');
  await page.getByRole('alert').getByText(/结果不全：查阅记录没有查到/).waitFor();
  await shot(page, 'large');
  await page.getByLabel('姓名或来源地址').fill('无此人');
  await press('查询');
  await page.getByRole('alert').getByText(/结果不全/).waitFor();
  assert.equal(await page.getByRole('region', { name: '审计记录' }).innerText(), '');
  await page.unroute(/v1\/reads/);
  await press('查询');
  await page.getByText(/没有符合条件的记录/).waitFor();

  await page.setViewportSize({ width: 360, height: 780 });
  await page.reload();
  await press('退回一步');
  await page.getByRole('dialog', { name: '把规则退回一步' }).getByText(/附近发生火情/).waitFor();
  assert.deepEqual(await violations(page), []);
  await press('确认退回');
  await page.getByText('规则已退回。').waitFor();
  await page.getByRole('article').getByText('退回：规则').waitFor();
  await shot(page, 'phone');
  assert.match(await rules(), /附近发生火情/);
  assert.deepEqual([strangers, failures], [[], []]);

  const env = { ...process.env, XDG_CONFIG_HOME: county.home, LC_ALL: 'zh_CN.UTF-8' };
  const run = (args, input) => execFileSync(hive, args, { input, env, stdio: 'pipe', encoding: 'utf8' });
  run(['login', `http://127.0.0.1:${county.base}`], `yu\n${password}\n`);
  assert.match(run(['changes', '--of', '规则']), /规则（退回） {2}于工[^]*规则 {2}于工/);
  assert.match(run(['changes', 'undo', 'rules', '--dry-run']), /附近着火了[^]*未更改/);
  assert.match(run(['changes', 'undo', 'rules']), /已生效/);
  assert.match(await rules(), /附近着火了/);
  assert.throws(() => run(['changes', 'undo', 'map']), /还没有改过/);
});
