// A clerk changes the rules by form: she sees who would hear a fire, loses nothing that she typed, and undoes nobody's change.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { allButColours, inEnglish, violations } from './axe.js';
import { device, open } from './chromium.js';
import { password } from './enrol.js';
import { OwnCounty } from './own.js';
import { shot } from './shots.js';
import { until } from './until.js';

const desk = { width: 1280, height: 800 };
const phone = { width: 390, height: 844 };
const long = { timeout: 300_000 };
const lastRelease = fileURLToPath(new URL('../../node/internal/host/config/testdata/rules-ca5fc7b.yaml', import.meta.url));
const strangers = [];
const failures = [];

let county;
let browser;
let office;
let page;

const button = (name) => page.getByRole('button', { name, exact: typeof name === 'string' });
const firstRing = () => page.getByRole('textbox', { name: '第 1 圈', exact: true });
const dialog = () => page.getByRole('dialog', { name: '核对这些修改' });
const inForce = async () => (await office.get('/v1/rules/text')).text;

async function save(difference) {
  await button('核对并保存').click();
  await dialog().getByText(difference).first().waitFor();
  await button('保存并生效').click();
  await page.getByText(/^已生效：现在是第/).waitFor();
}

/** Another admin saves some edits. */
async function meanwhile(...edits) {
  const { text } = await office.post('/v1/rules/form', { edits });
  await office.post('/v1/rules', { id: crypto.randomUUID(), text });
}

before(async () => {
  county = await OwnCounty.start(['hancun-post'], [], ['--rules-file', lastRelease]);
  office = await county.as();
  await meanwhile({ do: 'add', section: 'roles', row: 'own_gas', value: '燃气公司' });
  for (const [name, role] of [['王秀兰', 'volunteer'], ['赵大勇', 'grid_worker'], ['孙立', 'own_gas']]) {
    await office.post('/v1/people', { name, home: 'hancun-post', grants: [{ role }] });
  }
  const village = { do: 'add', name: '柳河村', township: '韩村镇', place: '116.62, 39.25', datum: 'wgs84' };
  const { station } = await office.post('/v1/stations', village);
  await office.post('/v1/people', { name: '刘满仓', home: station.id, grants: [{ role: 'volunteer' }] });
  await office.post('/v1/stations', { do: 'add', name: '沙窝村', township: '韩村镇' });
  browser = await open(county.home);
  page = await device(browser, { viewport: desk }, strangers);
  page.on('pageerror', (e) => failures.push(String(e)));
  await page.goto(county.at('hancun-post', '/admin'));
  await page.getByLabel(/^登录名/).fill('yu');
  await page.getByLabel(/^密码/).fill(password);
  await page.getByLabel(/^密码/).press('Enter');
});

after(async () => {
  await browser?.close();
  await county?.stop();
});

test('a county with the rules of the last release is offered what they lack, once', long, async () => {
  const offer = (name) => page.getByRole('region', { name });
  await page.getByText('有几项可选的新办法').waitFor();
  await shot(page, 'rules-offers-hint');
  await button('去看看').click();
  await offer('路灯坏了').getByText('还没有人属于“供电所”').waitFor();
  await shot(page, 'rules-offers');
  for (const name of ['说和了', '按回答升级', '已送医院', '拒收', '调度员也可以回访', '开证明', '走访、巡查', '民意参政组', '民事服务组', '什么坏了', '法院请办']) await offer(name).getByRole('button', { name: '采用' }).click();
  await offer('民风评议组').getByRole('button', { name: '不需要' }).click();
  await offer('民意参政组').getByRole('button', { name: '按错了' }).click();
  await page.reload();
  await offer('说和了').getByText('已放进修改').waitFor();
  assert.match(await inForce(), /needs: \[agreement\]/, 'nothing changes before it is saved');
  await page.setViewportSize(phone);
  await shot(page, 'rules-offers');
  assert.deepEqual(await violations(page), []);
  await page.setViewportSize(desk);
  await save('新增类别：跑腿代办');
  assert.doesNotMatch(await inForce(), /needs: \[agreement\]/);
  await offer('民意参政组').getByRole('button', { name: '不需要' }).click();
  await save('以后不再提醒');
  await page.getByText('以前没有采用的（2）').waitFor();

  const asked = page.waitForResponse(/rules\/offers/);
  await button('人员').click();
  await (await asked).finished();
  await button(/^王秀兰/).click();
  await page.getByRole('option', { name: '民事服务组' }).first().waitFor({ state: 'attached' });
  assert.equal(await button('去看看').count(), 0);
  await button('规则').click();
});

test('lamps are sent to a department, and the review says what that takes away', long, async () => {
  await button('公共设施').click();
  await page.getByLabel('哪些事').selectOption({ label: '“什么坏了：路灯、电线”转给' });
  await page.getByLabel('哪个部门').selectOption({ label: '供电所' });
  await button('添加这一条').click();
  await page.getByLabel('给部门的话').fill('请当天检修');
  await shot(page, 'rules-routes');
  await page.setViewportSize(phone);
  await button('添加这一条').scrollIntoViewIfNeeded();
  await shot(page, 'rules-routes');
  assert.deepEqual(await violations(page), []);
  await page.setViewportSize(desk);
  await button('核对并保存').click();
  for (const said of ['不再先交给村里办', '名册里没有人属于“供电所”']) await dialog().getByText(said).waitFor();
  await shot(page, 'rules-routes-review');
  await button('知道影响，仍然保存').click();
  await page.getByText(/^已生效：现在是第/).waitFor();
  const { refers } = (await office.get('/v1/rules')).categories.find((c) => c.id === 'public_facility');
  assert.deepEqual(refers, [{ to: 'power', question: 'about', answer: 'lamp', instructions: '请当天检修' }]);
  await button(/^删除：/).click();
  await save('不再自动转给供电所');
});

test('a wrong ring is named at its field, and who would hear a fire is shown before saving', long, async () => {
  await button('火情').click();
  await shot(page, 'rules-category');
  await firstRing().fill('5');
  await firstRing().blur();
  await page.getByRole('alert').filter({ hasText: '第二圈必须比第一圈大' }).waitFor();
  await shot(page, 'rules-mistake');
  await firstRing().fill('1.5');
  await page.getByRole('group', { name: '叫醒谁' }).getByLabel('志愿者').uncheck();
  await page.getByLabel('选一个村庄或站点').selectOption({ label: '韩村镇派出所' });
  const [now, then] = ['现行规则', '修改后'].map((name) => page.getByRole('group', { name }));
  await then.getByText('第一圈 1.5 公里').waitFor();
  await then.getByText('会叫 1 人，但现在没有人能听到').first().waitFor();
  await now.getByText('会叫 2 人，但现在没有人能听到').first().waitFor();
  await then.scrollIntoViewIfNeeded();
  await shot(page, 'rules-hearing');
  assert.deepEqual(await violations(page), []);
});

test('a village without a box is tried too, once it has a position', long, async () => {
  await page.getByLabel('选一个村庄或站点').selectOption({ label: '沙窝村' });
  await page.getByRole('alert').filter({ hasText: '标出它的位置' }).waitFor();
  await page.getByLabel('选一个村庄或站点').selectOption({ label: '柳河村' });
  const firstOf = (name) => page.getByRole('group', { name }).locator('div', { hasText: '第一圈' });
  await firstOf('现行规则').getByText('志愿者 1').waitFor();
  await firstOf('修改后').getByText('没有可叫的人').waitFor();
});

test('numbers that lack what is being typed are not shown', long, async () => {
  const then = page.getByRole('group', { name: '修改后' });
  await firstRing().fill('2.5');
  await then.getByText('刚填的还没算进来').waitFor();
  assert.doesNotMatch(await then.innerText(), /第一圈/);
  await shot(page, 'rules-typing');
  await button('重新计算').click();
  await then.getByText('第一圈 2.5 公里').waitFor();
  await firstRing().fill('1.5');
});

test('what is typed survives another tab and a reload', long, async () => {
  await page.getByLabel('需要人数').fill('7');
  await page.reload();
  await button('人员').click();
  await button('规则').click();
  await button(/^火情\s*已改/).click();
  assert.deepEqual([await page.getByLabel('需要人数').inputValue(), await firstRing().inputValue()], ['7', '1.5']);
});

test('a form that another admin has overtaken is refused, and redone with both changes', long, async () => {
  await button('核对并保存').click();
  await dialog().getByText('火情：第一圈 1 公里 → 1.5 公里').waitFor();
  await button('保存并生效').waitFor();
  const fire = (field, value) => ({ do: 'set', section: 'categories', row: 'fire', field, value });
  const { rows } = await office.post('/v1/rules/form', {});
  const woken = rows.find((r) => r.id === 'fire').fields.find((f) => f.id === 'wakes').value;
  await meanwhile({ do: 'set', section: 'retention', row: 'retention', field: 'keep', value: '17' }, fire('wakes', `${woken},律师`), fire('rings', '2km,4km,8km,county'));
  await button('保存并生效').click();
  await page.getByText('您的修改不能直接保存').waitFor();
  await shot(page, 'rules-stale');
  assert.doesNotMatch(await inForce(), /rings: \[1500,/);

  await button('在新版上重做我的修改').click();
  await page.getByText('火情 · 第 1 圈：别人也刚改了这里').waitFor();
  await shot(page, 'rules-clash');
  await save(/^火情：不再叫醒 志愿者$/);
  for (const change of [/rings: \[1500, 4000,/, /wakes: .*lawyer/, /^keep: 17/m]) assert.match(await inForce(), change);
});

test('on a phone, removing a department first says who loses it', long, async () => {
  await page.setViewportSize(phone);
  await firstRing().scrollIntoViewIfNeeded();
  await shot(page, 'rules-category');
  await button('返回').click();
  await button('部门和角色').click();
  await shot(page, 'rules-list');
  await button('燃气公司').click();
  await button('删除这一项').click();
  await button('核对并保存').click();
  await dialog().getByText('孙立').waitFor();
  await shot(page, 'rules-losses');
  assert.doesNotMatch(await dialog().innerText(), /[a-z]/, 'no id and no English');
  assert.deepEqual(await violations(page), []);
  await button('知道影响，仍然保存').click();
  await page.getByText(/^已生效：现在是第/).waitFor();
  assert.doesNotMatch(await inForce(), /燃气公司/);
});

test('a new department, a category that wakes it, a clock and the retention are saved together', long, async () => {
  await page.setViewportSize(desk);
  await button('新增部门或角色').click();
  await page.getByRole('dialog').getByLabel('名称').fill('水上救援队');
  await button('添加').click();
  await page.getByLabel('权限等同于').selectOption({ label: '志愿者' });
  await shot(page, 'rules-role');

  await button('类别').click();
  await button('新增类别').click();
  await page.getByRole('dialog').getByLabel('名称').fill('溺水');
  await page.getByLabel('照哪个类别来设').selectOption({ label: '火情' });
  await button('添加').click();
  await page.getByText('要先点“别的急事”').waitFor();
  await shot(page, 'rules-new');
  assert.equal(await page.getByLabel('发生了什么', { exact: true }).inputValue(), '溺水');
  await page.getByLabel('按钮排序').fill('5');
  await page.getByLabel('按钮排序').blur();
  await page.getByText('要先点“别的急事”').waitFor(); // the first page keeps its ten controls
  await page.getByRole('group', { name: '叫醒谁' }).getByLabel('水上救援队').check();

  await button('各级时限').click();
  await button('二级 重大').click();
  await page.getByRole('textbox', { name: '到场时限' }).fill('13');
  await page.getByLabel('到场时限的单位').selectOption({ label: '分钟' });
  await shot(page, 'rules-clocks');

  await button('保存期限').click();
  await button('保存期限').last().click();
  await page.getByLabel('文字和照片保存年限（年）').fill('19');
  await save('新增类别：溺水');
  const { rows } = await office.post('/v1/rules/form', {});
  const shown = (row, field) => rows.find((r) => r.title.zh === row).fields.find((f) => f.label.zh === field).shown.zh;
  assert.match(shown('溺水', '叫醒谁'), /水上救援队/);
  assert.deepEqual([shown('二级 重大', '到场时限'), shown('保存期限', '文字和照片保存年限（年）')], ['13 分钟', '19']);
});

test('a copy gets questions, steps and outcomes of its own', long, async () => {
  const box = (name) => page.getByRole('textbox', { name, exact: true });
  async function add(list, name) {
    await box(`新增${list}`).fill(name);
    await box(`新增${list}`).press('Enter');
    await until(async () => (await box(`新增${list}`).inputValue()) === '');
  }
  await button('类别').click();
  await button('溺水').click();
  await add('问题', '人还在水里吗');
  await page.getByText('问题3的设置').click();
  await page.getByLabel('问题3的回答给赶来的人看').check();
  for (const choice of ['还在水里', '已经上岸']) await add('问题3的选项', choice);
  await button('上移问题3').click();
  await box('问题2的选项2').waitFor();
  await shot(page, 'rules-questions');
  for (const step of ['救人上岸', '通知家属']) await add('步骤', step);
  await page.getByText('步骤2的设置').click();
  await page.getByLabel('步骤2的前一步').selectOption({ label: '救人上岸' });
  await button('上移步骤2').click();
  await page.getByRole('alert').filter({ hasText: '不能排在它前面' }).waitFor();
  await shot(page, 'rules-steps');
  await box('办结结果1').fill('已救上岸');
  await button('删除办结结果2').click();
  await box('办结结果5').waitFor({ state: 'detached' });
  assert.deepEqual(await violations(page), []);
  await page.setViewportSize(phone);
  await box('问题2的选项1').scrollIntoViewIfNeeded();
  await shot(page, 'rules-questions');
  await page.setViewportSize(desk);

  await meanwhile({ do: 'set', section: 'categories', row: (await office.get('/v1/rules')).categories.find((c) => c.name.zh === '溺水').id, field: '新增问题', value: '几个人' });
  await button('核对并保存').click();
  await button('在新版上重做我的修改').click();
  await box('问题4').waitFor();
  await save('溺水：删除办结结果“移交公安办理”');
  const { asks, steps, codes } = (await office.get('/v1/rules')).categories.find((c) => c.name.zh === '溺水');
  const names = (list) => list.map((item) => item.name.zh).join(' ');
  assert.deepEqual([asks, asks[2].choices, steps, codes].map(names), ['具体在哪里 现在是什么情况 人还在水里吗 几个人', '还在水里 已经上岸', '救人上岸 通知家属', '已救上岸 移交消防、急救 核查属误报 已送医院']);
});

test('a fire that would wake only desks and kiosks has to be accepted', long, async () => {
  await button('类别').click();
  await button('火情').click();
  for (const tick of await page.getByRole('group', { name: '叫醒谁' }).getByRole('checkbox').all()) await tick.uncheck();
  await page.getByRole('group', { name: '叫醒谁' }).getByLabel('站点屏').check();
  await button('核对并保存').click();
  await dialog().getByText('不会叫醒任何能去现场的人').waitFor();
  await shot(page, 'rules-nobody');
  await button('知道影响，仍然保存').click();
  await page.getByText(/^已生效：现在是第/).waitFor();
});

test('a new round is saved once it has a place and a task', long, async () => {
  await button('定期任务').click();
  await button('新增定期任务').click();
  await page.getByText('有 2 处错误').waitFor();
  await page.getByText('找不到的村或网格，请先在“村庄网格”里添加').waitFor();
  await shot(page, 'rules-round');
  await page.getByLabel('地点', { exact: true }).selectOption({ index: 1 });
  await page.getByLabel('或整个乡镇的每个村').selectOption('韩村镇');
  await page.getByLabel('网格员', { exact: true }).check();
  await page.getByText('韩村村：赵大勇', { exact: true }).scrollIntoViewIfNeeded();
  await page.getByText(/^没有人会去.*南石村.*柳河村/).waitFor();
  await page.getByText(/^没有人会去.*沙窝村/).waitFor(); // it has no position, and gets the round too
  await shot(page, 'rules-round-who');
  await page.getByLabel('周四').check();
  await page.getByLabel('任务内容', { exact: true }).fill('查看消防通道');
  await save('新增定期任务');
  assert.match(await inForce(), /查看消防通道/);
  await inEnglish(page);
  assert.deepEqual(await violations(page, allButColours), [], 'in English');
});

test('no page failed or sent a request to another host', () => {
  assert.deepEqual({ failures, strangers }, { failures: [], strangers: [] });
});
