// A township that its clerk sets up in /admin: a post, 东村 with a box and two grids, and 西村 without a box.
import { device, open } from './chromium.js';
import { agree, beFirst, choosePassword, phone } from './enrol.js';
import { OwnCounty } from './own.js';
import { onDuty } from './seats.js';

export const post = 'lianhe-post';
const office = { viewport: { width: 1280, height: 800 } };

const file = (name, text) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

const villages = `编号,乡镇,村名,经度,纬度
dongcun,联合镇,东村,116.5,39.32
xicun,联合镇,西村,116.487,39.314`;

const people = `姓名,所在村,职务,范围,电话
周敏,东村,网格员,第一网格,13900000001
马兰,东村,网格员,第二网格,13900000002
吴桂兰,西村,网格员,,13900000003
郑联,西村,执行联络员,,13900000004
陈亮,联合派出所,辅警,西村,13900000005
李静,联合派出所,调度员,,13900000006
韩梅,联合派出所,乡镇中心,,13900000007
方正,联合派出所,法院,,13900000008`;

function area(id, name, kind, parent, [west, south, east, north] = []) {
  const geometry = west ? { type: 'Polygon', coordinates: [[[west, south], [east, south], [east, north], [west, north], [west, south]]] } : null;
  return { type: 'Feature', properties: { id, name, kind, parent }, geometry };
}

const features = [
  area('town', '联合镇', 'township'),
  area('xi', '西村', 'village', 'town', [116.482, 39.31, 116.492, 39.318]),
  area('dong', '东村', 'village', 'town', [116.495, 39.316, 116.505, 39.324]),
  area('dong-1', '第一网格', 'grid', 'dong', [116.495, 39.316, 116.501, 39.324]),
  area('dong-2', '第二网格', 'grid', 'dong', [116.501, 39.316, 116.505, 39.324]),
  area('west-street', '西街', 'street', 'dong-1', [116.496, 39.319, 116.498, 39.321]),
  area('east-street', '东街', 'street', 'dong-2', [116.502, 39.319, 116.504, 39.321]),
];

export class Township {
  /** Errors that pages threw, and their requests to other machines. */
  failures = [];
  #logins = 0;

  async start() {
    this.county = await OwnCounty.start([post], [], ['--county', 'lianhe', '--title', '联合县', '--name', '联合派出所', '--kind', 'police_post', '--township', '联合镇', '--place', '116.523,39.328']);
    this.browser = await open(this.county.home);
    const clerk = (this.clerk = await this.page(office));
    const press = (name) => clerk.getByRole('button', { name, exact: true }).click();
    const field = (label) => clerk.getByLabel(label).filter({ visible: true }).first();
    await beFirst(clerk, this.county.first);

    await press('村庄网格');
    await press('从表格导入');
    await field('选择名单文件').setInputFiles(file('村.csv', villages));
    await field('坐标来源').selectOption('wgs84');
    await press('确认导入');
    await clerk.getByText('导入完成：新增 2 条').waitFor();

    await press('返回村庄网格');
    await press('边界和地标');
    await field(/选择边界文件/).setInputFiles(file('村界.geojson', JSON.stringify({ type: 'FeatureCollection', features })));
    await press('保留现有的，只添加文件里的');
    await press('保存辖区');
    await clerk.getByText('已生效').waitFor();

    await press('导入名单');
    await field('选择名单文件').setInputFiles(file('名单.csv', people));
    await press('确认导入');
    await clerk.getByText('导入完成：新增 8 条').waitFor();
    await this.county.join('dongcun');
  }

  async stop() {
    await this.browser?.close();
    await this.county?.stop();
  }

  async page(options) {
    return (await device(this.browser, options, this.failures)).on('pageerror', (e) => this.failures.push(String(e)));
  }

  /** The phone of somebody on the list. It has no position. */
  async phone(name, station = post) {
    const page = await this.page({ ...phone, permissions: [] });
    await page.goto((await this.county.invitation(station, name)).link);
    await agree(page);
    await page.goto(this.county.at(station, '/patrol'));
    await onDuty(page);
    return page;
  }

  async desk(name) {
    const page = await this.page(office);
    await page.goto((await this.county.invitation(post, name)).link);
    await choosePassword(page, `desk${++this.#logins}`);
    await page.goto(this.county.at(post, '/dispatch'));
    await onDuty(page);
    return page;
  }

  /** The phone of a resident who has scanned a village's code. */
  async resident(village) {
    const page = await this.page({ ...phone, permissions: [] });
    await page.goto(this.county.at(post, `/report#for=${village}`));
    return page;
  }
}
