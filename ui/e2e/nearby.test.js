// A clerk uploads a list of defibrillators in a real county, and alarms show what is near.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { violations } from './axe.js';
import { particulars } from './column.js';
import { password } from './enrol.js';
import { bar, raise } from './front.js';
import { more } from './phone.js';
import { isSent } from './receipt.js';
import { inSmallCounty, onDuty, wide, xinzhuang } from './seats.js';
import { shot } from './shots.js';

inSmallCounty((seats) => {
  let admin, li, desk, lin, kiosk, first;
  before(async () => {
    li = await seats.county.as('disp-li');
    [desk, lin, kiosk] = [await seats.desk(), await seats.phone('vol-lin', { at: { lon: 116.497, lat: 39.319 } }), await seats.kiosk()];
    await onDuty(kiosk);
    admin = await seats.page(wide);
    await admin.goto(seats.county.at('hancun-post', '/admin'));
    await admin.getByLabel(/^登录名/).fill('yu');
    await admin.getByLabel(/^密码/).fill(password);
    await admin.keyboard.press('Enter');
  });

  const nearby = (page) => page.getByRole('group', { name: '附近的消火栓、水塘、除颤仪' });

  test('a fire shows water, a corrected one a defibrillator, and an uploaded list a nearer one', async () => {
    const { incident } = await li.post('/v1/alerts', { category: 'fire', place: xinzhuang });
    first = incident;
    const alarm = lin.getByRole('alertdialog');
    await nearby(alarm).getByText('现场往东北 70 米').waitFor();
    await nearby(kiosk).getByText('消火栓 · 村委会门口').waitFor();
    const go = await alarm.getByRole('button', { name: '我去' }).boundingBox();
    assert.ok(go.y + go.height < 844, 'the button stays on the screen');
    await Promise.all([shot(lin, 'nearby-alarm'), shot(kiosk, 'nearby-card')]);
    assert.deepEqual(await violations(lin), []);
    await alarm.getByRole('button', { name: '我去' }).click();
    await lin.getByRole('main').getByRole('note').getByText('消火栓 · 村委会门口').waitFor();
    await more(lin, '详细情况');
    await nearby(lin).getByRole('button', { name: '附近还有 2 处' }).click();
    assert.match(await nearby(lin).getByRole('link', { name: '带路去消火栓 · 西街 1 号' }).getAttribute('href'), /position=116\.503\d+,39\.321/);
    await desk.getByRole('region', { name: '警情队列' }).getByRole('button', { name: /着火了/ }).first().click();
    await particulars(desk);
    await nearby(desk).getByText('现场往西北 360 米').scrollIntoViewIfNeeded();
    await Promise.all([shot(lin, 'nearby-sheet'), shot(desk, 'nearby-desk')]);
    assert.deepEqual(await violations(desk), []);

    await li.post(`/v1/incidents/${incident}/events`, { kind: 'corrected', category: 'emergency' });
    await nearby(desk).getByText('除颤仪 · 卫生室门口').waitFor();
    await desk.keyboard.press('Escape');
    const top = await desk.getByRole('note').getByText('除颤仪 · 卫生室门口').boundingBox();
    assert.ok(top.y < 450, 'the desk has the nearest near the top');
    await particulars(desk);
    assert.equal(await nearby(desk).getByText('消火栓').count(), 0);

    for (const name of ['村庄网格', '边界和地标']) await admin.getByRole('button', { name, exact: true }).click();
    await admin.getByLabel('选择边界文件或表格').setInputFiles({ name: '表1.csv', mimeType: 'text/csv', buffer: Buffer.from('安装位置,经度,纬度\n小卖部,116.5003,39.32\n中学门卫室,116.52,39.33\n') });
    await admin.getByText(/看不出文件里的是/).waitFor();
    await admin.getByLabel('文件里是什么').selectOption({ label: '全是除颤仪' });
    await admin.getByText('新增 2 个除颤仪').waitFor();
    await admin.getByText('报警时这样显示：除颤仪 · 小卖部').waitFor();
    await shot(admin, 'nearby-upload');
    assert.deepEqual(await violations(admin), []);
    await admin.getByLabel('上面的问题我已核对').check(); // the list does not say where its coordinates are from
    await admin.getByRole('button', { name: '保存辖区' }).click();
    await admin.getByText(/除颤仪 5 台/).waitFor();
    await nearby(desk).getByText('除颤仪 · 小卖部').waitFor();
  });

  test('a kiosk knows only the village, so its receipt gives the way from the kiosk', async () => {
    await kiosk.getByRole('button', { name: '我要上报' }).click();
    await raise(kiosk, 'traffic');
    await nearby(kiosk).getByText(/在现场一带 · 从您这儿往/).waitFor();
    await shot(kiosk, 'nearby-receipt');
  });

  test('a receipt shows no water, and no all-clear of another incident', async () => {
    const done = kiosk.getByRole('button', { name: '回首页' });
    await done.click();
    await raise(kiosk, 'fire');
    await isSent(kiosk);
    assert.equal(await kiosk.getByText(/水塘|消火栓/).count(), 0);
    await li.post(`/v1/incidents/${first}/events`, { kind: 'stood_down', reason: '没事了' });
    await done.click();
    await bar(kiosk).getByRole('button', { name: /报警已结束.*有人病了伤了|有人病了伤了.*报警已结束/ }).waitFor();
    await shot(kiosk, 'nearby-ended');
    await raise(kiosk, 'fire');
    await isSent(kiosk);
    assert.equal(await kiosk.getByText('报警已结束').count(), 0);
    await shot(kiosk, 'nearby-receipt-fire');
  });
});
