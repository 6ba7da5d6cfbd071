// From the office's workbooks to a volunteer who hears an alarm: a new county with one box, and no shell after the first admin.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import gcoord from 'gcoord';
import { device, open } from './chromium.js';
import { beFirst, enrolPhone, phone } from './enrol.js';
import { raise } from './front.js';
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

/** One sheet: a title, a head of two lines, merged townships, places read off 高德, a total and a signature. */
function villageBook() {
  const rows = townships.flatMap((township, t) => villages.map((village, v) => [t * 20 + v + 1, v ? '' : township, `${village}村`, ...gcoord.transform(placeOf(t, v), gcoord.WGS84, gcoord.GCJ02)]));
  const head = [['联合县行政村一览表'], ['序号', '乡镇', '村名', '位置'], ['', '', '', '经度', '纬度']];
  const merged = ['A1:E1', 'A2:A3', 'B2:B3', 'C2:C3', 'D2:E2', ...townships.map((_, t) => `B${4 + t * 20}:B${23 + t * 20}`)];
  return workbook('行政村一览表.xlsx', [{ name: '全县', rows: [...head, ...rows, ['合计', '', '400个'], [], ['填表人：于工']], merged }]);
}

/** A sheet of 250 people for each township: merged villages written in three ways, job titles, two numbers in a cell. */
function peopleBook() {
  const sheet = (township, t) => {
    const rows = [[`${township}群防群治人员花名册`], ['填报单位：（盖章）'], ['序号', '乡镇', '所在村', '姓 名', '职务', '联络号', '身份证号']];
    const merged = ['A1:G1', 'B4:B253'];
    villages.forEach((village, v) => {
      const size = 12 + (v % 2);
      merged.push(`C${rows.length + 1}:C${rows.length + size}`);
      for (let n = 0; n < size; n++) {
        const k = t * 250 + rows.length - 3;
        const number = [13900000000 + k, `${13900000000 + k}/13800138000`, `139 0000 ${String(k).padStart(4, '0')}`][k % 3];
        const home = n ? '' : village + ['村', '', '村委会'][v % 3];
        rows.push([rows.length - 2, v + n ? '' : township, home, nameOf(k), ['村支书', '治保主任', '网格员'][n] ?? '护村队员', number, identity]);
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

test('400 villages and 5,000 people come from workbooks, and a volunteer who scans her slip hears a fire', { timeout: 600_000 }, async (t) => {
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

  await press('村庄站点');
  await press('从表格导入');
  await counted(field('选择名单文件').setInputFiles(villageBook()));
  await pick('坐标来源', '高德或腾讯地图');
  await press('确认导入');
  await clerk.getByText('导入完成：新增 400 条').waitFor();
  await reached('400 villages', 'villages');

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

  await press('邀请条');
  await pick(/^乡镇/, townships[0]);
  await press(/^生成 \d+ 张邀请条$/);
  const volunteer = nameOf(5); // of the village beside the post, which has no box
  const link = await scan(clerk, volunteer);
  assert.match(await slipOf(clerk, volunteer).innerText(), /赵庄村\s+联合县邀请您/);
  await reached('slips', 'slips');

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
