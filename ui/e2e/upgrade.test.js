// An admin uploads a release, starts its rollout and stops it. The station is no box, and says that it has no installer.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash, generateKeyPairSync, randomBytes, sign } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { password } from './enrol.js';
import { OwnCounty } from './own.js';
import { shot } from './shots.js';

const hive = fileURLToPath(new URL('../../bin/hive', import.meta.url));
const [post, box] = ['hancun-post', 'xinzhuang'];
const dir = mkdtempSync(join(tmpdir(), 'hive-release-'));

/** Writes a key and a release in minisign's format. `hive release key` needs a gigabyte of memory to lock its key. */
function makeRelease() {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519');
  const [id, deb] = [randomBytes(8), randomBytes(3 << 20)];
  const line = (...parts) => Buffer.concat(parts.map((p) => Buffer.from(p))).toString('base64');
  const sha256 = createHash('sha256').update(deb).digest('hex');
  const manifest = JSON.stringify({ version: '9.1.0', format: 14, packages: [{ name: 'hive', arch: 'amd64', size: deb.length, sha256 }] });
  const signature = sign(null, createHash('blake2b512').update(manifest).digest(), privateKey);
  const comment = sign(null, Buffer.concat([signature, Buffer.from('test')]), privateKey);
  const files = {
    'manifest.json': manifest,
    'manifest.json.minisig': `untrusted comment: test\n${line('ED', id, signature)}\ntrusted comment: test\n${line(comment)}\n`,
    'hive_amd64.deb': deb,
  };
  for (const [name, content] of Object.entries(files)) writeFileSync(join(dir, name), content);
  execFileSync('tar', ['-cf', 'hive.release', ...Object.keys(files)], { cwd: dir });
  writeFileSync(join(dir, 'release.pub'), `untrusted comment: test\n${line('Ed', id, publicKey.export({ type: 'spki', format: 'der' }).subarray(-32))}\n`);
}

let county;
let browser;
before(async () => {
  process.env.HIVE_RELEASE_KEY = join(dir, 'release.pub');
  county = await OwnCounty.start([post, box]);
  browser = await open(county.home);
});
after(async () => {
  await browser?.close();
  await county?.stop();
  rmSync(dir, { recursive: true });
});

test('only a signed release is taken, and the page says why a station does not install it', { timeout: 300_000 }, async () => {
  await county.as();
  const [strangers, failures] = [[], []];
  const page = await device(browser, { viewport: { width: 1280, height: 800 } }, strangers);
  page.on('pageerror', (e) => failures.push(String(e)));
  const press = (name) => page.getByRole('button', { name, exact: true }).click();
  await page.goto(county.at(post, '/admin'));
  await page.getByLabel(/^登录名/).fill('yu');
  await page.getByLabel('密码', { exact: true }).fill(password);
  await page.keyboard.press('Enter');
  await press('升级');
  await page.getByText(/现有的 release.pub 放回.*hive release key/).waitFor();

  makeRelease();
  await county.kill(box); // a station that is off may be chosen
  await page.getByLabel('选择升级包').setInputFiles(join(dir, 'hive_amd64.deb'));
  await page.getByRole('alert').getByText(/没有本县发布密钥的签名。请向技术人员要/).waitFor();
  await page.getByLabel('选择升级包').setInputFiles(join(dir, 'hive.release'));
  await page.getByRole('heading', { name: '升级到 9.1.0' }).waitFor();
  await page.getByRole('checkbox', { name: /派出所.*没有安装程序/, disabled: true }).waitFor();
  await page.getByRole('checkbox', { name: /辛屯/ }).check();
  await page.getByRole('alert').getByText(/现在联系不上辛屯/).waitFor({ timeout: 120_000 });
  await shot(page, 'desk');
  assert.deepEqual(await violations(page), []);

  const env = { ...process.env, XDG_CONFIG_HOME: county.home, LC_ALL: 'zh_CN.UTF-8' };
  const run = (args, input) => execFileSync(hive, args, { input, env, stdio: 'pipe', encoding: 'utf8' });
  run(['login', `http://127.0.0.1:${county.base}`], `yu\n${password}\n`);
  assert.throws(() => run(['upgrade', 'upload', join(dir, 'hive.release')]), /已经上传过了/);
  assert.throws(() => run(['upgrade', 'start', 'nowhere']), /没有已入网的站点/);
  await page.setViewportSize({ width: 390, height: 780 });
  await page.reload();
  await press('开始升级');
  await page.getByText(/在等 1 个先行站点。辛屯.*联系不上/).waitFor();
  assert.match(await page.getByRole('main').getByRole('listitem').first().innerText(), /辛屯[^]*其余站点都在等它/);
  assert.equal(await page.getByRole('button', { name: '重试' }).count(), 0);
  await shot(page, 'waiting');
  await county.begin(box);
  await page.getByText(/先行站点都没能升级/).waitFor();
  await press('暂停');
  await page.getByRole('button', { name: '继续', exact: true }).waitFor();
  await page.getByText(/“重试”让.*“继续”只/).waitFor();
  await shot(page, 'phone');
  assert.deepEqual(await violations(page), []);
  assert.match(run(['upgrade']), /已暂停[^]*xinzhuang.*没有安装程序/);
  await press('撤下升级包');
  await page.getByText(/不再有站点安装这个版本/).waitFor();
  await shot(page, 'withdraw');
  await press('确认');
  await page.getByText('现在没有升级包。').waitFor();
  assert.deepEqual([strangers, failures], [[], []]);
});
