// A clerk adds a button, tests it, pauses it and revokes it; the desk and an officer see that a device raised its alarm.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { violations } from './axe.js';
import { particulars, tab } from './column.js';
import { select } from './desk.js';
import { password } from './enrol.js';
import { inSmallCounty, narrow, wide } from './seats.js';
import { shot } from './shots.js';
import { until } from './until.js';

const name = '门卫室按钮';
const press = (within, label) => within.getByRole('button', { name: label, exact: true }).click();

/** Presses the button. The county's names resolve only in the browser, so it goes to the same port on loopback. */
async function signal(url, body) {
  const { port, pathname } = new URL(url);
  const answer = await fetch(`http://127.0.0.1:${port}${pathname}`, { method: 'POST', body });
  return { ok: answer.ok, ...(await answer.json()) };
}

/** Keeps pictures of both sizes, and checks that nothing sticks out on a phone. */
async function look(page, what) {
  await page.setViewportSize(narrow.viewport);
  await shot(page, what);
  assert.deepEqual(await page.evaluate(() => [...document.querySelectorAll('html, main, main > *')].filter((e) => e.scrollWidth > e.clientWidth).map((e) => e.className)), []);
  await page.setViewportSize(wide.viewport);
  await shot(page, what);
  assert.deepEqual(await violations(page), []);
}

inSmallCounty((seats) => {
  test('a button is added, tested, pressed, paused and revoked', { timeout: 300_000 }, async () => {
    const [desk, officer, other] = [await seats.desk(), await seats.phone('officer-wang'), await seats.county.as()];
    const admin = await seats.page(wide);
    await admin.goto(seats.county.at('hancun-post', '/admin'));
    await admin.getByLabel(/^登录名/).fill('yu');
    await admin.getByLabel(/^密码/).fill(password);
    await admin.keyboard.press('Enter');
    await press(admin.getByRole('navigation'), '设备接入');
    const [list, sheet, form, dialog] = [admin.getByRole('region', { name: '设备列表' }), admin.getByRole('region', { name }), admin.locator('form'), admin.getByRole('dialog')];

    await press(list, '添加设备');
    await form.getByLabel('名称').fill(name);
    await form.getByLabel(/^站点/).selectOption('xinzhuang');
    await form.getByLabel(/^类别/).selectOption('fire');
    await form.getByText(/^调度台会响.*志愿者/).waitFor();
    await form.getByRole('combobox', { name: /^地点/ }).fill('木器厂东门');
    await form.getByText(/地图上会标在站点/).waitFor();
    await form.getByLabel('最长静默时间').fill('一天');
    await press(form, '保存');
    await form.getByRole('alert').getByText(/^最长静默时间请填/).waitFor();
    await form.getByLabel('最长静默时间').fill('26');
    await look(admin, 'inputs-form');
    await press(form, '保存');
    const url = await sheet.getByRole('textbox', { name: '接入地址' }).inputValue();
    assert.equal(await sheet.getByRole('textbox', { name: /^路径/ }).inputValue(), new URL(url).pathname);
    await sheet.getByText(/^程序接入.*POST/).waitFor();
    await admin.setViewportSize(narrow.viewport);
    assert.ok(await sheet.getByRole('textbox', { name: '接入地址' }).evaluate((e) => e.scrollWidth <= e.clientWidth && e.scrollHeight <= e.clientHeight), 'the whole URL shows');
    await look(admin, 'inputs-url');
    await press(sheet, '已经填好，不再显示');

    // Another admin changes the silence while the clerk changes the place.
    await press(sheet, '修改');
    await form.getByRole('combobox', { name: /^地点/ }).fill('木器厂西门');
    const [{ id, station, category, place }] = (await other.get('/v1/inputs')).inputs;
    await other.post(`/v1/inputs/${id}`, { do: 'edit', settings: { name, station, category, place, silent_minutes: 2880 } });
    await press(form, '保存');
    await form.getByRole('alert').getByText(/^别人刚改过/).waitFor();
    await press(form, '保存');
    await sheet.getByText('木器厂西门').waitFor();
    await sheet.getByText('2 天').waitFor();

    await press(sheet, '测试');
    await sheet.getByText(/^请现在按/).waitFor();
    const drill = await signal(url);
    assert.equal(drill.drill, true);
    await sheet.getByText(/^演练已收到/).waitFor();
    await look(admin, 'inputs-test');
    await press(sheet, '结束测试');
    await sheet.getByText(/^测试已结束/).waitFor();
    const queue = desk.getByRole('region', { name: '警情队列' });
    await queue.getByRole('button', { name: /^演练.*设备报警/ }).waitFor();
    await desk.getByRole('button', { name: /^演练/ }).and(desk.locator('header button')).waitFor();
    await select(desk, /^演练.*设备报警/);
    const title = desk.getByRole('region', { name: '警情详情' }).getByRole('heading', { name: /^演练/ });
    const [left, right] = [await title.getByText('演练').boundingBox(), await title.getByText('设备报警').boundingBox()];
    assert.ok(right.x - left.x - left.width >= 4, 'the marks stand apart');
    await desk.mouse.move(0, 0); // the queue holds new rows back under the pointer

    const [first, second] = [await signal(url), await signal(url)];
    assert.deepEqual([first.result, first.drill, second.result, second.incident], ['raised', undefined, 'repeated', first.incident]);
    const real = /^(?!演练).*设备报警/;
    await select(desk, real);
    assert.equal(await queue.getByRole('button', { name: real }).count(), 1);
    const detail = desk.getByRole('region', { name: '警情详情' });
    await detail.getByRole('heading', { name: /^设备报警\s*着火了/ }).waitFor();
    await (await tab(desk, '经过')).getByText('接入的设备').first().waitFor();
    assert.doesNotMatch(await detail.textContent(), /input:|报警人 /);
    assert.doesNotMatch(await (await particulars(desk)).textContent(), /input:|报警人 /);
    await desk.keyboard.press('Escape');
    await shot(desk, 'inputs-desk');

    const dispatcher = await seats.county.as('disp-li');
    await dispatcher.post(`/v1/incidents/${first.incident}/events`, { kind: 'assigned', person: (await seats.county.as('officer-wang')).id });
    await officer.getByRole('alertdialog').getByText('设备报警', { exact: true }).waitFor();
    await shot(officer, 'inputs-officer');
    const wang = await seats.county.as('officer-wang');
    await wang.post(`/v1/incidents/${first.incident}/events`, { kind: 'accepted' });

    // New words of the same device sound at the desk, and reach the officer who is on his way.
    assert.equal((await signal(url, '三号宿舍楼有人被困')).added, true);
    const update = (page) => page.getByRole('alert').getByRole('button', { name: /^新情况.*着火了.*有人被困/ });
    await update(officer).waitFor();
    await shot(officer, 'inputs-update-officer');
    await desk.locator('html[data-tone=sighted]').waitFor({ state: 'attached' });
    await shot(desk, 'inputs-update');
    await update(desk).click();
    await update(desk).waitFor({ state: 'detached' });
    await detail.getByText(/^新情况.*有人被困/).waitFor();

    for (const kind of ['on_scene', 'released']) await wang.post(`/v1/incidents/${first.incident}/events`, { kind });
    await queue.getByRole('button', { name: real }).getByText('人已离开，报警还没结束').waitFor();

    assert.ok((await signal(`${url}/low-battery`)).ok);
    await select(desk, /设备故障/);
    await until(async () => (await dispatcher.get('/v1/history')).matters.length === 2);
    await desk.goto(seats.county.at('hancun-post', '/history'));
    await press(desk.getByRole('navigation'), '查找');
    await desk.getByRole('cell', { name: /^设备故障/ }).waitFor();
    await shot(desk, 'inputs-history');

    await press(sheet, '暂停');
    await press(dialog, '暂停 1 天');
    await sheet.getByText(/^已暂停，到/).waitFor();
    await until(async () => (await signal(url)).result === 'paused');
    await press(sheet, '返回列表');
    await list.getByRole('button', { name: /已暂停.*辛屯村站 · 木器厂西门 · 火情/ }).waitFor();
    await list.getByText(/1 台需要留意/).waitFor();
    await look(admin, 'inputs-list');

    await list.getByRole('button', { name }).click();
    await press(sheet, '停用');
    await press(dialog, '停用');
    await list.getByText('还没有接入设备').waitFor();
    await until(async () => !(await signal(url)).ok);
  });
});
