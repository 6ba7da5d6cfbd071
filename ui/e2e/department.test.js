// What a village cannot settle alone goes to who can: a street lamp to the power company, and a court's document to the village.
import assert from 'node:assert/strict';
import { after, before, beforeEach, test } from 'node:test';
import { violations } from './axe.js';
import { device, open } from './chromium.js';
import { County } from './county.js';
import { end, press, select } from './desk.js';
import { matter } from './firstpage.js';
import { choose } from './front.js';
import { onDuty } from './seats.js';
import { shot } from './shots.js';
import { until } from './until.js';

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true };
const wide = { viewport: { width: 1440, height: 900 } };
const strangers = [];
const failures = [];
let county;
let browser;

before(async () => {
  [county, browser] = await Promise.all([County.start({ baseMap: false }), open()]);
});

beforeEach(() => Promise.all(browser.contexts().map((context) => context.close())));

after(async () => {
  await browser?.close();
  if (county) assert.equal(await county.stop(), 0, 'the county stops cleanly');
});

async function enter(size, station, path, person) {
  const page = await device(browser, size, strangers);
  page.on('pageerror', (e) => failures.push(String(e)));
  await page.addInitScript(() => localStorage.setItem('hive.language', 'zh'));
  if (!person) await page.goto(county.at(station, path));
  else {
    await county.enter(page, station, path, person);
    await onDuty(page);
  }
  return page;
}

/** Adds a photo to a form, drawn by the page itself. */
async function attach(page, form) {
  const url = await page.evaluate(() => {
    const c = document.createElement('canvas');
    [c.width, c.height] = [800, 600];
    const d = c.getContext('2d');
    d.fillStyle = '#d9a400';
    d.fillRect(0, 0, 800, 600);
    return c.toDataURL('image/jpeg');
  });
  const buffer = Buffer.from(url.split(',')[1], 'base64');
  await form.locator('input[type=file][accept^=image]').setInputFiles({ name: 'lamp.jpg', mimeType: 'image/jpeg', buffer });
  await form.getByRole('img', { name: '要发送的照片' }).waitFor();
}

/** Adds a person, and returns his id once he can sign in at his home. */
async function hire(home, name, role) {
  const post = async (station, path, body, token) => {
    const headers = { 'Content-Type': 'application/json', ...(token && { Authorization: `Bearer ${token}` }) };
    return (await fetch(county.at(station, path), { method: 'POST', headers, body: JSON.stringify(body) })).json();
  };
  const { token } = await post('hancun-post', '/v1/session', { person: 'admin-yu' });
  const { person } = await post('hancun-post', '/v1/people', { home, name, grants: [{ role }] }, token);
  await until(async () => (await post(home, '/v1/session', { person })).token);
  return person;
}

const detail = (page) => page.getByRole('region', { name: '警情详情' });

test('a street lamp is repaired by the power company, and whoever reported it sees where it is', { timeout: 300_000 }, async () => {
  const kiosk = await enter(wide, 'xinzhuang', '/kiosk');
  const power = await enter(phone, 'hancun-post', '/patrol', 'power-shi');
  const court = await enter(phone, 'hancun-post', '/patrol', 'court-fang');
  const desk = await enter(wide, 'hancun-post', '/dispatch', 'disp-li');

  await choose(kiosk, 'public_facility');
  await kiosk.getByLabel(/^情况/).fill('村口路灯三天不亮');
  await kiosk.getByRole('button', { name: '确认上报' }).click();

  await select(desk, /路灯、水电、路坏了/);
  // The wrong department is taken back.
  await press(desk, '转交部门');
  await desk.getByRole('dialog').getByRole('button', { name: '法院' }).click();
  await detail(desk).getByText('已转给法院').waitFor();
  await detail(desk).getByRole('button', { name: '按错了' }).click();
  await detail(desk).getByRole('list', { name: '部门办理' }).waitFor({ state: 'detached' });

  let touches = 0;
  const touch = async (what) => {
    await what.click();
    touches++;
  };
  await touch(detail(desk).getByRole('button', { name: '转交部门' }));
  await desk.getByRole('dialog').getByLabel('请对方做什么').waitFor();
  assert.deepEqual(await violations(desk), []);
  await shot(desk, 'refer');
  await touch(desk.getByRole('dialog').getByRole('button', { name: '供电所' }));
  assert.equal(touches, 2);
  await detail(desk).getByRole('list', { name: '部门办理' }).getByText('已转交，等接单').waitFor();

  await kiosk.getByRole('heading', { name: '供电所办理中' }).waitFor();
  await shot(kiosk, 'kiosk');

  await matter(power, /路灯、水电、路坏了/).waitFor();
  assert.equal(await power.getByRole('alertdialog').count(), 0, 'it rang');
  assert.equal(await court.getByRole('button', { name: /路灯、水电、路坏了/ }).count(), 0, 'another department sees it');
  await shot(power, 'list');
  await matter(power, /路灯、水电、路坏了/).click();
  await power.getByText('村口路灯三天不亮').waitFor();
  await power.getByRole('button', { name: '接单' }).click();
  const form = power.getByRole('region', { name: '部门办理' }).locator('form');
  await form.getByLabel('已修复').check();
  await form.getByLabel('做了什么').fill('换了灯泡和熔断器');
  await attach(power, form);
  assert.deepEqual(await violations(power), []);
  await shot(power, 'answer');
  await power.getByRole('button', { name: '答复', exact: true }).click();
  await power.getByText('已答复，等工作人员核实').waitFor();
  await shot(power, 'answered');

  await kiosk.getByRole('heading', { name: '供电所已办理，工作人员正在核实' }).waitFor();
  const answer = detail(desk).getByRole('list', { name: '部门办理' });
  await answer.getByText('换了灯泡和熔断器').waitFor();
  await answer.getByRole('button', { name: '看大图' }).waitFor();
  await shot(desk, 'desk');
  await end(desk, '已修复 ?经办人报的');
  await detail(desk).locator('.state').getByText('已结束', { exact: true }).waitFor();

  await power.getByText('已结束', { exact: true }).waitFor();
  await press(desk, '重办');
  await desk.getByRole('dialog').getByRole('textbox').fill('灯还不亮');
  await desk.getByRole('dialog').getByRole('button', { name: /^确/ }).click();
  await power.getByText(/要重办，等乡镇安排.*乡镇发回。 灯还不亮/).waitFor();
  assert.equal(await power.getByText('已结束', { exact: true }).count(), 0);
  await shot(power, 'reopened');
  await power.getByRole('button', { name: '返回' }).click();
  await matter(power, /要重办/).waitFor();
  assert.deepEqual([strangers, failures], [[], []]);
});

test('a court has a document delivered by its liaison and sees the receipt', { timeout: 300_000 }, async () => {
  const worker = await enter(phone, 'xinzhuang', '/patrol', await hire('xinzhuang', '连长顺', 'enforcement'));
  const court = await enter(phone, 'hancun-post', '/patrol', 'court-fang');
  const power = await enter(phone, 'hancun-post', '/patrol', 'power-shi');

  const ask = court.getByRole('dialog');
  await court.getByRole('button', { name: '送达文书' }).click();
  await ask.getByLabel('送给谁（姓名）').fill('写错的人');
  await ask.getByLabel('哪个村').selectOption({ label: '辛屯村' });
  await ask.getByLabel('什么文书').fill('判决书');
  await ask.getByRole('button', { name: '请村里送达' }).click();
  await matter(worker, /送文书/).waitFor();
  await ask.getByRole('button', { name: '按错了' }).click();
  await ask.getByText('这一条不算了').waitFor();
  await matter(worker, /送文书/).waitFor({ state: 'detached' });
  await ask.getByRole('button', { name: '关闭' }).last().click();

  await court.getByRole('button', { name: '送达文书' }).click();
  await ask.getByLabel('送给谁（姓名）').fill('任秀英');
  await ask.getByLabel('哪个村').selectOption({ label: '辛屯村' });
  await ask.getByLabel('详细地址').fill('东头第三家');
  await ask.getByLabel('什么文书').fill('开庭传票');
  assert.deepEqual(await violations(court), []);
  await shot(court, 'deliver');
  await ask.getByRole('button', { name: '请村里送达' }).click();
  await ask.getByText('已交给村里').waitFor();
  await ask.getByRole('button', { name: '关闭' }).last().click();

  await court.getByText('村里还没人接').waitFor();
  const untaken = worker.getByRole('region', { name: '还没人接' }).getByRole('button', { name: /送文书/ });
  await untaken.waitFor();
  assert.equal(await worker.getByRole('button', { name: '送达文书', exact: true }).count(), 0, "he has a department's page");
  await shot(worker, 'liaison');
  await untaken.click();
  await worker.getByText(/村里人看不到/).waitFor();
  await worker.getByText(/开庭传票/).waitFor();
  await worker.getByRole('button', { name: '我来办' }).click();
  await court.getByText('村里正在办').waitFor();
  await worker.getByRole('button', { name: '结束', exact: true }).click();
  const step = worker.getByRole('dialog').locator('form');
  await step.getByLabel(/做了什么/).fill('本人当面签收');
  await attach(worker, step);
  await shot(worker, 'receipt');
  await step.getByRole('button', { name: '已送达 本人签收' }).click();

  const asked = court.getByRole('region', { name: '我请办的事' });
  await asked.getByRole('button', { name: /送文书.*已送达/ }).click();
  await court.getByText('本人当面签收').first().waitFor();
  await court.getByRole('group', { name: '回执照片' }).getByRole('button', { name: '看大图' }).waitFor();
  assert.deepEqual(await violations(court), []);
  await shot(court, 'delivered');

  // The post closes it by itself.
  await court.getByText('已结束', { exact: true }).waitFor();
  assert.equal(await power.getByRole('button', { name: /送文书/ }).count(), 0, 'another office sees what the court asked for');
  assert.deepEqual([strangers, failures], [[], []]);
});

test('whoever of the village has taken a fallen cable asks the power company himself', { timeout: 300_000 }, async () => {
  const worker = await enter(phone, 'xinzhuang', '/patrol', 'grid-zhou');
  const kiosk = await enter(wide, 'xinzhuang', '/kiosk');
  await choose(kiosk, 'public_facility');
  await kiosk.getByLabel(/^情况/).fill('路边电线掉下来了');
  await kiosk.getByRole('button', { name: '确认上报' }).click();

  await matter(worker, /电线掉下来了/).click();
  await worker.getByText('路边电线掉下来了').waitFor();
  await worker.getByRole('button', { name: '办不了' }).click();
  await worker.getByRole('button', { name: '要部门来办' }).waitFor();
  assert.equal(await worker.getByRole('button', { name: /转交部门|供电所/ }).count(), 0, 'offered before he has taken it');
  await worker.getByRole('button', { name: '我再试试' }).click();
  await worker.getByRole('button', { name: '我来办' }).click();
  await worker.getByRole('button', { name: '结束', exact: true }).waitFor();
  await worker.getByRole('button', { name: '办不了' }).click();
  assert.deepEqual(await violations(worker), []);
  await shot(worker, 'village');
  await worker.getByRole('button', { name: /供水公司.*名册里没有人/, disabled: true }).waitFor();
  await worker.getByRole('button', { name: /法院/ }).click();
  await kiosk.getByRole('heading', { name: /法院.*办理中/ }).waitFor();

  // That was the wrong one, which the next choice replaces.
  await worker.getByRole('button', { name: '按错了' }).waitFor();
  await worker.getByRole('button', { name: '办不了' }).click();
  await worker.getByText(/已转给法院。另选一个，就换掉/).waitFor();
  await shot(worker, 'replaces');
  await worker.getByRole('button', { name: '供电所' }).click();
  await worker.getByRole('list', { name: '部门办理' }).getByText('已转交，等接单').waitFor();
  await kiosk.getByRole('heading', { name: '供电所办理中' }).waitFor();
  assert.deepEqual([strangers, failures], [[], []]);
});
