// A prepared box shows its code, the admin pairs it, and its page turns into the kiosk: a real county and a real box.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { allButColours, violations } from './axe.js';
import { device, open } from './chromium.js';
import { beFirst } from './enrol.js';
import { OwnCounty } from './own.js';
import { claimPorts, kioskGap, meshGap } from './ports.js';
import { shot } from './shots.js';
import { until } from './until.js';

const hive = fileURLToPath(new URL('../../bin/hive', import.meta.url));
const failures = [];

let county;
let browser;
let disk;
let box;
before(async () => {
  disk = await mkdtemp(join(tmpdir(), 'hive-box-'));
  county = await OwnCounty.start(['hancun-post']);
  browser = await open(county.home);
});
after(async () => {
  await browser?.close();
  if (box?.kill('SIGKILL')) await once(box, 'exit');
  await county?.stop();
  await rm(disk, { recursive: true, force: true });
});

/** Switches the box on; resolves to its kiosk's address once it has printed a code. */
async function plugIn() {
  const port = await claimPorts(1);
  const at = (gap) => `127.0.0.1:${port + gap}`;
  const files = ['--config', join(disk, 'station.yaml'), '--preparation', join(disk, 'county.json')];
  box = spawn(hive, ['serve', ...files, '--http', at(0), '--mesh', at(meshGap), '--kiosk', at(kioskGap)], { stdio: ['ignore', 'pipe', 'ignore'] });
  await new Promise((resolve, reject) => {
    box.stdout.on('data', (text) => String(text).includes('Pairing code') && resolve());
    box.once('exit', (code) => reject(new Error(`the box ended with ${code}`)));
  });
  return `http://${at(kioskGap)}/`;
}

/** Plays an alarm that begins while a confirmation is open, for the one reading before the action. */
const playAlarm = (admin, reading) =>
  admin.route(
    `**/v1/stations/*/${reading}`,
    async (route) => route.fulfill({ json: { ...(await (await route.fetch()).json()), alarm: true, open: [{ zh: '有报警还没结束', en: '' }] } }),
    { times: 1 },
  );

/** The admin reads the box's log and bundle, and gives it a modem, for which it restarts. */
async function lookInto(admin) {
  const dialog = admin.getByRole('dialog');
  const click = (name) => dialog.getByRole('button', { name, exact: true }).click();
  await admin.getByRole('article', { name: '辛屯' }).getByRole('button', { name: '查看设备' }).click();
  await dialog.getByRole('tab', { name: '日志' }).click();
  await dialog.getByText('本次启动以来').waitFor();
  const [bundle] = await Promise.all([admin.waitForEvent('download'), click('下载诊断包')]);
  assert.match(bundle.suggestedFilename(), /^hive-debug-.+\.tar\.gz$/);
  await shot(admin, 'box-log');

  await click('重启');
  await dialog.getByRole('button', { name: '确认重启' }).waitFor();
  await playAlarm(admin, 'status');
  await click('确认重启');
  await dialog.getByRole('alert').getByText('有报警还没结束').waitFor();
  await dialog.getByRole('button', { name: '仍然重启' }).waitFor();
  await shot(admin, 'box-alarm');
  await click('先不重启');

  await dialog.getByRole('tab', { name: '短信和喇叭' }).click();
  await dialog.getByRole('combobox', { name: '短信模块' }).selectOption({ label: '自动识别' });
  await shot(admin, 'box-devices');
  assert.deepEqual(await violations(admin, allButColours), []);
  await click('保存并重启');
  await click('确认重启');
  await dialog.getByText('已重启，设备恢复了').waitFor({ timeout: 60_000 });
  await dialog.getByText('找不到模块的串口').waitFor();
  await shot(admin, 'box-status');
  await click('关闭');
}

/** The admin gives the post its duty telephone, and the box a budget and a vote. */
async function configure(admin) {
  const dialog = admin.getByRole('dialog');
  const click = (name) => dialog.getByRole('button', { name, exact: true }).click();
  const [post, card] = ['韩村镇派出所', '辛屯'].map((name) => admin.getByRole('article', { name }));
  await post.getByText('还没有填值班电话').waitFor();
  await post.getByRole('button', { name: '设置' }).click();
  await dialog.getByLabel('值班电话').fill('1390000011');
  await click('保存');
  await dialog.getByRole('alert').getByText('手机号应为 11 位').waitFor();
  await dialog.getByLabel('值班电话').fill('0316-6620110');
  await click('保存');
  await card.getByText('用韩村镇派出所的').waitFor();

  await admin.getByRole('button', { name: '指定', exact: true }).click();
  await dialog.getByText('3.5 GB').waitFor();
  await dialog.getByLabel('哪一台').selectOption({ index: 1 });
  await shot(admin, 'name-voter');
  await click('指定');
  await card.getByText('备用').waitFor();

  await card.getByRole('button', { name: '设置' }).click();
  assert.ok(await dialog.getByLabel('参加投票').isChecked());
  await dialog.getByLabel('参加投票').uncheck();
  await dialog.getByLabel('每天短信').fill('50');
  await dialog.getByLabel('每天电话').fill('5');
  await dialog.getByLabel('每天电话').fill('');
  await shot(admin, 'box-settings');
  assert.deepEqual(await violations(admin, allButColours), []);
  const [saved] = await Promise.all([admin.waitForRequest('**/v1/stations/*/settings'), click('保存')]);
  await card.getByText('备用').waitFor({ state: 'detached' });
  await card.getByRole('button', { name: '设置' }).click();
  assert.equal(await dialog.getByLabel('每天短信').inputValue(), '50');

  // Another admin saves while this dialog is open.
  const other = await admin.request.post(saved.url(), { headers: { authorization: saved.headers().authorization }, data: { settings: { sms_per_day: 60 } } });
  assert.equal(other.status(), 202);
  await dialog.getByLabel('每天电话').fill('5');
  await click('保存');
  await dialog.getByRole('alert').waitFor();
  await until(async () => (await dialog.getByLabel('每天短信').inputValue()) === '60');
  await click('关闭');
}

test('a box is paired by its code, reset, and paired with another village', { timeout: 180_000 }, async () => {
  const admin = await device(browser, { viewport: { width: 1280, height: 800 } }, failures);
  const kiosk = await device(browser, { viewport: { width: 1280, height: 800 } }, failures);
  for (const page of [admin, kiosk]) page.on('pageerror', (e) => failures.push(String(e)));
  const click = (name) => admin.getByRole('button', { name, exact: true }).click();
  await beFirst(admin, county.first);
  await click('站点');
  await click('配对设备');
  const [download] = await Promise.all([admin.waitForEvent('download'), click('下载县文件')]);
  await download.saveAs(join(disk, download.suggestedFilename()));

  await kiosk.goto(await plugIn());
  const code = await kiosk.getByText(/^\d{3} \d{3} \d{3}$/).innerText();
  await kiosk.getByText('永清县').waitFor();
  await shot(kiosk, 'box');
  assert.deepEqual(await violations(kiosk, allButColours), []);
  assert.deepEqual(await readdir(disk), ['county.json']);

  const dialog = admin.getByRole('dialog');
  await dialog.getByText('陌生人念的配对码，不要输入').waitFor();
  await dialog.getByLabel('配对码').fill(code.replace(/^\d/, (d) => (Number(d) + 1) % 10));
  await shot(admin, 'pairing');
  assert.deepEqual(await violations(admin, allButColours), []);
  await dialog.getByLabel('装在哪个村').fill('派出所');
  await dialog.getByText('没有符合的村').waitFor();
  await dialog.getByLabel('装在哪个村').fill('辛屯');
  await dialog.getByRole('listitem').getByRole('button').click();
  await dialog.getByRole('button', { name: /^配给/ }).click();
  await dialog.getByText('没有设备在用这个配对码').waitFor();
  await admin.setViewportSize({ width: 390, height: 844 });
  await shot(admin, 'narrow');

  await click('关闭');
  await admin.getByRole('article', { name: '辛屯' }).getByRole('button', { name: '配对' }).click();
  await dialog.getByLabel('配对码').fill(code.replace(/\d/g, (d) => '０１２３４５６７８９'[d]));
  await dialog.getByRole('button', { name: /^配给“\S+[镇乡] 辛屯/ }).click();
  await dialog.getByText(/“\S+[镇乡] 辛屯.*”已上线/).waitFor();
  await click('再配一台');
  await dialog.getByLabel('装在哪个村').fill('辛屯');
  await shot(admin, 'has-box');
  await kiosk.waitForURL('**/kiosk');
  await kiosk.getByRole('button', { name: '着火了' }).waitFor();

  // It was the wrong village. A call for help is still in the kiosk's browser.
  await kiosk.context().route('**/v1/alerts', (route) => route.abort());
  for (let k = 0; k < 3; k++) await kiosk.keyboard.press('F12');
  await dialog.getByRole('button', { name: /辛屯.*已有设备/ }).click();
  await dialog.getByText('这台设备怎么了？').waitFor();
  await click('关闭');
  await admin.setViewportSize({ width: 1280, height: 720 });
  await lookInto(admin);
  await configure(admin);
  const card = admin.getByRole('article', { name: '辛屯' });
  await card.getByRole('button', { name: '更换或清退' }).click();
  await dialog.getByText('这台设备怎么了？').waitFor();
  await shot(admin, 'what-happened');
  await click('配错了村，或要拿到别处用');
  await dialog.getByText('再清空自己，重新显示配对码').waitFor();
  await dialog.getByLabel('来确认').fill('辛庄');
  await click('重置这台设备');
  await dialog.getByText('名称不对').waitFor();
  await shot(admin, 'reset');
  assert.deepEqual(await violations(admin, allButColours), []);
  await dialog.getByLabel('来确认').fill(await card.getByRole('heading').innerText());
  await playAlarm(admin, 'retirement');
  await click('重置这台设备');
  await dialog.getByRole('alert').getByText('有报警还没结束').waitFor();
  await dialog.getByText('还没有执行').waitFor();
  await shot(admin, 'reset-alarm');
  await click('重置这台设备');
  await dialog.getByRole('button', { name: '配对设备' }).click();
  await card.getByRole('button', { name: '配对', exact: true }).waitFor();

  await kiosk.getByText('这台设备已停用').waitFor();
  await kiosk.reload();
  await kiosk.getByText('这台设备已停用').waitFor();
  await shot(kiosk, 'sending');
  const status = (page, ...flags) => county.command(['status', '--url', new URL(page).origin, ...flags]);
  assert.match(status(kiosk.url()), /This box has been replaced/);
  const incidents = () => JSON.parse(status(county.kiosk('hancun-post'), '--json')).held.open;
  const earlier = incidents();
  await kiosk.context().unroute('**/v1/alerts');
  await kiosk.waitForURL('**/pairing.html');
  await shot(kiosk, 'replaced');
  const next = await kiosk.getByText(/^\d{3} \d{3} \d{3}$/).innerText();
  assert.equal(incidents(), earlier + 1);
  assert.deepEqual(await readdir(disk), ['county.json', 'devices.yaml', 'former-county.json', 'in-use']);
  await until(() => kiosk.evaluate(async () => localStorage.length + sessionStorage.length + (await indexedDB.databases()).length === 0));

  await dialog.getByLabel('配对码').fill(next);
  await dialog.getByLabel('装在哪个村').fill('张永');
  await dialog.getByRole('listitem').getByRole('button').click();
  await dialog.getByRole('button', { name: /^配给/ }).click();
  await kiosk.getByRole('heading', { name: '张永村站' }).waitFor();

  // A browser that was not running while the box showed its code.
  await kiosk.evaluate(() => ['hive.box', 'old'].forEach((key) => localStorage.setItem(key, 'xinzhuang')));
  await kiosk.reload({ waitUntil: 'commit' });
  await kiosk.getByRole('heading', { name: '张永村站' }).waitFor();
  await kiosk.waitForFunction(() => localStorage.getItem('hive.box') === 'zhangyong' && !localStorage.getItem('old'));

  await click('完成');
  await admin.getByRole('article', { name: '张永' }).getByRole('button', { name: '更换或清退' }).waitFor();
  await shot(admin, 'moved');
  await click('审计记录');
  await admin.getByText('重置了辛屯村站的设备').waitFor();
  assert.deepEqual(failures, []);
});
