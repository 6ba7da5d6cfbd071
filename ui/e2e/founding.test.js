// The founding case in a real county, from the witness to the verdict. Everybody in it uses only a screen.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { detail, particulars, proposal, tab } from './column.js';
import { end, press, sayWhere, select } from './desk.js';
import { raise } from './front.js';
import { message, openMessages } from './messages.js';
import { skipTo, stayAt } from './receipt.js';
import { inSmallCounty, xinzhuang } from './seats.js';
import { shot } from './shots.js';
import { until } from './until.js';
import { places, sectorOutline } from './worst.js';

const touch = (within, name) => within.getByRole('button', { name, exact: true }).click();
const reads = (within, words) => within.getByText(words).first().waitFor();
const gone = (locator) => locator.first().waitFor({ state: 'detached' });
const rows = (desk) => desk.getByRole('region', { name: '警情队列' }).locator('button.row');
const status = (desk, word) => detail(desk).locator('.state').getByText(word, { exact: true }).waitFor();
const accepts = (phone) => phone.getByRole('alertdialog').getByRole('button', { name: /^我去/ }).click();

const inSight = (control) =>
  control.evaluate((e) => {
    const { x, y, width, height } = e.getBoundingClientRect();
    return e.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });

/** A place so many kilometres north of the village's kiosk. */
const north = (km) => ({ ...xinzhuang, lat: xinzhuang.lat + km / 111 });

/** Unanswered alarms of lower grades at the other end of the county, and the day's small matters. Grade 2 would call the officer. */
async function openOthers(county) {
  const colleague = await county.as('disp-zhao');
  for (const [k, category] of ['missing', 'missing', 'help', 'traffic', 'fraud', 'dispute', 'public_facility', 'service'].entries()) {
    await colleague.post('/v1/alerts', { category, place: north(12 + k), ...(category === 'missing' && { grade: 3 }) });
  }
}

inSmallCounty((seats) => {
  test('an abduction runs from the kiosk to the verdict', { timeout: 600_000 }, async () => {
    await openOthers(seats.county);
    const ahead = north(-4.5); // the shipped 张永村 lies within the first ring
    await (await seats.county.as()).post('/v1/stations', { do: 'correct', station: 'zhangyong', place: `${ahead.lon},${ahead.lat}`, datum: 'wgs84' });
    const [li, kiosk] = [await seats.desk(), await seats.kiosk({ viewport: { width: 1024, height: 768 } })];
    const villagers = [];
    for (const person of ['leader-zhang', 'grid-zhou', 'vol-lin']) villagers.push(await seats.phone(person, { at: north(0.2), station: 'xinzhuang' }));
    const [zhang, zhou, lin] = villagers;
    const wang = await seats.phone('officer-wang', { at: north(1.6) });
    const xu = await seats.phone('vol-xu', { station: 'zhangyong' });

    // Three villagers answer at once. That silences neither the desk nor the officer outside the ring.
    await raise(kiosk, 'abduction');
    await Promise.all(villagers.map(accepts));
    await reads(wang.getByRole('alertdialog'), '点名请您前往');
    await reads(rows(li).first(), '3 人答应去');
    assert.match(await rows(li).first().innerText(), /被人带走了[^]*还没有民警去/);
    assert.match(await rows(li).first().getAttribute('class'), /rings/, 'the row is red');
    const ringing = li.locator('button.alarm').filter({ hasText: '被人带走了' });
    await ringing.click();
    await proposal(li, '王强').waitFor();
    await reads(kiosk, '派出所还没人接');
    await shot(li, 'desk-untaken');

    // The witness says the way, and only then is the village ahead warned.
    assert.equal(await xu.getByRole('alertdialog').count(), 0);
    await skipTo(kiosk, '往哪边');
    await shot(kiosk, 'kiosk-way');
    assert.ok(await inSight(kiosk.getByRole('button', { name: /^南/ })), 'the question needs no scrolling');
    assert.ok(await inSight(detail(li).getByRole('button', { name: /^签收/ })), 'nor does taking the alarm');
    await kiosk.getByRole('button', { name: /^南/ }).click();
    await touch(kiosk, '电动三轮');
    await reads(xu.getByRole('alertdialog'), '电动三轮 · 往南');
    await xu.context().close();

    await press(li, '签收');
    await gone(ringing);
    await reads(kiosk, '派出所接手了');
    await accepts(wang);
    await kiosk.getByText('民警', { exact: true }).waitFor(); // a box holds only its own people's names
    await reads(rows(li).first(), '还缺 民警');
    await reads(detail(li), /附近没有能去的.*请打 110/);
    await shot(kiosk, 'kiosk-taken');

    // The mother rings the post.
    await stayAt(kiosk);
    await li.getByRole('button', { name: /^接警/ }).click();
    const call = li.getByRole('dialog');
    await call.getByLabel(/^类别/).selectOption({ label: '走丢了' });
    await call.getByRole('combobox', { name: /^地点/ }).fill('辛屯南桥');
    for (const key of ['ArrowDown', 'Enter']) await li.keyboard.press(key);
    await reads(call, '定在：辛屯南桥');
    await sayWhere(call, '辛屯村');
    await call.getByLabel(/^回电号码/).fill('138 0000 0002');
    await call.getByLabel(/^情况/).fill('我闺女在村西头被人带上三轮车了');
    await touch(call, '就是这件，记上去');
    await detail(li).getByRole('link', { name: '回电 138 0000 0002' }).waitFor();
    await reads(await particulars(li), /又一位报警人.*138 0000 0002.*我闺女/);
    await li.keyboard.press('Escape');
    await detail(li).getByRole('heading', { name: /被人带走了/ }).waitFor();

    // A searcher takes a stranger for her.
    await stayAt(kiosk);
    await touch(zhou, '看到了');
    await touch(zhou.getByRole('dialog'), '发送');
    await reads(zhang, /最后看到/);
    await touch(zhou, '看到了');
    await touch(zhou, '认错了，划掉');
    await gone(zhang.getByText(/最后看到/));
    await openMessages(li);
    await message(li, '已划掉，不算数').waitFor();

    // Another calls for support. The officer is on his way, but counts as her help only once he says so.
    await stayAt(kiosk);
    await wang.getByRole('button', { name: /^出发/ }).click();
    await lin.getByRole('button', { name: /需要支援/ }).focus();
    await lin.keyboard.down('Enter');
    await reads(wang.getByRole('alertdialog'), '同事请求支援');
    await lin.keyboard.up('Enter');
    const helpers = lin.getByRole('status', { name: '来支援您的人' });
    await reads(helpers, '还没有人应答');
    await touch(wang.getByRole('alertdialog'), '我去支援');
    await reads(helpers, '民警');
    await shot(li, 'desk-support');
    await touch(helpers, '没事了');
    await touch(helpers, '对，不用来了');
    await reads(wang, /林晓 \d\d:\d\d 说没事了/);
    await gone(li.getByRole('alert').filter({ hasText: '林晓 请求支援' }));

    // He finds her.
    await stayAt(kiosk);
    await shot(wang, 'officer');
    await touch(wang, '找到了');
    await touch(wang, '是，找到了');
    await reads(zhang, '请继续找：有人说找到了');
    await reads(rows(li), /^\s*现场说找到了.*还缺/);
    await li.getByRole('alert').getByRole('button', { name: /^王强 说找到了/ }).click();
    await end(li, '已找到，平安');
    await stayAt(kiosk);
    await status(li, '已结束');
    assert.ok(await inSight(detail(li).getByText(/^已找到，平安/).first()), 'the outcome comes first');
    for (const phone of [...villagers, wang]) {
      await reads(phone, '人找到了');
      await phone.context().close();
    }
    await kiosk.getByRole('heading', { name: '人找到了，平安' }).waitFor();
    await shot(kiosk, 'kiosk-found');
    await touch(kiosk, '满意');

    // Others check the work and ring the mother, whose verdict is the last.
    const opens = async (person, step) => {
      const desk = await seats.desk(person);
      await desk.getByRole('button', { name: new RegExp(`^等${step}`) }).click();
      await select(desk, /被人带走了/);
      await press(desk, step);
      return desk.getByRole('dialog');
    };
    const check = await opens('disp-zhao', '核查');
    await check.getByLabel('核查通过').check();
    await touch(check, '确定');
    await status(li, '已核查');
    await reads(await tab(li, '经过'), '求援结束');
    const followUp = await opens('caller-bai', '回访');
    await reads(followUp, '138 0000 0002');
    await followUp.getByLabel('接通', { exact: true }).check();
    await followUp.getByRole('group', { name: /^并入件报警人/ }).getByLabel('满意', { exact: true }).check();
    await shot(followUp.page(), 'follow-up');
    await touch(followUp, '确定');
    await status(li, '已评判');
    await reads(detail(li), '满意 2 · 基本满意 0 · 不满意 0');
  });

  test('a call that was added to the wrong alarm gets its own when that is undone', { timeout: 120_000 }, async () => {
    const [colleague, place] = [await seats.county.as('disp-zhao'), north(3)];
    const { incident: into } = await colleague.post('/v1/alerts', { category: 'fire', place });
    const { incident } = await colleague.post('/v1/alerts', { category: 'emergency', place, into });
    const desk = await seats.desk('township-qi');
    await select(desk, /着火了/);
    await touch(await tab(desk, '经过'), '撤销合并');
    await reads(desk.getByRole('dialog'), '它会单独发出报警');
    await desk.getByRole('dialog').getByRole('textbox').fill('不是同一件');
    await touch(desk.getByRole('dialog'), '确定');
    await reads(rows(desk).filter({ hasText: '有人病了伤了' }), '无人应答');
    await until(async () => (await colleague.get(`/v1/incidents/${incident}`)).waves.some((w) => w.named));
  });

  test('a call for support is placed where the caller is, whichever sector is hers', { timeout: 120_000 }, async () => {
    const [colleague, lin] = [await seats.county.as('disp-zhao'), await seats.county.as('vol-lin')];
    const { incident } = await colleague.post('/v1/alerts', { category: 'abduction', place: xinzhuang });
    const events = `/v1/incidents/${incident}/events`;
    await lin.post(events, { kind: 'accepted' });
    await colleague.post(events, { kind: 'sectors_drawn', outlines: [sectorOutline(4)] });
    const sector = await until(async () => (await colleague.get(`/v1/incidents/${incident}`)).team?.sectors?.[0]);
    await lin.post(events, { kind: 'sector_marked', sector: sector.id, step: 'taken' });
    await lin.post(events, { kind: 'support_requested', place: north(0.5) });
    const desk = await seats.desk('township-qi');
    await select(desk, /林晓 请求支援/);
    const call = desk.getByRole('region', { name: '林晓 请求支援' });
    await reads(call, /北.*500 米/);
    await call.getByRole('button', { name: '已处理' }).dblclick();
    await reads(call, '林晓确实没事了吗');
    await shot(desk, 'desk-settle');
    await touch(call, '已确认人没事');
    await gone(call);
    const zhou = await seats.county.as('grid-zhou');
    await zhou.post(events, { kind: 'accepted' });
    await zhou.post(events, { kind: 'support_requested', place: places['vol-lin'] });
    await reads(desk.getByRole('region', { name: '周敏 请求支援' }), '在 1 号片');
  });
}, ['zhangyong']);
