// From the office's workbooks to a grid worker's first matter and a volunteer who hears an alarm: a new county with one box, no file of
// borders, and no shell after the first admin.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import gcoord from 'gcoord';
import { allButColours, violations } from './axe.js';
import { device, open } from './chromium.js';
import { beFirst, enrolPhone, phone } from './enrol.js';
import { beginReport, matter } from './firstpage.js';
import { choose, raise } from './front.js';
import { OwnCounty } from './own.js';
import { shot } from './shots.js';
import { scan, slipOf } from './slips.js';
import { workbook } from './workbook.js';

const post = 'lianhe-post';
const desk = { viewport: { width: 1280, height: 800 } };

// 20 townships of 20 villages, a kilometre apart. Every township has villages of the same names.
const townships = [...'青白红黄金银铁石松柏杨柳桃杏梨枣荷梅兰竹'].map((c) => `${c}河镇`);
const villages = [...'赵钱孙李周吴郑王冯陈褚卫蒋沈韩杨朱秦尤许'].map((c) => `${c}庄`);
const placeOf = (t, v) => [116.4 + v * 0.012, 39.2 + t * 0.01];
const nameOf = (k) => villages[k % 20][0] + '春秋建国志文玉金永德秀桂海立学庆'[Math.floor(k / 20) % 16] + '芳华明军英兰平强伟丽红梅杰涛林峰'[Math.floor(k / 320)];
const identity = '11010519491231002X';

/** One sheet: a title, a head of two lines, merged townships, places read off 高德, three grids each, a total and a signature. */
function villageBook() {
  const rows = townships.flatMap((township, t) => villages.map((village, v) => [t * 20 + v + 1, v ? '' : township, `${village}村`, ...gcoord.transform(placeOf(t, v), gcoord.WGS84, gcoord.GCJ02), '第一网格、第二网格、第三网格']));
  rows[399].splice(3, 2, '', ''); // nobody knew where the last one is
  const head = [['联合县行政村一览表'], ['序号', '乡镇', '村名', '位置', '', '网格'], ['', '', '', '经度', '纬度']];
  const merged = ['A1:F1', 'F2:F3', 'A2:A3', 'B2:B3', 'C2:C3', 'D2:E2', ...townships.map((_, t) => `B${4 + t * 20}:B${23 + t * 20}`)];
  return workbook('行政村一览表.xlsx', [{ name: '全县', rows: [...head, ...rows, ['合计', '', '400个'], [], ['填表人：于工']], merged }]);
}

/** A sheet of 250 people for each township: merged villages written in three ways, job titles, two numbers in a cell. */
function peopleBook() {
  const sheet = (township, t) => {
    const rows = [[`${township}群防群治人员花名册`], ['填报单位：（盖章）'], ['序号', '乡镇', '所在村', '姓 名', '职务', '联络号', '身份证号', '所属网格']];
    const merged = ['A1:H1', 'B4:B253'];
    villages.forEach((village, v) => {
      const size = 12 + (v % 2);
      merged.push(`C${rows.length + 1}:C${rows.length + size}`);
      for (let n = 0; n < size; n++) {
        const k = t * 250 + rows.length - 3;
        const number = [13900000000 + k, `${13900000000 + k}/13800138000`, `139 0000 ${String(k).padStart(4, '0')}`][k % 3];
        const home = n ? '' : village + ['村', '', '村委会'][v % 3];
        rows.push([rows.length - 2, v + n ? '' : township, home, nameOf(k), ['村支书', '治保主任', '网格员'][n] ?? '护村队员', number, identity, n === 2 ? '第二网格' : '']);
      }
    });
    return { name: township, rows: [...rows, ['合计', '', '', '250人'], ['填表人：于工', '', '', '审核人：韩梅']], merged };
  };
  return workbook('群防群治花名册.xlsx', townships.map(sheet));
}

let county;
let browser;
before(async () => {
  const own = ['--county', 'lianhe', '--title', '联合县', '--name', '联合派出所', '--kind', 'police_post', '--township', townships[0], '--place', '116.402,39.201'];
  county = await OwnCounty.start([post], [], own);
  browser = await open(county.home);
});
after(async () => {
  await browser?.close();
  await county?.stop();
});

test('400 villages and 5,000 people come from workbooks, a grid worker writes up a matter, and a volunteer who scans her slip hears a fire', { timeout: 600_000 }, async (t) => {
  const failures = [];
  const at = async (options) => (await device(browser, options, failures)).on('pageerror', (e) => failures.push(String(e)));
  const clerk = await at(desk);
  await beFirst(clerk, county.first);

  const start = performance.now();
  let clicks = 0;
  const counted = (action) => (clicks++, action);
  const press = (name) => counted(clerk.getByRole('button', { name, exact: true }).click());
  const field = (label) => clerk.getByLabel(label).filter({ visible: true }).first();
  const pick = (label, option) => counted(field(label).selectOption({ label: option }));
  const reached = async (step, name) => {
    t.diagnostic(`${step}: ${clicks} clicks, ${Math.round((performance.now() - start) / 1000)} s`);
    await shot(clerk, name);
  };

  await press('村庄网格');
  await press('从表格导入');
  await counted(field('选择名单文件').setInputFiles(villageBook()));
  await pick('坐标来源', '高德或腾讯地图');
  await press('确认导入');
  await clerk.getByText('导入完成：新增 400 条').waitFor();
  await press('返回村庄网格');
  await clerk.getByText('共 400 个村、1200 个网格').waitFor();
  await reached('400 villages', 'villages');

  await clerk.getByText('1 个村没有位置，报警找不到那里的人').waitFor();
  await press('只看这些村');
  await counted(clerk.getByRole('button', { name: /^许庄村.*没有位置/ }).click());
  await field('新的网格或街巷').fill('河西网格');
  await press('添加网格');
  await clerk.getByRole('button', { name: '河西网格', exact: true }).waitFor();
  await field('新的网格或街巷').fill('前街、后街');
  await pick('街巷所在的网格', '街巷在河西网格');
  await press('添加街巷');
  await clerk.getByRole('listitem').filter({ hasText: /^\s*河西网格\s*前街\s*后街\s*$/ }).waitFor();
  assert.deepEqual(await violations(clerk, allButColours), []);
  await reached('a typed grid', 'grids');

  await press('导入名单');
  await counted(field('选择名单文件').setInputFiles(peopleBook()));
  await press('全部读取');
  await pick(/^联络号/, '电话');
  await pick(/^护村队员/, '志愿者');
  await clerk.getByText('将新增 5000 条，修改 0 条。').waitFor();
  assert.doesNotMatch(await clerk.content(), new RegExp(identity));
  await press('确认导入');
  await clerk.getByText('导入完成：新增 5000 条').waitFor();
  await reached('5,000 people', 'people');

  const worker = nameOf(2); // of 赵庄村 in the first township
  await press('人员');
  await clerk.getByRole('searchbox').fill(worker);
  await clerk.getByRole('button', { name: worker }).click();
  assert.equal(await field('范围').locator('option:checked').innerText(), '赵庄村第二网格');
  assert.deepEqual((await field('范围').getByRole('option').allInnerTexts()).slice(1, 3), ['赵庄村', '赵庄村第一网格']);

  await press('邀请条');
  await pick(/^乡镇/, townships[0]);
  await press(/^生成 \d+ 张邀请条$/);
  const volunteer = nameOf(5); // of the village beside the post, which has no box
  const link = await scan(clerk, volunteer);
  assert.match(await slipOf(clerk, volunteer).innerText(), /赵庄村\s+联合县邀请您/);
  await reached('slips', 'slips');

  // She stands in the next village.
  const [east, north] = placeOf(0, 1);
  const hers = await at({ ...phone, geolocation: { longitude: east, latitude: north } });
  await enrolPhone(hers, await scan(clerk, worker));
  for (const [note, village, touch] of [['路灯不亮', '赵庄村'], ['井盖丢了', '钱庄村', '钱庄村（我在这里）']]) {
    await beginReport(hers, '记一件事', '路灯');
    await hers.getByRole('button', { name: '赵庄村', pressed: true }).waitFor();
    await hers.getByLabel(/^情况/).fill(note);
    if (touch) await hers.getByRole('button', { name: touch }).click();
    assert.equal(await hers.getByRole('dialog').getByRole('button', { name: '我来办' }).count(), touch ? 0 : 1);
    assert.deepEqual(await violations(hers), []);
    await shot(hers, `form-${village}`);
    await hers.getByRole('button', { name: '确认上报' }).click();
    await hers.getByRole('dialog', { name: /^已上报/ }).getByRole('button', { name: '关闭' }).last().click();
    await matter(hers, new RegExp(`${note}.*${village}`)).waitFor();
  }
  await shot(hers, 'matters');
  await beginReport(hers, '报急事', '火');
  await hers.getByText('我现在的位置').waitFor();
  await hers.context().close();

  const resident = await at(phone);
  await resident.goto(county.at(post, '/report'));
  await choose(resident, 'emergency');
  await resident.getByLabel('在哪个村？').waitFor();
  assert.equal(await resident.getByLabel('在哪个村？').locator('option:not([value=""])', { hasText: '许庄村' }).count(), 20, 'also the one without a position');
  await resident.context().close();

  const [longitude, latitude] = placeOf(0, 0);
  const mobile = await at({ ...phone, geolocation: { longitude, latitude } });
  await enrolPhone(mobile, link);
  const kiosk = await at(desk);
  await kiosk.goto(county.kiosk(post));
  await raise(kiosk, 'fire');
  await mobile.getByRole('alertdialog', { name: /火/ }).getByRole('button', { name: '我去' }).waitFor();
  await shot(mobile, 'alarm');
  await reached('the alarm', 'end');
  assert.deepEqual(failures, []);
});
