// Screens show no ids; a name or a number names one; and the month's figures add up and open their lists.
import assert from 'node:assert/strict';
import { createHash, randomUUID } from 'node:crypto';
import { test } from 'node:test';
import { violations } from './axe.js';
import { timeline } from './column.js';
import { inSmallCounty, narrow, onDuty, wide } from './seats.js';
import { shot } from './shots.js';

const ids = /\b(fire|other|hancun|xinzhuang|yongqing|p-[a-z0-9]{20})\b|名单外/;

const uuid5 = (space, name) => {
  const hash = createHash('sha1').update(space).update(name).digest().subarray(0, 16);
  [hash[6], hash[8]] = [(hash[6] & 0x0f) | 0x50, (hash[8] & 0x3f) | 0x80];
  return hash;
};

/** Two client ids whose incidents' numbers end alike, derived as node.IncidentIDFor does. */
function endingAlike(person, digits = 4) {
  const incidents = uuid5(Buffer.from('6ba7b8119dad11d180b400c04fd430c8', 'hex'), 'hive://incident');
  for (const seen = new Map(); ; ) {
    const id = randomUUID();
    const number = String(uuid5(incidents, `${person}|${id}`).readUInt32BE() % 1e8).padStart(8, '0');
    const one = { id, end: number.slice(-digits), shown: `#${number.slice(0, 4)} ${number.slice(4)}` };
    if (seen.has(one.end)) return [seen.get(one.end), one];
    seen.set(one.end, one);
  }
}

inSmallCounty((seats) => {
  let api;
  let desk;
  let adminsPage;
  /** The number of the incident that is open at the desk. */
  let chosen;
  const raise = async (category, grid, id = randomUUID()) => (await api.post('/v1/alerts', { id, category, place: { grid }, source: 'phone' })).incident;
  const act = (incident, action) => api.post(`/v1/incidents/${incident}/events`, { id: randomUUID(), ...action });
  const detail = () => desk.getByRole('region', { name: '警情详情' });
  const said = () => desk.getByRole('form', { name: '命令行' }).getByRole('status');

  async function command(text) {
    const line = desk.getByRole('combobox', { name: '命令行' });
    if (!(await line.isVisible())) await desk.keyboard.press(':');
    await line.fill(text);
  }

  async function history(person) {
    const page = await seats.page(wide);
    await seats.county.enter(page, 'hancun-post', '/history', person);
    return page;
  }

  test('an alarm that comes before the names is shown without ids, and then announced by name', { timeout: 300_000 }, async () => {
    api = await seats.county.as('township-qi');
    desk = await seats.desk();
    let release;
    const held = new Promise((resolve) => (release = resolve));
    await desk.route(/\/v1\/(rules|grids)$/, async (route) => held.then(() => route.continue()));
    await desk.addInitScript(() => localStorage.removeItem('hive.tables'));
    await desk.reload();
    await onDuty(desk);
    await raise('fire', 'hancun');
    const announced = desk.locator('[aria-live=assertive]');
    await announced.filter({ hasText: '新警情' }).waitFor({ state: 'attached' });
    assert.doesNotMatch(await desk.locator('#app').textContent(), ids);
    release();
    await announced.filter({ hasText: /着火了.*韩村/ }).waitFor({ state: 'attached' });
  });

  test('two incidents whose numbers end alike are told apart, and the four digits still find both', { timeout: 300_000 }, async () => {
    const [first, second] = endingAlike(api.id);
    await raise('other', 'xinzhuang', first.id);
    await command(`/${first.end}`);
    await desk.getByRole('option', { name: `#${first.end}`, selected: true }).waitFor();
    await raise('other', 'xinzhuang', second.id);
    for (const { shown } of [first, second]) await desk.getByRole('option', { name: shown }).waitFor();
    await desk.keyboard.press('Enter');
    await said().getByText('有 2 件对得上').waitFor();
    assert.doesNotMatch(await desk.locator('#app').textContent(), new RegExp(`#${first.end}(?! \\d{4})`));
    await shot(desk, 'words-numbers');
    chosen = second.shown;
    await command(`/${chosen}`);
    await desk.keyboard.press('Enter');
    await detail().getByText(second.shown).first().waitFor();
  });

  test('people of one name, added after the page loaded, are told apart, also when one has left', { timeout: 300_000 }, async () => {
    const admin = await seats.county.as();
    const add = async (home, phone) => (await admin.post('/v1/people', { name: '王强', home, phone, grants: [{ role: 'officer' }] })).person;
    const leaver = await add('hancun-post', '13000000321');
    await add('hancun-post', '13000000654');
    await add('xinzhuang', '13000000987');
    await command('D 王强');
    for (const name of ['民警·韩村镇派出所·尾号0321', '民警·韩村镇派出所·尾号0654', '民警·辛屯村站']) await desk.getByRole('option', { name: `王强（${name}）` }).waitFor();
    await shot(desk, 'words-namesakes');
    await command('D 王强 0321');
    await desk.keyboard.press('ArrowDown');
    await desk.keyboard.press('Enter');
    await (await timeline(desk)).getByText('派 王强（民警·韩村镇派出所·尾号0321）').waitFor({ state: 'attached' });
    await shot(desk, 'words-sent');

    await admin.post(`/v1/people/${leaver}/end`, {});
    await desk.reload();
    await onDuty(desk);
    await command(`/${chosen}`);
    await desk.getByRole('option', { selected: true, name: chosen }).waitFor();
    await desk.keyboard.press('Enter');
    await (await timeline(desk)).getByText('派 王强（不在岗·韩村镇派出所）').waitFor({ state: 'attached' });
    // The station takes him off the incident by itself.
    await detail().getByRole('listitem', { includeHidden: true }).filter({ hasText: '系统自动' }).first().waitFor({ state: 'attached' });
    assert.doesNotMatch(await desk.locator('#app').textContent(), ids);
    await desk.context().close();
  });

  /** Opens each figure of the sentences, and counts the rows of its list. */
  async function listsMatch(page, figures) {
    for (const name of figures) {
      await page.getByRole('button', { name }).click();
      const n = Number(/\d+/.exec(name)[0]);
      await page.getByRole('status').getByText(`${n} 件`, { exact: true }).waitFor();
      assert.equal(await page.getByRole('region', { name: '查找' }).getByRole('rowheader').count(), n, name);
      await shot(page, 'words-list');
      await page.getByRole('button', { name: '返回月报' }).click();
    }
  }

  test('the figures of the month add up and open their lists, for every reader', { timeout: 300_000 }, async () => {
    const [done, refused, calledOff, twice] = [await raise('other', 'hancun'), await raise('other', 'hancun'), await raise('other', 'xinzhuang'), await raise('other', 'hancun')];
    await act(twice, { kind: 'merged', into: done });
    await act(done, { kind: 'resolved', code: '已处理' });
    await act(refused, { kind: 'registered', void: true, reason: '不属实' });
    await act(calledOff, { kind: 'cancelled', reason: '误报' });
    await raise('domestic_violence', 'hancun');

    const auditor = await history('auditor-jin');
    await listsMatch(auditor, ['6 件事里', '1 件已办结', '3 件还在办', '1 件不予受理', '1 件已撤销', '另有 1 件重复上报']);
    await auditor.getByRole('listitem').filter({ hasText: '上报到有人应答' }).getByText(/^另有 \d 件没有应答记录$/).waitFor();
    await auditor.getByText('本月保密警情：少于 5 件').waitFor();
    await auditor.getByRole('row', { name: /^辛屯村/ }).getByRole('button', { name: '3', exact: true }).click();
    await auditor.getByRole('status').getByText('3 件', { exact: true }).waitFor();
    await auditor.getByRole('button', { name: '返回月报' }).click();
    await auditor.getByRole('listitem').filter({ hasText: '无诉讼村街' }).getByRole('button', { name: '有记录的村街 2 个' }).waitFor();
    await auditor.getByRole('button', { name: /^还没建成 \d+ 个$/ }).click();
    await auditor.getByRole('region', { name: '还没建成' }).getByRole('cell', { name: '人员' }).first().waitFor();
    const [file] = await Promise.all([auditor.waitForEvent('download'), auditor.getByRole('button', { name: '下载月报表' }).click()]);
    assert.match(file.suggestedFilename(), /^韩村镇 \d{4}-\d\d 月报\.xlsx$/);
    assert.deepEqual(await violations(auditor), []);
    for (const size of [wide, narrow]) {
      await auditor.setViewportSize(size.viewport);
      await auditor.getByRole('button', { name: '月报', exact: true }).click();
      await auditor.getByRole('button', { name: '6 件事里' }).waitFor();
      await shot(auditor, 'words-month');
      await auditor.getByRole('button', { name: '统计', exact: true }).click();
      await auditor.getByRole('row', { name: /^辛屯村 3/ }).getByRole('button', { name: '2', exact: true }).click();
      await auditor.getByRole('status').getByText('2 件', { exact: true }).waitFor();
      await auditor.getByRole('button', { name: '返回统计' }).click();
      await auditor.getByRole('button', { name: '并案 1 件' }).click();
      await auditor.getByRole('status').getByText('1 件', { exact: true }).waitFor();
      await auditor.getByRole('button', { name: '返回统计' }).click();
      for (const set of ['件数', '核查与评判', '办成的事', '用时']) {
        await auditor.getByRole('button', { name: set }).click();
        const heads = auditor.getByRole('region', { name: '合计' }).getByRole('columnheader');
        for (const head of await heads.all()) assert.ok((await head.boundingBox()).height < 64, `a heading of ${set} takes two lines at most`);
        await heads.first().evaluate((e) => e.scrollIntoView({ block: 'center' }));
        await shot(auditor, `words-figures-${set}`);
      }
      assert.ok(await auditor.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'only tables scroll sideways');
    }
    assert.doesNotMatch(await auditor.locator('#app').textContent(), ids);
    assert.deepEqual(await violations(auditor), []);

    const admin = await history('admin-yu');
    adminsPage = admin;
    await admin.getByText('保密警情不在这些数字和清单里').waitFor();
    await listsMatch(admin, ['6 件事里', '3 件还在办']);

    const { id } = await seats.county.as('disp-zhao');
    await (await seats.county.as()).post(`/v1/people/${id}`, { grants: [{ role: 'dispatcher', area: 'xinzhuang' }] });
    const limited = await history('disp-zhao');
    await limited.getByText('只统计您辖区内的警情').waitFor();
    await listsMatch(limited, ['3 件事里', '2 件还在办', '1 件已撤销']);
  });

  test('a sealed address shows to who goes, is not printed, and is erased by a number that two incidents have', { timeout: 300_000 }, async () => {
    const officer = await seats.county.as('officer-ma');
    await (await seats.county.as()).post(`/v1/people/${officer.id}`, { grants: [{ role: 'officer', area: 'hancun' }] });
    for (const open of (await api.get('/v1/incidents?open=true')).incidents) await act(open.id, { kind: 'cancelled', reason: '误报' });
    const phone = await seats.phone('officer-ma');
    const [first, second] = endingAlike(api.id, 8);
    const { incident } = await api.post('/v1/alerts', { id: first.id, category: 'domestic_violence', note: '又动手了', place: { grid: 'xinzhuang', words: '东街3号' } });
    const alarm = phone.getByRole('alertdialog', { name: '辖区外的保密警情' });
    await alarm.getByText('点“我去”后显示类别和地址').waitFor();
    assert.doesNotMatch(await alarm.textContent(), /东街3号|家里人打人/);
    await shot(phone, 'words-veiled');
    await alarm.getByRole('button', { name: '我去' }).click();
    await phone.getByText('东街3号').first().waitFor();
    await phone.getByRole('button', { name: /出发/ }).waitFor();
    await shot(phone, 'words-unveiled');

    desk = await seats.desk('township-qi');
    await desk.getByRole('button', { name: /值班$/ }).waitFor();
    await desk.keyboard.press('h');
    const sheet = desk.getByRole('dialog');
    await sheet.getByText('东街3号').waitFor();
    await desk.emulateMedia({ media: 'print' });
    assert.doesNotMatch(await desk.locator('body').innerText(), /东街3号|又动手了/);

    await act(incident, { kind: 'cancelled', reason: '误报' });
    await api.post('/v1/alerts', { id: second.id, category: 'other', place: { grid: 'hancun' } });
    const { number } = (await api.get(`/v1/history/${incident}`)).matter;
    const admin = adminsPage;
    await admin.getByRole('button', { name: '查找', exact: true }).first().click();
    await admin.getByRole('button', { name: '按编号删除' }).click();
    await admin.getByLabel('回执上的 8 位编号').fill(number);
    await admin.getByLabel('删除理由').fill('本人申请');
    await admin.getByRole('button', { name: '删除', exact: true }).click();
    await admin.getByLabel('哪个时间上报的').selectOption({ index: 0 });
    await shot(admin, 'words-erase');
    assert.deepEqual(await violations(admin), []);
    await admin.getByRole('button', { name: '删除', exact: true }).click();
    await admin.getByText('已下令删除').waitFor();
    await admin.getByRole('button', { name: '按编号删除' }).waitFor();
    await shot(admin, 'words-erased');
    assert.deepEqual((await (await seats.county.as()).get('/v1/erasures')).erasures.map((e) => e.incident), [incident]);
  });

  test('an auditor finds an export in the log of access, by name and without ids', { timeout: 300_000 }, async () => {
    const page = await history('auditor-jin');
    const tab = (name) => page.getByRole('navigation').getByRole('button', { name, exact: true }).click();
    await tab('查找');
    await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: '导出 CSV' }).click()]);
    await tab('审计记录');
    const rows = page.getByRole('region', { name: '审计记录' }).getByRole('article');
    await page.getByRole('combobox', { name: '类型' }).selectOption({ label: '全部访问日志' });
    await rows.filter({ hasText: '添加人员' }).first().waitFor();
    await page.getByText(/已查：.*韩村/).waitFor();
    assert.doesNotMatch((await rows.allTextContents()).join(), /[a-z]|其他操作/);
    assert.deepEqual(await violations(page), []);
    await shot(page, 'access-log');
    await page.getByRole('combobox', { name: '类型' }).selectOption({ label: '导出' });
    await page.getByLabel('姓名或来源地址').fill('金');
    await page.keyboard.press('Enter');
    await rows.filter({ hasText: '添加人员' }).first().waitFor({ state: 'detached' });
    await page.getByText(/已查：.*韩村/).waitFor();
    assert.match(await rows.first().textContent(), /金.*导出.*警情列表.*127\.0\.0\.1/s);
    assert.match(await rows.last().textContent(), /金.*导出.*月报表/s);
  });
});
