// The worst minute of a county, built through its API in steps: an abduction that is being searched for, and a full queue around it.
import { xinzhuang } from './seats.js';
import { until } from './until.js';

export const description = '二十来岁女子，红棉袄，被推上蓝三轮';
export const order = '三轮车往张永村南边去了，看见了别拦，记下它往哪儿拐，马上报给我';

const west = { lon: xinzhuang.lon - 0.0044, lat: xinzhuang.lat, grid: 'xinzhuang', words: '村西头' };
const gate = { lon: 116.4907, lat: 39.3157, grid: 'zhangyong', words: '张永村口' };

/** A point in the block of three by two sectors south of the last sighting; x and y count sectors from its north-west corner. */
const inBlock = (x, y) => ({ lon: gate.lon + (x - 1) * 0.0046, lat: gate.lat - y * 0.0036 });
const middleOf = (sector) => inBlock(((sector - 1) % 3) + 0.5, Math.floor((sector - 1) / 3) + 0.5);

/** Where each responder is. Give it to seats.phone as `at`. */
export const places = {
  'officer-wang': inBlock(1, 0.8),
  'inf-he': middleOf(1),
  'vol-xu': middleOf(2),
  'vol-gao': middleOf(3),
  'vol-lin': middleOf(5),
  'grid-zhou': inBlock(2.2, -0.4),
  'vol-guo': inBlock(0, -0.6),
  'leader-zhang': xinzhuang,
};

/** Who has which sector. Nobody has 4 and 6. */
const sectorOf = { 'inf-he': 1, 'vol-xu': 2, 'vol-gao': 3, 'vol-lin': 5 };

/** The desk's other work: category, village, words, and who has got how far with it. */
const work = [
  ['fire', 'chaizhuangzi', '麦秸垛起火', 'officer-sun', 'on_scene'],
  ['missing', 'dongying', '82 岁奶奶，灰布衫', 'officer-ma', 'en_route'],
  ['security', 'hancun', '大集上有人抢包', 'aux-liu', 'on_scene'],
  ['fraud', 'beicaojiawu', '老人正要转账'],
  ['suspicious', 'xianrenqiao', '生人挨家敲门', 'disp-zhao', 'en_route'],
  ['fraud', 'nancaojiawu', '刷单被骗了三千', 'disp-zhao', 'accepted'],
];
const routine = [
  ['other', '问低保怎么续办'],
  ['other', '捡到一个钱包'],
];
const small = [
  ['public_facility', '路灯三天不亮'],
  ['fire_hazard', '柴草堆在变压器下面'],
  ['security_hazard', '机井没有井盖'],
];
const villages = ['zhangyong', 'dongying', 'nancaojiawu', 'beicaojiawu', 'nanshi', 'chaizhuangzi', 'hancun', 'xianrenqiao'];

/** An encoded polyline with five decimals, latitude first. */
function outlineOf(corners) {
  const steps = corners.flatMap((p) => [p.lat, p.lon]).map((degrees) => Math.round(degrees * 1e5));
  const chunks = (v) => (v < 32 ? [v + 63] : [(v & 31) + 95, ...chunks(v >> 5)]);
  return String.fromCharCode(...steps.map((s, k) => (s - (steps[k - 2] ?? 0)) * 2).flatMap((v) => chunks(v < 0 ? ~v : v)));
}

export function sectorOutline(k) {
  const [x, y] = [k % 3, Math.floor(k / 3)];
  return outlineOf([inBlock(x, y), inBlock(x + 1, y), inBlock(x + 1, y + 1), inBlock(x, y + 1)]);
}

const minutesAgo = (n) => new Date(Date.now() - n * 60_000).toISOString();

/** Each step can be called before or after a page is opened; search() comes before order() and callForSupport(). */
export class WorstMinute {
  /** The id of the abduction. */
  incident = '';
  #county;
  #people = new Map();

  constructor(county) {
    this.#county = county;
  }

  /** The API as one of the shipped county's people, who signs in only once. */
  as(person) {
    if (!this.#people.has(person)) this.#people.set(person, this.#county.as(person));
    return this.#people.get(person);
  }

  /** Adds an event to the abduction, or to another incident. */
  async act(person, event, incident = this.incident) {
    return (await this.as(person)).post(`/v1/incidents/${incident}/events`, event);
  }

  async #raise(person, category, place, more) {
    return (await (await this.as(person)).post('/v1/alerts', { category, place, ...more })).incident;
  }

  /** The abduction in 辛屯村: eight responders led by 王强, two clues and six sectors. 陈亮 stays free. */
  async search() {
    for (const person of ['disp-li', 'aux-chen', ...Object.keys(places)]) await this.as(person);
    const answers = { person: description, vehicle: '蓝色电动三轮' };
    this.incident = await this.#raise('disp-li', 'abduction', west, { source: 'phone', answers, caller: { name: '任秀英（母亲）', number: '139 0000 0021' } });
    await this.act('disp-li', { kind: 'last_seen', at: minutesAgo(12), place: west });
    await Promise.all(Object.entries(places).map(([person, place]) => this.act(person, { kind: 'accepted', place })));
    await this.act('officer-wang', { kind: 'led', person: (await this.as('officer-wang')).id });
    await this.act('grid-zhou', { kind: 'clue', seen: false, place: { ...xinzhuang, words: '辛屯小学' }, seen_at: minutesAgo(9), words: '学校这边没有' });
    await this.act('vol-xu', { kind: 'clue', seen: true, place: gate, seen_at: minutesAgo(7), heading: 's', travel: 'e_trike', words: '蓝三轮进了张永村口，往南去了' });
    await this.act('officer-wang', { kind: 'sectors_drawn', outlines: [0, 1, 2, 3, 4, 5].map(sectorOutline) });

    const { team } = await (await this.as('disp-li')).get(`/v1/incidents/${this.incident}`);
    const mark = (person, step) => this.act(person, { kind: 'sector_marked', sector: team.sectors[sectorOf[person] - 1].id, step });
    const step = (person, kind) => this.act(person, { kind, place: places[person] });
    await Promise.all([
      step('officer-wang', 'on_scene'),
      step('grid-zhou', 'en_route'),
      step('vol-guo', 'en_route'),
      ...Object.keys(sectorOf).map((person) => step(person, 'on_scene').then(() => mark(person, 'taken'))),
    ]);
    await mark('inf-he', 'searched');
  }

  /** 41 more incidents: six that are urgent, 13 that are in hand, and 22 that the villages are settling. */
  async fillQueue() {
    for (const person of ['disp-zhao', 'villager-ren', 'officer-sun', 'officer-ma', 'aux-liu', 'grid-wu']) await this.as(person);
    const grants = villages.map((area) => ({ role: 'grid_worker', area }));
    await (await this.#county.as()).post(`/v1/people/${(await this.as('grid-wu')).id}`, { home: 'xinzhuang', grants });
    this.#people.delete('grid-wu'); // new grants end her session

    const inHand = Array.from({ length: 13 }, (_, k) => [routine[k % 2][0], villages[k >> 1], routine[k % 2][1], 'disp-zhao', 'accepted']);
    await Promise.all([
      ...[...work, ...inHand].map(async ([category, grid, note, person, kind], k) => {
        const id = await this.#raise('villager-ren', category, { grid, words: `${k + 1} 号院` }, { note });
        if (!person) return;
        await this.act('disp-zhao', { kind: 'registered' }, id);
        await this.act(person, { kind }, id);
      }),
      ...Array.from({ length: 22 }, (_, k) => this.#raise('villager-ren', small[k % 3][0], { grid: villages[k % 8] }, { note: small[k % 3][1] })),
    ]);
  }

  /** Puts the responders on the map, and 陈亮 on duty, while a spare page stays open. Leave out those who have a page of their own. */
  async showPeople(page, except = []) {
    await page.goto(this.#county.at('hancun-post', '/healthz'));
    for (const [person, { lon, lat }] of Object.entries({ ...places, 'aux-chen': inBlock(4, 0) })) {
      if (except.includes(person)) continue;
      const frames = [{ type: 'hello', token: (await this.as(person)).token, device: person }, { type: 'position', place: { lon, lat }, accuracy: 10 }];
      await page.evaluate((all) => {
        const socket = new WebSocket(`wss://${location.host}/v1/live`, ['hive.v3']);
        socket.onopen = () => all.forEach((frame) => socket.send(JSON.stringify(frame)));
      }, frames);
    }
  }

  /** A grade 1 that no police has taken. It rings at the desk and on the phones of the police. Resolves to its id. */
  async untaken() {
    return this.#raise('villager-ren', 'violence', { grid: 'nanshi' }, { note: '有人拿着刀', answers: { weapon: 'yes' } });
  }

  /** The leader's order to everybody. */
  order() {
    return this.act('officer-wang', { kind: 'announced', words: order });
  }

  /** 林晓 calls for support from her sector. It rings on the phones of the others. */
  async callForSupport() {
    await this.act('vol-lin', { kind: 'support_requested', place: places['vol-lin'] });
    await until(async () => (await (await this.as('disp-li')).get(`/v1/incidents/${this.incident}`)).support?.length);
  }
}
