// A clerk names a village's streets in a real county, and the informant of one is asked first about what a resident reports there.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { violations } from './axe.js';
import { password } from './enrol.js';
import { choose } from './front.js';
import { inSmallCounty, narrow, wide } from './seats.js';
import { shot } from './shots.js';
import { touches } from './touches.js';

inSmallCounty((seats) => {
  test('the informant of a street is asked first', async () => {
    const [he, zhou] = [await seats.phone('inf-he'), await seats.phone('grid-zhou')];
    const admin = await seats.page(wide);
    await admin.goto(seats.county.at('hancun-post', '/admin'));
    await admin.getByLabel(/^登录名/).fill('yu');
    await admin.getByLabel(/^密码/).fill(password);
    await admin.keyboard.press('Enter');
    const tab = (name) => admin.getByRole('navigation').getByRole('button', { name, exact: true }).click();
    const streets = async () => {
      await tab('村庄网格');
      await admin.getByRole('button', { name: /^辛屯村/ }).click();
    };
    const street = (name) => admin.getByRole('button', { name: new RegExp(`^${name}`) });
    await streets();
    await admin.getByLabel('新的网格或街巷').fill('东街、西巷\n东街');
    await admin.getByRole('button', { name: '添加街巷' }).click();
    await admin.getByText('辛屯村已经有“东街”了').waitFor();
    assert.equal(await admin.getByLabel('新的网格或街巷').inputValue(), '东街');
    await street('西巷').click();
    await admin.getByRole('dialog').getByLabel('名称').fill('西街');
    await admin.getByRole('button', { name: '改名' }).click();
    await street('西街').waitFor();

    await tab('导入名单');
    const list = '姓名,村,职务,街巷,范围,状态\n蒋文秀,辛屯,信息员,后街,,借调\n沈国栋,辛屯,辅警,,辛屯村,正常\n';
    await admin.getByLabel('选择名单文件').setInputFiles({ name: '名单.csv', mimeType: 'text/csv', buffer: Buffer.from(list) });
    await admin.getByLabel(/^借调/).selectOption({ label: '在岗' });
    await admin.getByLabel('同时添加名单里的 1 条新街巷').check();
    await admin.getByText('在辛屯村添加街巷“后街”').waitFor();
    await shot(admin, 'streets-list');
    await admin.getByRole('button', { name: '确认导入' }).click();
    await admin.getByText('导入完成：新增 2 条').waitFor();
    await streets();
    await street('后街 蒋文秀').waitFor();

    await tab('人员');
    await admin.getByRole('button', { name: /^沈国栋/ }).click();
    await admin.getByLabel('再加一个村').selectOption({ label: '张永村' });
    await shot(admin, 'streets-villages');
    const [saved] = await Promise.all([admin.waitForResponse((r) => /\/people\/[^/]+$/.test(r.url()) && r.request().method() === 'POST'), admin.getByRole('button', { name: '保存修改' }).click()]);
    assert.deepEqual(saved.request().postDataJSON().grants, ['xinzhuang', 'zhangyong'].map((area) => ({ role: 'auxiliary_police', area })));
    await admin.getByText('已生效').waitFor();
    await admin.getByRole('button', { name: /^何春生/ }).click();
    await admin.getByLabel('范围').selectOption({ label: '辛屯村东街' });
    await admin.getByRole('button', { name: '保存修改' }).click();
    await admin.getByText('已生效').waitFor();

    const resident = await seats.page(narrow);
    await resident.goto(seats.county.at('hancun-post', '/report#for=xinzhuang'));
    await choose(resident, 'public_facility');
    const top = async (name) => (await resident.getByRole('button', { name }).boundingBox()).y;
    assert.ok((await top('路灯、电线')) < (await top('确认上报')), 'what is broken is asked before the button');
    await resident.getByRole('button', { name: '跳过' }).click();
    await touches(resident, 'Name the street of a report', () => resident.getByRole('button', { name: '东街' }).click());
    await shot(resident, 'streets-report');
    assert.deepEqual(await violations(resident), []);
    await resident.getByRole('button', { name: '确认上报' }).click();

    await he.getByText('您街上的事').waitFor();
    await zhou.getByText('先请东街的信息员').waitFor();
    assert.equal(await zhou.getByRole('region', { name: '还没人接' }).or(zhou.getByText('何春生')).count(), 0);
    await shot(he, 'streets-informant');

    await streets();
    await admin.getByRole('main').getByText('何春生').waitFor();
    await shot(admin, 'streets-admin');
    assert.deepEqual(await violations(admin), []);
    await street('东街').click();
    await admin.getByRole('dialog').getByRole('button', { name: '删除' }).click();
    await admin.getByRole('dialog').getByText(/何春生/).waitFor();
    await admin.getByRole('dialog').getByRole('button', { name: '确定' }).click();
    await street('东街').waitFor({ state: 'detached' });
    await he.getByRole('button', { name: /您街上的事/ }).click();
    await he.getByRole('button', { name: '我来办' }).waitFor();

    const kiosk = await seats.kiosk({ viewport: { width: 1280, height: 720 } });
    await choose(kiosk, 'public_facility');
    const press = (name) => kiosk.getByRole('button', { name }).click();
    await press('路灯、电线');
    await touches(kiosk, 'Name the street at a kiosk', async () => {
      await press('在哪条街');
      const { height } = await kiosk.getByRole('button', { name: '西街' }).boundingBox();
      assert.ok(height >= 60, `a kiosk's button is ${height} px high`);
      await shot(kiosk, 'streets-kiosk-open');
      assert.deepEqual(await violations(kiosk), []);
      await press('西街');
    });
    assert.equal(await kiosk.getByLabel(/^具体位置/).inputValue(), '西街');
    await shot(kiosk, 'streets-kiosk');
    const [named, send] = [await kiosk.getByRole('button', { name: /西街/ }).boundingBox(), await kiosk.getByRole('button', { name: '确认上报' }).boundingBox()];
    assert.ok(named.y + named.height <= send.y, 'the button covers the street');
    const [raised] = await Promise.all([kiosk.waitForRequest((r) => r.url().endsWith('/v1/alerts')), press('确认上报')]);
    assert.deepEqual(raised.postDataJSON().answers, { about: 'lamp' });
  });
});
