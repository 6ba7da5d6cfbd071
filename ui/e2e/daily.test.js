// Everyday work: two reports of one incident, a booking at the kiosk, and tasks that are due.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { device } from './chromium.js';
import { tab } from './column.js';
import { press, select, send } from './desk.js';
import { choose, raise } from './front.js';
import { inCounty } from './incounty.js';
import { more } from './phone.js';
import { addNote, more as moreOnReceipt } from './receipt.js';
import { shot } from './shots.js';

const sizes = {
  '/kiosk': { width: 1280, height: 800 },
  '/patrol': { width: 390, height: 844 },
  '/dispatch': { width: 1600, height: 900 },
};

const strangers = [];
const failures = [];

/** Opens a station's page in its own browser context and unlocks audio with a tap. */
async function onWatch(here, station, path, person) {
  const page = await device(here.browser, { viewport: sizes[path] }, strangers);
  page.on('pageerror', (e) => failures.push(`${path} ${person ?? ''}: ${e}`));
  await page.addInitScript(() => localStorage.setItem('hive.language', 'zh'));
  if (person) await here.county.enter(page, station, path, person);
  else await page.goto(here.county.kiosk(station));
  await page.getByRole('button', { name: '开始值守' }).click();
  await page.getByRole('button', { name: '听到了', exact: true }).click();
  return page;
}

const queue = (desk) => desk.getByRole('region', { name: '警情队列' });
const detail = (desk) => desk.getByRole('region', { name: '警情详情' });

const digits = (text) => text.replace(/\D/g, '');

inCounty(['hancun-post', 'xinzhuang'], (here) => {
  let kiosk;
  let desk;
  before(async () => {
    kiosk = await onWatch(here, 'xinzhuang', '/kiosk');
    desk = await onWatch(here, 'hancun-post', '/dispatch', 'disp-li');
  });

  test('a visit is booked at the kiosk, appointed, moved, carried out, and rated by its number', { timeout: 300_000 }, async () => {
    const worker = await onWatch(here, 'xinzhuang', '/patrol', 'grid-zhou');

    await shot(kiosk, 'kiosk-idle');
    await choose(kiosk, 'visit');
    await kiosk.getByRole('button', { name: /独居老人/ }).click();
    await kiosk.getByRole('button', { name: /明天/ }).click();
    await shot(kiosk, 'kiosk-booking-when');
    await kiosk.getByRole('button', { name: '上午' }).click();
    await kiosk.getByLabel(/怎么找到您/).fill('村北第二排，门口有枣树');
    await shot(kiosk, 'kiosk-booking-check');
    await kiosk.getByRole('button', { name: '确认预约' }).click();
    await kiosk.getByText('已告诉村里').waitFor();
    const number = digits(await kiosk.locator('.number strong').textContent());
    assert.match(number, /^\d{8}$/);
    const pin = await kiosk.locator('.pin strong').textContent();
    await shot(kiosk, 'kiosk-booking-receipt');
    await kiosk.getByRole('button', { name: '回首页' }).click();

    // The dispatcher accepts the booking, appoints the wished time and sends somebody.
    await select(desk, /请人上门看看/);
    await detail(desk).getByText('村北第二排，门口有枣树').first().waitFor();
    await detail(desk).getByRole('button', { name: '签收 A' }).click();
    await press(desk, '约时间');
    await desk.getByRole('dialog').getByRole('button', { name: '确定' }).click();
    await detail(desk).getByText(/约定：明天/).waitFor();
    await send(desk, '周敏');

    // The kiosk finds the appointment by its number and asks for another time.
    const lookUp = async () => {
      await kiosk.getByRole('button', { name: /查进度/ }).click();
      await kiosk.keyboard.type(number + pin);
    };
    await lookUp();
    await kiosk.getByText(/约定时间：明天/).waitFor();
    await moreOnReceipt(kiosk, '改时间');
    await kiosk.getByRole('button', { name: /明天/ }).click();
    await kiosk.getByRole('button', { name: '下午' }).click();
    await kiosk.getByText(/您希望：明天.*14:00/).waitFor();
    await shot(kiosk, 'kiosk-booking-found');
    await kiosk.getByRole('button', { name: '回首页' }).click();
    await detail(desk).getByText(/希望改到：明天.*14:00/).waitFor();
    await shot(desk, 'dispatch-booking');

    // The person sent reads the request, records the result, and raises a hazard found on the way.
    await worker.getByRole('alertdialog', { name: /请人上门看看/ }).getByRole('button', { name: '先看看' }).click();
    const work = worker.getByRole('region', { name: '办理' });
    await work.getByText('村北第二排，门口有枣树').waitFor();
    const sheet = await more(worker, '上报发现的问题');
    await sheet.getByLabel('发现了什么').fill('电线老化，接头裸露');
    await sheet.getByRole('button', { name: '上报', exact: true }).click();
    await sheet.getByRole('button', { name: '知道了' }).click();
    await detail(desk).getByText(/由此上报: 容易着火的地方/).waitFor();

    // One form closes it, without the desk.
    await shot(worker, 'patrol-sent');
    await worker.getByRole('button', { name: '结束', exact: true }).click();
    await sheet.getByRole('button', { name: '已走访' }).click();
    await sheet.getByText('请先写一句').waitFor();
    await sheet.getByLabel(/必填/).fill('老人身体尚好，缺降压药');
    await shot(worker, 'patrol-work');
    await sheet.getByRole('button', { name: '已走访' }).click();
    await worker.getByRole('main').getByText('已结束', { exact: true }).waitFor();
    assert.equal(await worker.getByRole('button', { name: /办不了|去不了|结束/ }).count(), 0);
    await queue(desk).getByRole('button', { name: /请人上门看看/ }).waitFor({ state: 'detached' });
    await lookUp();
    await kiosk.getByText('办得怎么样？').waitFor();
    await kiosk.getByRole('button', { name: '满意', exact: true }).click();
    await kiosk.getByText(/已发送/).waitFor();
    await shot(kiosk, 'kiosk-booking-judged');
    await kiosk.getByRole('button', { name: '回首页' }).click();

    // The desk names what is due only while something is.
    const li = await here.county.as('disp-li');
    const [hazard] = (await li.get('/v1/incidents?open=true')).incidents;
    await li.post(`/v1/incidents/${hazard.id}/events`, { kind: 'appointed', at: new Date().toISOString() });
    await desk.getByRole('button', { name: /^到期 1/ }).click();
    await desk.getByRole('dialog', { name: '今日到期' }).getByRole('button', { name: /容易着火的地方/ }).waitFor();
    await shot(desk, 'dispatch-due');
    await desk.keyboard.press('Escape');
    await worker.context().close();
    assert.deepEqual({ strangers, failures }, { strangers: [], failures: [] });
  });

  test('two reports of one cart are merged by a shortcut, and responders are told of the other incident', { timeout: 300_000 }, async () => {
    const volunteer = await onWatch(here, 'xinzhuang', '/patrol', 'vol-lin');

    await raise(kiosk, 'abduction');
    await volunteer.getByRole('alertdialog', { name: /被人带走了/ }).waitFor();
    await volunteer.getByRole('button', { name: '看地图' }).click();
    await kiosk.getByRole('button', { name: '回首页' }).click();
    await raise(kiosk, 'missing');
    await volunteer.getByRole('alertdialog', { name: /走丢了/ }).waitFor();
    await volunteer.getByRole('alertdialog').getByRole('button', { name: '我去' }).click();

    // The queue row marks the likely duplicate; one key and Enter merge the two.
    const row = queue(desk).getByRole('button', { name: /走丢了/ });
    await row.getByText(/可能同一件 #\d{4}：同一带/).waitFor();
    await row.click();
    await detail(desk).getByRole('region', { name: '可能是同一件' }).waitFor();
    await shot(desk, 'dispatch-similar');

    // While the station does not answer, the next incident must not inherit this one's duplicate.
    await desk.route('**/v1/incidents/*/similar', (route) => route.abort());
    await queue(desk).getByRole('button', { name: /被人带走了/ }).click();
    await detail(desk).getByRole('heading', { name: /^被人带走了/ }).waitFor();
    assert.equal(await detail(desk).getByRole('region', { name: '可能是同一件' }).count(), 0);
    await desk.unrouteAll();
    await row.click();
    await detail(desk).getByRole('region', { name: '可能是同一件' }).waitFor();

    await desk.keyboard.press('m');
    await desk.getByRole('dialog', { name: '与哪一件合并？' }).getByLabel('林晓').waitFor();
    await shot(desk, 'dispatch-merge');
    await desk.keyboard.press('Enter');

    const notice = volunteer.getByRole('dialog', { name: /同一件事/ });
    await notice.waitFor();
    await shot(volunteer, 'patrol-merged');
    await notice.getByRole('button', { name: '继续' }).click();
    await volunteer.getByRole('heading', { name: /被人带走了/ }).waitFor();
    await volunteer.getByRole('button', { name: /^(我去|出发)$/ }).waitFor();

    // What the kiosk adds to its merged report appears in the incident that continues.
    await kiosk.getByText('已与另一件合并处理').waitFor();
    await addNote(kiosk, '往东上了大路');
    const kept = queue(desk).getByRole('button', { name: /被人带走了/ });
    await kept.getByText('并入后新情况 1').waitFor();
    await kept.click();
    const merged = (await tab(desk, '经过')).getByRole('region', { name: '已并入本件' });
    await merged.getByText('往东上了大路').waitFor();
    await merged.scrollIntoViewIfNeeded();
    await shot(desk, 'dispatch-merged');

    await merged.getByRole('button', { name: '撤销合并' }).click();
    await desk.getByRole('dialog').getByRole('textbox').fill('是两个人');
    await desk.getByRole('button', { name: '确定' }).click();
    await queue(desk).getByRole('button', { name: /走丢了/ }).waitFor();

    // The receipt of a merged report ends with the other incident, long before the page would ask by itself.
    const li = await here.county.as('disp-li');
    const { incidents } = await li.get('/v1/incidents?open=true');
    const [missing, abduction] = ['missing', 'abduction'].map((category) => incidents.find((i) => i.category === category).id);
    await kiosk.getByText('已与另一件合并处理').waitFor({ state: 'hidden' });
    const asked = kiosk.waitForResponse(async (r) => r.url().endsWith(`/v1/incidents/${missing}`) && Boolean((await r.json()).goes_on));
    await li.post(`/v1/incidents/${missing}/events`, { kind: 'merged', into: abduction });
    await asked;
    await li.post(`/v1/incidents/${abduction}/events`, { kind: 'cancelled', reason: '测试完毕' });
    await kiosk.getByText('这件事已结束，不再办理').waitFor({ timeout: 20_000 });
    assert.deepEqual({ strangers, failures }, { strangers: [], failures: [] });
  });
});
