// The flood night in a real county. The township's centre warns 辛屯村, which has a box, and 张永村, which has none.
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { violations } from './axe.js';
import { connectLine } from './callers.js';
import { agree, choosePassword, password } from './enrol.js';
import { front, raise } from './front.js';
import { assertFrame } from './inview.js';
import { inSmallCounty, narrow, onDuty, wide } from './seats.js';
import { shot } from './shots.js';

const order = '早上 6 点前，全村转移到安置点。不要走河堤。';
const doubt = '内容可能有变';
const callers = { 孙有福: '13900001003', 赵满仓: '13900001004' };
const largeText = { width: 277, height: 492 };

const button = (within, name) => within.getByRole('button', { name, exact: typeof name === 'string' });
const ringing = (phone) => phone.getByRole('alertdialog', { name: '洪水红色预警' });
const sounds = (page, tone) => page.waitForFunction((t) => document.documentElement.dataset.tone === t, tone);
const tone = (page) => page.evaluate(() => document.documentElement.dataset.tone);
const field = (phone, name) => phone.getByRole('textbox', { name: new RegExp(`^${name}`) });

/** Checks a phone's screen in large text and at the usual size. */
async function look(phone, name, locators) {
  for (const viewport of [largeText, narrow.viewport]) {
    await phone.setViewportSize(viewport);
    await shot(phone, name);
    await assertFrame(phone, 'phone', locators);
  }
  assert.deepEqual(await violations(phone), []);
}

async function passOn(desk) {
  await button(desk.getByRole('banner'), /^更多/).click();
  await button(desk, '转发预警').click();
  const form = desk.getByRole('dialog', { name: '转发预警' });
  for (const village of [/^辛屯村/, /^张永村/]) await form.getByRole('checkbox', { name: village }).check();
  await form.getByLabel('灾害种类').selectOption('flood');
  await form.getByRole('radio', { name: '红色' }).check();
  await form.getByLabel('发布单位').fill('县防汛抗旱指挥部');
  await form.getByLabel('要村里做什么').fill(order);
  await form.getByRole('checkbox', { name: /^要转移/ }).check();
  await button(form, '下一步').click();
  await form.getByText('要叫 2 个村的 2 个人').waitFor();
  await button(form, '发出预警').click();
}

/** A desk is asked for its township's silent villages, and sounds until it answers. */
async function answerForTownship(desk) {
  await sounds(desk, 'unread');
  await button(desk.getByRole('alert'), '收到').click();
  await desk.getByText('您的乡镇有村没叫应').waitFor({ state: 'detached' });
  await desk.evaluate(() => delete document.documentElement.dataset.tone);
}

/** Adds 400 villages without boxes. */
async function importVillages(county) {
  const rows = Array.from({ length: 400 }, (_, k) => [['韩村镇', '曹家务乡'][Math.floor(k / 200)], `新${k}村`, 116.4 + (k % 20) / 80, 39.2 + Math.floor(k / 20) / 100]);
  const file = join(county.home, 'villages.csv');
  await writeFile(file, ['乡镇,村名,经度,纬度', ...rows].join('\n'));
  county.command(['login', `http://127.0.0.1:${county.base}`], `yu\n${password}\n`);
  county.command(['stations', 'import', file, '--datum', 'wgs84']);
}

/** Two villagers ring, and the desk, which shows the roll, deals with both. end ends the warning. */
async function takeReplies(rings, desk, end) {
  const replies = desk.getByRole('region', { name: '村里来话' });
  const reply = (name) => replies.getByRole('listitem').filter({ hasText: name });
  for (const [k, name] of ['孙有福', '赵满仓', '赵满仓'].entries()) {
    rings(callers[name]);
    await replies.getByText(`${k + 1} 条来话没读`).waitFor();
  }
  await sounds(desk, 'unread');
  await reply('赵满仓').getByText(/共 2 次/).waitFor();
  assert.equal(await reply('孙有福').getByRole('link').getAttribute('href'), `tel:${callers.孙有福}`);
  await shot(desk, 'replies');
  assert.deepEqual(await violations(desk), []);

  // The next shift is told what is still open, and reaches the roll from there.
  await button(desk.getByRole('banner'), /值班/).click();
  const open = button(desk.getByRole('dialog', { name: '交接班' }), /洪水红色预警.*没叫应.*3 条来话没读/);
  await open.waitFor();
  await shot(desk, 'handover');
  await open.click();

  await button(reply('孙有福'), '转为警情 辛屯村').click();
  await desk.getByRole('region', { name: '警情详情' }).getByRole('link', { name: '回电 139 0000 1003' }).waitFor();
  await shot(desk, 'reply-incident');

  // The end of the warning hides no unread reply, and one that was read stays with its village.
  await end();
  await button(desk, /已解除.*2 条来话没读/).click();
  await replies.getByText('读过的来话').click();
  await button(reply('孙有福'), '看警情 辛屯村').waitFor();
  await shot(desk, 'replies-ended');
  await desk.getByRole('searchbox').fill('辛屯');
  await button(desk, /^辛屯村/).first().click();
  await desk.getByRole('dialog').getByText('孙有福').waitFor();
  await shot(desk, 'replies-village');
  await button(desk.getByRole('dialog'), '知道了 辛屯村').click();
}

inSmallCounty((seats) => {
  test('a red warning is answered by a phone and by hand, and numbers given at a cut-off box arrive later', { timeout: 600_000 }, async () => {
    const { county } = seats;
    const admin = await county.as();
    await admin.post('/v1/people', { name: '任桂花', home: 'xinzhuang', grants: [{ role: 'reporter' }], phone: '13900001001', lifeline: '河边第三家' });
    await admin.post('/v1/people', { name: '郭长顺', home: 'zhangyong', grants: [{ role: 'village_cadre' }], phone: '13900001002' });
    const desk = await seats.desk('township-qi');
    const tian = await seats.phone('cadre-tian', { station: 'xinzhuang' });
    const guo = await seats.page(narrow);
    await guo.goto((await county.invitation('hancun-post', '郭长顺')).link);
    await agree(guo);
    await guo.goto(county.at('hancun-post', '/patrol'));
    await onDuty(guo);
    const kiosk = await seats.kiosk({ viewport: { width: 1024, height: 768 } });

    await passOn(desk);
    const roll = desk.getByRole('main', { name: '叫应名单' });
    await roll.getByText('还有 2 个村没叫应').waitFor();

    // The kiosk shows it beside its buttons, and takes no answer.
    await button(kiosk, '大字').click();
    const shown = button(kiosk, /洪水红色预警/);
    await assertFrame(kiosk, 'kiosk', [shown, front(kiosk), button(kiosk, /紧急求助/)]);
    await shown.getByText(order).waitFor();
    await shot(kiosk, 'kiosk');
    await shown.click();
    await kiosk.getByRole('article').getByText(/县防汛抗旱指挥部/).waitFor();
    assert.equal(await button(kiosk, /收到|上门/).count(), 0);
    await button(kiosk, /返回/).click();

    // One cadre answers, and the other is away: his village heads the roll.
    await sounds(tian, 'first');
    await look(tian, 'rings', [ringing(tian).getByText(order), button(tian, '收到'), button(tian, '我不在村里')]);
    await button(ringing(tian), '收到').click();
    await button(ringing(guo), '我不在村里').click();
    await guo.getByText('您说了不在村里').waitFor();
    await look(guo, 'away', [button(guo, '收到'), guo.getByRole('link', { name: '打给乡里 齐主任' })]);
    await roll.getByText('还有 1 个村没叫应').waitFor();
    await roll.getByRole('list', { name: '没叫应的村' }).getByRole('listitem').filter({ hasText: '张永村' }).getByText('郭长顺：说不在村里').waitFor();
    await shot(desk, 'roll');

    for (const [name, n] of [['应转移', '412'], ['已转移', '96'], ['要帮忙', '6']]) await field(tian, name).fill(n);
    await button(tian, '报上去').click();
    const total = roll.getByRole('region', { name: '转移合计' });
    await total.getByText('96', { exact: true }).waitFor();
    await tian.getByText('田守业已报').waitFor();
    await look(tian, 'numbers', [field(tian, '要帮忙'), button(tian, '报上去')]);

    await button(tian, /还有 1 户要上门叫/).click();
    await tian.getByRole('checkbox', { name: /任桂花 河边第三家/ }).check();
    await shot(tian, 'doors');
    await button(tian, '关闭').click();
    await button(tian, /名单上的都叫过了/).waitFor();
    assert.doesNotMatch(await tian.evaluate(() => JSON.stringify([localStorage, sessionStorage])), /任桂花|河边第三家|13900001001/);

    // The desk sends somebody to the silent village, who finds its people.
    for (const step of ['派人上门', '人叫到了']) {
      await button(roll, new RegExp(`^${step} 张永村`)).click();
      await button(desk.getByRole('dialog'), '是，记下').click();
    }
    await roll.getByText('2 个村都叫应了').waitFor();
    await roll.getByText(/1 个是人工记的/).waitFor();
    await roll.getByRole('searchbox').fill('张永');
    await button(roll, /^张永村.*人工记的/).waitFor();
    assert.equal(await button(roll, /^辛屯村/).count(), 0);

    // Numbers that the clerk has begun to type are still there when she comes back.
    const toMove = desk.getByRole('dialog').getByLabel('应转移');
    await button(roll, /^张永村/).click();
    await toMove.fill('85');
    await desk.keyboard.press('Escape');
    await button(roll, /^张永村/).click();
    assert.equal(await toMove.inputValue(), '85');
    await desk.keyboard.press('Escape');
    await roll.getByRole('searchbox').fill('');

    // An alarm rings at the desk that shows the roll, and covers the cadre's numbers without losing what he has typed.
    await field(tian, '已转移').fill('300');
    await desk.evaluate(() => delete document.documentElement.dataset.tone);
    await raise(kiosk, 'fire');
    await button(kiosk, '回首页').click();
    await button(desk, '1 件警情等着处理').waitFor();
    await desk.waitForFunction(() => ['first', 'assigned'].includes(document.documentElement.dataset.tone));
    const fire = tian.getByRole('alertdialog', { name: /着火了/ });
    await button(fire, '去不了').click();
    await button(fire, /太远/).click();

    // The box loses the township. It takes the numbers, and hands them on when the post is back.
    await county.kill('hancun-post');
    await tian.reload();
    await button(tian, /洪水红色预警/).click();
    assert.equal(await field(tian, '已转移').inputValue(), '300');
    await button(tian, /^(报上去|记下，通了就报)$/).click();
    await tian.getByText('先存在站点，通了自动报').waitFor();
    for (const page of [tian, kiosk]) await page.getByText(doubt).waitFor();
    await look(tian, 'cut-off', [tian.getByText(doubt)]);
    await assertFrame(kiosk, 'kiosk', [shown.getByText(doubt), button(kiosk, /紧急求助/)]);
    await shot(kiosk, 'kiosk-cut-off');
    await shown.click();
    await kiosk.getByRole('article').getByText(doubt).waitFor();
    await button(kiosk, /返回/).click();
    await county.begin('hancun-post');
    for (const page of [tian, kiosk]) await page.getByText(doubt).waitFor({ state: 'detached' });
    await total.getByText('300', { exact: true }).waitFor();
    await tian.getByText('田守业已报').waitFor();

    // Another shelter reaches the villages that are moving, although the clerk ticks nothing.
    await button(roll, /^更新或解除/).click();
    await button(roll, '更新或扩大预警').click();
    const change = desk.getByRole('dialog', { name: '更新或扩大预警' });
    await change.getByLabel('要村里做什么').fill('安置点进水，改到中学。');
    await button(change, '下一步').click();
    await button(change, '发出更新').click();
    await ringing(tian).getByText('改到中学').waitFor();
    await button(ringing(tian), '收到').click();
    await roll.getByText('还有 1 个村没叫应').waitFor();

    await button(roll, /^更新或解除/).click();
    await button(roll, '解除预警').click();
    await desk.getByRole('dialog').getByText('还有 1 个村没叫应，6 人要帮忙。').waitFor();
    await button(desk.getByRole('dialog'), '确定解除').click();
    await tian.getByText(/预警已在 .* 解除/).waitFor();
    assert.equal(await button(tian, /上门|叫过了/).count(), 0);
    await shot(tian, 'ended');
    await button(kiosk, /洪水红色预警已解除/).waitFor();
    await shot(kiosk, 'kiosk-ended');

    const [file] = await Promise.all([desk.waitForEvent('download'), button(roll, '导出名单').click()]);
    assert.match(file.suggestedFilename(), /^叫应名单-洪水红色预警-.*\.xlsx$/);
    assert.ok((await readFile(await file.path())).includes('xl/worksheets/'), 'it is a workbook');
  });

  test('pages that nobody has touched for a week ring and answer, and a desk says when its watch has ended', { timeout: 600_000 }, async () => {
    const { county } = seats;
    const week = 7 * 24 * 3_600_000;
    const desk = await seats.desk('disp-li');
    const tian = await seats.phone('cadre-tian', { station: 'xinzhuang' });
    const kiosk = await seats.kiosk();
    const asksPassword = desk.getByText('请重新输入密码。');
    for (const i of (await (await county.as()).get('/v1/incidents')).incidents) {
      await (await county.as('township-qi')).post(`/v1/incidents/${i.id}/events`, { kind: 'stood_down' });
    }
    for (const [name, phone] of Object.entries(callers)) await (await county.as()).post('/v1/people', { name, phone, home: 'xinzhuang', grants: [{ role: 'volunteer' }] });
    await county.goAhead(week);
    const rings = await connectLine(county, 'hancun-post');
    await asksPassword.waitFor();
    await desk.reload();
    await onDuty(desk);
    await asksPassword.waitFor();
    await shot(desk, 'aged');

    const qi = await county.as('township-qi');
    const villages = (await qi.get('/v1/warnings/villages')).villages.map((v) => v.id);
    const until = Math.round((Date.now() + week) / 1000) + 7200;
    const sent = await qi.post('/v1/warnings', { terms: { hazard: 'flood', level: 'red', issuer: '县防指', advice: order, move: true, until, villages } });
    await button(kiosk, /洪水红色预警(?!已解除)/).waitFor();
    for (const page of [desk, kiosk]) await sounds(page, 'announced');
    await sounds(tian, 'first');
    await button(ringing(tian), '收到').click();
    await button(desk, /洪水红色预警.*没叫应/).click();
    await desk.getByRole('main', { name: '叫应名单' }).getByText('1 个村已收到', { exact: true }).waitFor();
    await shot(desk, 'aged-roll');
    await takeReplies(rings, desk, () => qi.post(`/v1/warnings/${sent.id}/steps`, { step: 'end', version: sent.version }));
    await asksPassword.waitFor();
    const made = (await qi.get('/v1/incidents?open=true')).incidents.filter((i) => i.category === 'help');
    assert.equal(made.length, 1);
    await qi.post(`/v1/incidents/${made[0].id}/events`, { kind: 'cancelled', reason: '已回电，没事' });

    await desk.reload();
    await onDuty(desk);
    await raise(kiosk, 'fire');
    await button(desk, '1 件警情等着处理').click();
    await button(desk, /^签收/).click();
    await button(desk, /^派村干部 田守业/).waitFor();
    await button(tian.getByRole('alertdialog', { name: /着火了/ }), /^我去/).click();
    await desk.getByText('还没有人答应去').waitFor({ state: 'detached' });

    const li = await county.as('disp-li');
    await li.post(`/v1/people/${li.id}/end`, { sign_out: true });
    await desk.getByText('值守已中断，本页收不到报警。').waitFor();
    await sounds(desk, 'ended');
    await shot(desk, 'ended-watch');
    await desk.getByRole('region', { name: '警情队列' }).getByText('还没签收').click();
    await button(desk, /^签收/).click();
    await desk.getByRole('dialog').getByText('刚才的操作还没有发出').waitFor();
    await desk.getByLabel('密码', { exact: true }).fill(password);
    await desk.keyboard.press('Enter');
    await desk.getByText('值守已中断').waitFor({ state: 'detached' });
    await desk.getByRole('region', { name: '警情队列' }).getByText('还没签收').waitFor({ state: 'detached' });
  });
});

inSmallCounty((seats) => {
  test('a township rings its amber villages, an order that runs out sounds, and an auditor reads who did what', { timeout: 600_000 }, async () => {
    const { county } = seats;
    const admin = await county.as();
    await importVillages(county);
    await admin.post('/v1/people', { name: '郭长顺', home: 'zhangyong', grants: [{ role: 'village_cadre' }], phone: '13900001002' });
    const li = await county.as('disp-li');
    const all = (await li.get('/v1/warnings/villages')).villages;
    const zhangyong = all.find((v) => v.name === '张永村');
    const area = (await admin.get('/v1/grids')).townships.find((a) => a.name.zh === zhangyong.township).id;
    await admin.post('/v1/people', { name: '曹主任', home: 'hancun-post', grants: [{ role: 'township_centre', area }] });
    const township = await seats.page(wide);
    await township.goto((await county.invitation('hancun-post', '曹主任')).link);
    await choosePassword(township, 'cao');
    await township.goto(county.at('hancun-post', '/dispatch'));
    await onDuty(township);
    const desk = await seats.desk('disp-zhao');

    const inMinutes = (n) => Math.round(Date.now() / 1000) + 60 * n;
    let terms = { hazard: 'flood', level: 'red', issuer: '县防指', advice: order, move: true, until: inMinutes(120), issued: inMinutes(-20), villages: all.map((v) => v.id) };
    let warning = await li.post('/v1/warnings', { terms });
    const path = `/v1/warnings/${warning.id}`;
    const change = async (more) => (warning = await li.post(path, { version: warning.version, terms: (terms = { ...terms, ...more }) }));
    const reach = (v) => li.post(`${path}/answers`, { version: warning.version, answer: 'reached', village: v.id });
    const others = all.filter((v) => v !== zhangyong);
    for (const v of [zhangyong, ...others.filter((_, k) => k % 40 === 0)]) await reach(v);
    await change({ advice: '安置点进水，改到中学。' });
    for (const v of others.filter((_, k) => k % 40 > 1)) await reach(v);

    for (const page of [township, desk]) await answerForTownship(page);
    await button(township, /洪水红色预警.*个村还没收到具体内容/).click();
    const roll = township.getByRole('main', { name: '叫应名单' });
    await button(roll, '再叫一遍').click();
    await roll.getByText(/又叫了一遍/).waitFor();
    assert.equal((await li.get('/v1/warnings')).warnings[0].version, warning.version);
    assert.equal(await button(roll, /^更新或解除/).count(), 0);
    await roll.getByRole('searchbox').fill('张永');
    await roll.getByRole('listitem').filter({ hasText: /张永村.*还没收到具体内容.*郭长顺.*139 0000 1002/s }).waitFor();
    await shot(township, 'amber-row');
    await button(roll, /^张永村/).click();
    await township.getByRole('dialog').getByText(/念给他听.*改到中学/).waitFor();
    await shot(township, 'amber-village');
    await button(township.getByRole('dialog'), '我打通了').click();
    await township.getByRole('dialog', { name: /说收到了/ }).getByText(/念给他听.*改到中学/).waitFor();
    await shot(township, 'amber-ask');
    await button(township.getByRole('dialog'), '是，记下').click();
    await roll.getByRole('list', { name: '已收到' }).getByText('张永村').waitFor();

    // Both desks see that the order runs out. It sounds where it can be extended, through a reload, until it is acknowledged.
    await change({ until: inMinutes(14) });
    await township.getByText(/到期。本乡镇还有危险，请打给县里/).waitFor();
    await sounds(desk, 'unread');
    assert.notEqual(await tone(township), 'unread');
    await desk.reload();
    await onDuty(desk);
    await sounds(desk, 'unread');
    await shot(desk, 'expiring');
    await button(desk, /洪水红色预警.*没叫应/).click();
    await desk.getByText('谁发的、谁改的').click();
    await desk.getByText(/李静：改为洪水红色预警“安置点进水/).waitFor();
    for (const viewport of [{ width: 640, height: 720 }, wide.viewport]) {
      await desk.setViewportSize(viewport);
      await shot(desk, 'amber-400');
    }
    assert.deepEqual(await violations(desk), []);
    await button(desk.getByRole('alert'), '知道了').click();
    await desk.reload();
    await onDuty(desk);
    await button(desk, '导出名单').waitFor();
    assert.notEqual(await tone(desk), 'unread');
    await change({ until: inMinutes(15) });
    await sounds(desk, 'unread');
    await change({ until: inMinutes(120) });
    await desk.getByText(/的转移命令/).waitFor({ state: 'detached' });

    await (await county.as('township-qi')).post(`${path}/steps`, { step: 'end', version: warning.version });
    const auditor = await seats.page(wide);
    await county.enter(auditor, 'hancun-post', '/history', 'auditor-jin');
    await button(auditor, '预警记录').click();
    await button(auditor, /洪水红色预警已解除/).click();
    await auditor.getByText(/齐主任：解除/).waitFor();
    await auditor.getByText(/张永村 已收到 人工记的/).waitFor();
    await shot(auditor, 'auditor');
    assert.deepEqual(await violations(auditor), []);
    const [file] = await Promise.all([auditor.waitForEvent('download'), button(auditor, '导出名单').click()]);
    assert.ok((await readFile(await file.path())).includes('xl/worksheets/sheet3.xml'), 'it has a sheet for each of the two rounds');
  });
});
