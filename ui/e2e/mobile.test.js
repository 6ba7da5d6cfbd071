// Phones on the mobile network. The posts have public names. One village's box has no name at all; the other's can be reached
// in its own Wi-Fi only. The tests run in order: the posts fail one after the other.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import encodeQR from 'qr';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { agree, beFirst, choosePassword, invite, phone } from './enrol.js';
import { more, raise } from './front.js';
import { atLastVillage, linkedTo, OwnCounty } from './own.js';
import { isSent } from './receipt.js';
import { shot } from './shots.js';
import { until } from './until.js';

const desk = { viewport: { width: 1440, height: 900 } };

let county;
let browser;
let admin;
let kiosk;
const strangers = [];
const failures = [];

const at = async (options, url) => {
  const page = await device(browser, options, strangers);
  page.on('pageerror', (e) => failures.push(`${page.url()}: ${e}`));
  if (url) await page.goto(url);
  return page;
};

before(async () => {
  county = await OwnCounty.start(['hancun-post', 'caojiawu-post', 'xinzhuang', 'zhangyong'], ['xinzhuang']);
  // Everything is on loopback: the browser is told which ports stand for which kind of address.
  const spaces = Object.entries({ 'hancun-post': 'public', 'caojiawu-post': 'public', zhangyong: 'local' });
  browser = await open(county.home, [`--ip-address-space-overrides=${spaces.map(([s, space]) => `127.0.0.1:${new URL(county.at(s, '')).port}=${space}`).join(',')}`]);
  admin = await at(desk);
  await beFirst(admin, county.first);
  kiosk = await at(desk, county.kiosk('xinzhuang'));
});

after(async () => {
  await browser?.close();
  await county?.stop();
});

/** Waits until a QR code with this text is drawn inside a part of a page. */
function showsCode(part, text) {
  const rows = encodeQR(text, 'raw', { ecc: 'medium', border: 4 });
  const path = rows.map((row, y) => row.map((on, x) => (on && !row[x - 1] ? `M${x} ${y}H${row.indexOf(false, x)}v1H${x}z` : '')).join('')).join('');
  return part.locator(`path[d="${path}"]`).waitFor();
}

/** Goes through a new phone's set-up without giving it a position. */
async function setUp(page) {
  await agree(page);
  for (const name of ['播放提示音', /^听到了$/, '以后再说']) await page.getByRole('button', { name }).click();
  await page.getByRole('heading', { name: '放到主屏幕' }).waitFor();
  for (const name of [/^(下一步|以后再说)$/, '开始试响', '我去', '以后再说']) await page.getByRole('button', { name }).click();
  await page.getByRole('heading', { name: '登记好了' }).waitFor();
}

async function report(page, category) {
  await raise(page, category);
  await isSent(page);
}

const code = () => county.at('hancun-post', '/report#for=xinzhuang');

test("a village's codes open the post", async () => {
  for (const name of ['开始值守', /^听到了$/]) await kiosk.getByRole('button', { name }).click();
  await more(kiosk, /手机扫码上报/);
  await showsCode(kiosk.getByRole('dialog'), code());
  await kiosk.getByRole('button', { name: /返回/ }).click();
  const sheet = await at(desk, county.kiosk('xinzhuang').replace('/kiosk', '/codes'));
  await showsCode(sheet, code());
  await shot(sheet, 'codes');
  await sheet.context().close();
});

test("a phone that was invited at the village's box enrols at the post, and hears the village's alarm there", async () => {
  await invite(admin, { name: '林晓', station: '辛屯村站', role: '志愿者', phone: '13800000002' });
  await invite(admin, { name: '帮大姐', station: '辛屯村站', role: '人民调解员' });
  await until(async () => (await (await fetch(county.kiosk('xinzhuang').replace('/kiosk', '/v1/mediators'))).text()).includes('帮大姐'));
  // The kiosk asks for no number. It names the ways to an invitation.
  await more(kiosk, '换了手机');
  await kiosk.getByText(/网格长或村干部/).waitFor();
  await showsCode(kiosk.getByRole('dialog'), county.at('hancun-post', '/enrol?lost'));
  assert.equal(await kiosk.getByRole('dialog').getByRole('textbox').count(), 0);
  await shot(kiosk, 'new-phone');
  const { digits } = await county.invitation('xinzhuang', '林晓');

  const volunteer = await at(phone, county.at('hancun-post', '/enrol'));
  await volunteer.getByLabel('发出邀请的站点').selectOption({ label: '辛屯村站' });
  await volunteer.getByLabel('8 位数字').fill(digits);
  assert.deepEqual(await violations(volunteer), []);
  await shot(volunteer, 'digits');
  await volunteer.getByRole('button', { name: '下一步' }).click();
  await setUp(volunteer);
  await volunteer.getByRole('link', { name: '开始使用' }).click();
  await volunteer.getByText('已连接').waitFor();

  await kiosk.getByRole('dialog').getByRole('button', { name: '完成' }).click();
  await report(kiosk, 'missing');
  await volunteer.getByRole('alertdialog', { name: /走丢了/ }).waitFor();
  await volunteer.context().close();
  await kiosk.context().close();
});

test("what is reported with that code is the village's", async () => {
  const resident = await at(phone, code());
  await resident.getByRole('heading', { name: '辛屯村站' }).waitFor();
  await shot(resident, 'report');
  const answered = resident.waitForResponse((r) => r.url().endsWith('/v1/alerts'));
  await report(resident, 'fire');
  const { incident, pin } = await (await answered).json();
  await resident.context().close();
  // Only the kiosk of a report's own station opens it by its PIN.
  const seen = await at(desk, county.kiosk('xinzhuang').replace('/kiosk', '/healthz'));
  const own = async ([id, pin]) => {
    const headers = { 'Content-Type': 'application/json' };
    for (const [path, body] of [['/v1/session', { kiosk: true }], [`/v1/incidents/${id}/unlock`, { pin }]]) {
      const { token } = await (await fetch(path, { method: 'POST', headers, body: JSON.stringify(body) })).json();
      headers.Authorization = `Bearer ${token}`;
    }
    const answer = await fetch(`/v1/incidents/${id}`, { headers });
    return answer.ok && (await answer.json());
  };
  const shown = await until(() => seen.evaluate(own, [incident, pin]));
  assert.deepEqual([shown.place.grid, shown.mine?.raised], ['xinzhuang', true]);
  await seen.context().close();
});

test('when the posts fail', async (t) => {
  // The alarms that are still open do not call her.
  const xu = await invite(admin, { name: '徐芳', station: '张永村站', role: '群众' });
  const ma = await invite(admin, { name: '马军', station: '韩村镇派出所', role: '调度员' });
  await admin.context().close();

  const villager = await at({ ...phone, permissions: undefined }, xu.link); // a list of permissions would deny all others
  await setUp(villager);
  const wifi = villager.getByRole('region', { name: '村里断网时' });
  await wifi.getByRole('button', { name: '连接村里的站点' }).waitFor();
  assert.deepEqual(await violations(villager), []);
  await shot(villager, 'wifi-offered');
  await villager.getByRole('link', { name: '开始使用' }).click();
  await villager.getByText('已连接').waitFor();
  await villager.getByRole('button', { name: /^徐芳/ }).click();
  await wifi.getByRole('button', { name: '连接村里的站点' }).waitFor();
  await shot(villager, 'wifi-later');
  await villager.keyboard.press('Escape');

  const dispatcher = await at({ ...desk, serviceWorkers: 'allow' });
  const browserOf = await dispatcher.context().newCDPSession(dispatcher);
  await browserOf.send('WebAuthn.enable', { enableUI: false });
  await browserOf.send('WebAuthn.addVirtualAuthenticator', { options: { protocol: 'ctap2', transport: 'usb', automaticPresenceSimulation: true } });
  await dispatcher.goto(ma.link);
  await choosePassword(dispatcher, 'majun');
  await dispatcher.getByRole('button', { name: '添加安全钥匙' }).click();
  await dispatcher.getByText(/^已添加/).waitFor();
  await dispatcher.getByRole('link', { name: '开始使用' }).click();
  await dispatcher.getByText('已连接').waitFor();
  await until(() => dispatcher.evaluate(async () => Boolean(navigator.serviceWorker.controller && (await caches.match('/dispatch')))));
  // Until the other post has the key, it names one that it made up.
  const keysAt = async (station) => {
    const body = JSON.stringify({ login: 'majun' });
    const answer = await fetch(`http://127.0.0.1:${new URL(county.at(station, '')).port}/v1/session/key`, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body });
    return (await answer.json()).public_key.allowCredentials[0].id;
  };
  await until(async () => (await keysAt('caojiawu-post')) === (await keysAt('hancun-post')));

  await t.test('a security key signs in at the next post, also after a reload', async () => {
    await county.kill('hancun-post');
    await dispatcher.evaluate(() => sessionStorage.clear());
    await dispatcher.reload();
    await dispatcher.getByLabel('登录名或电话').fill('majun');
    await dispatcher.getByRole('button', { name: '用安全钥匙登录' }).click();
    await linkedTo(dispatcher, 'caojiawu-post');
    await dispatcher.context().close();
  });

  await t.test("a phone says what keeps it from its village's Wi-Fi, and connects once that is allowed", async () => {
    await county.kill('caojiawu-post');
    await villager.getByText('在村里的 Wi-Fi 上？').waitFor();
    await shot(villager, 'wifi-asks');
    // A headless browser has nobody to ask, and blocks the connection although the station is up.
    await villager.getByRole('button', { name: '连接村里的站点' }).click();
    await villager.getByText('没有连上村里的站点').waitFor();
    await villager.context().grantPermissions([]);
    await villager.getByText('浏览器禁止了访问本地网络').waitFor();
    assert.deepEqual(await violations(villager), []);
    await shot(villager, 'wifi-denied');
    await villager.context().grantPermissions(['local-network-access']);
    await atLastVillage(villager);
  });
});

test('no page failed or sent a request to another host', () => {
  assert.deepEqual({ failures, strangers }, { failures: [], strangers: [] });
});
