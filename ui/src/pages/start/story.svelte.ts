import type { Division, SectorOffer, SessionAnswer, StationInfo } from '../../lib/api/api';
import { Client } from '../../lib/api/client';
import { newID } from '../../lib/browser/ids';
import { numberOf } from '../../lib/incident/number';
import { reasonOf } from '../../words/reason';
import type { Key } from '../../words/words.svelte';

/** One of the three screens. */
export type Screen = 'kiosk' | 'phone' | 'desk';

interface Action {
  by: string;
  /** The station. */
  at: string;
  /**
   * The kind of an event, or `raised`; a second report is added to the first. A `sectors_drawn` draws what the station proposes, and a
   * `sector_marked` is about the sector that it offers. `struck_out` and `support_settled` are about the action before them.
   */
  kind: string;
  body?: Record<string, unknown>;
  /** Where a searcher is when he takes a sector. */
  from?: { lon: number; lat: number };
  /** How many minutes ago the woman was seen. Sightings that are only seconds apart would not be plausible. */
  ago?: number;
}

interface Step {
  /** Seconds after the previous step. */
  after: number;
  says: Key;
  /** The screen to watch. */
  see: Screen;
  /** The actions of the step, with person and station; without any, only the text is shown. */
  does?: Action[];
  /** After the actions the phone opens the incident, as it does when its owner accepts there. */
  opens?: boolean;
}

const at = {
  west: { lon: 116.49559, lat: 39.32036, words: '辛屯村西头' },
  school: { lon: 116.50256, lat: 39.31856, words: '辛屯小学门口' },
  gate: { lon: 116.49071, lat: 39.31568, words: '张永村口' },
  yard: { lon: 116.4862, lat: 39.3121, words: '张永村南废弃院落' },
};

/** The station and address of each screen. */
const cast = {
  kiosk: { station: 'xinzhuang', path: '/kiosk' },
  phone: { station: 'zhangyong', path: '/patrol?person=vol-xu' },
  desk: { station: 'hancun-post', path: '/dispatch?person=disp-li' },
} as const;

const desk = { by: 'disp-li', at: 'hancun-post' };
const kiosk = { by: 'kiosk', at: 'xinzhuang' };
const zhang = { by: 'leader-zhang', at: 'xinzhuang' };
const lin = { by: 'vol-lin', at: 'xinzhuang' };
const zhou = { by: 'grid-zhou', at: 'xinzhuang' };
const xu = { by: 'vol-xu', at: 'zhangyong' };
const wang = { by: 'officer-wang', at: 'hancun-post' };
const chen = { by: 'aux-chen', at: 'hancun-post' };
const takes = { kind: 'sector_marked', body: { step: 'taken' } };
const searched = { kind: 'sector_marked', body: { step: 'searched' } };

/** The wait before a step that the visitor asks for, in milliseconds: the step before it must reach the other stations. */
const skipDelay = 500;

/** The main scenario: two hours, played in two minutes. People, numbers and times are invented. */
export const steps: Step[] = [
  { after: 0, says: 'story.seen', see: 'kiosk' },
  { after: 5, says: 'story.raised', see: 'kiosk', does: [{ ...kiosk, kind: 'raised', body: { category: 'abduction', place: { grid: 'xinzhuang', words: '村西头' }, called_110: true } }, { ...kiosk, kind: 'described', body: { answers: { person: '二十岁上下的女子，红棉袄，神情恍惚', vehicle: '红色三轮车' } } }, { ...kiosk, kind: 'way_given', body: { travel: 'e_trike', heading: 's' } }] },
  { after: 6, says: 'story.heard', see: 'phone' },
  { after: 6, says: 'story.registered', see: 'desk', does: [{ ...desk, kind: 'registered' }, { ...desk, kind: 'last_seen', ago: 6, body: { place: at.west } }, { ...wang, kind: 'accepted' }, { ...chen, kind: 'accepted' }] },
  { after: 7, says: 'story.mother', see: 'desk', does: [{ ...desk, kind: 'raised', body: { category: 'missing', place: { grid: 'xinzhuang' }, note: '我闺女在村西头被人带上三轮车了' } }] },
  { after: 7, says: 'story.led', see: 'phone', opens: true, does: [{ ...xu, kind: 'accepted', body: { place: at.gate } }, { ...xu, kind: 'en_route', body: { place: at.gate } }, ...[lin, zhou, zhang].map((who) => ({ ...who, kind: 'accepted' })), { ...zhang, kind: 'led', body: { person: zhang.by } }, { ...zhang, kind: 'meeting_set', body: { place: at.school } }] },
  { after: 7, says: 'story.divided', see: 'desk', does: [{ ...zhang, kind: 'sectors_drawn' }, { ...wang, kind: 'en_route' }] },
  { after: 7, says: 'story.taken', see: 'phone', does: [{ ...xu, ...takes, from: at.gate }, { ...lin, ...takes, from: at.west }, { ...zhou, ...takes, from: at.school }] },
  { after: 7, says: 'story.announced', see: 'phone', does: [{ ...zhang, kind: 'announced', body: { words: '院子和沟边都看看，看到了不要拦' } }, { ...xu, kind: 'reported_back', body: { words: '收到，我到沟边了' } }] },
  { after: 7, says: 'story.searched', see: 'desk', does: [{ ...xu, ...searched }, { ...lin, ...searched }] },
  { after: 6, says: 'story.mistaken', see: 'desk', does: [{ ...zhou, kind: 'clue', ago: 3, body: { seen: true, place: at.school, words: '校门口有个穿红棉袄的' } }, { ...zhou, kind: 'struck_out' }] },
  { after: 6, says: 'story.support', see: 'desk', does: [{ ...lin, kind: 'support_requested', body: { place: at.west } }] },
  { after: 6, says: 'story.settled', see: 'desk', does: [{ ...lin, kind: 'support_settled' }] },
  { after: 5, says: 'story.gate', see: 'desk', does: [{ by: 'vol-guo', at: 'xinzhuang', kind: 'clue', ago: 1, body: { seen: true, place: at.gate, heading: 'sw', words: '红色三轮车进了张永村口，往村南拐' } }, { ...zhang, kind: 'sectors_drawn' }] },
  { after: 8, says: 'story.handed', see: 'phone', does: [{ ...xu, ...takes, from: at.yard }, { ...zhang, kind: 'led', body: { person: wang.by } }] },
  { after: 7, says: 'story.found', see: 'desk', does: [{ ...xu, kind: 'clue', ago: 0, body: { seen: true, place: at.yard, words: '院门口停着红色三轮车' } }, { ...wang, kind: 'on_scene', body: { place: at.yard } }, { ...wang, kind: 'found_reported' }] },
  { after: 8, says: 'story.over', see: 'phone', does: [{ ...desk, kind: 'resolved', body: { code: 'found_safe', words: '找到，安全' } }] },
  { after: 7, says: 'story.end', see: 'kiosk' },
];

/** Story plays the main scenario in the demo through the public API. */
export class Story {
  /** The current step; -1 before the start. */
  step = $state(-1);
  playing = $state(false);
  trouble = $state('');
  #incident = '';
  #lastEvent = '';
  /** The link to the incident in the phone's address. */
  #link = $state('');
  #timer: ReturnType<typeof setTimeout> | undefined;
  #skipped = false;
  /** Counts the stops, so that a step which is under way ends with its run. */
  #run = 0;
  #tokens = new Map<string, string>();
  /** The sector that each searcher took last. */
  #sectors = new Map<string, string | undefined>();

  constructor(private readonly stations: () => StationInfo[]) {}

  /** Whether the stations of the scenario are running. */
  get possible(): boolean {
    return Object.values(cast).every((c) => this.stations().some((s) => s.id === c.station && s.alive));
  }

  address(screen: Screen): string {
    const { station, path } = cast[screen];
    return this.#base(station) + path + (screen === 'phone' ? this.#link : '');
  }

  async play(): Promise<void> {
    await this.stop();
    this.playing = true;
    this.trouble = '';
    void this.#go(0);
  }

  /** Stops the story and cancels its incident, so that no alarm stays open. */
  async stop(): Promise<void> {
    clearTimeout(this.#timer);
    this.#run++;
    this.#link = '';
    this.playing = false;
    this.step = -1;
    if (this.#incident) await this.#do({ ...desk, kind: 'cancelled', body: { reason: '演示结束' } }).catch(() => undefined);
    this.#incident = '';
  }

  /** Goes on to the next step without the time to read this one. */
  skip(): void {
    this.#skipped = true;
    if (this.#timer !== undefined) this.#goAfter(skipDelay);
  }

  async #go(k: number): Promise<void> {
    const run = this.#run;
    this.step = k;
    this.#timer = undefined;
    this.#skipped = false;
    try {
      for (const action of steps[k]?.does ?? []) if (run === this.#run) await this.#do(action);
    } catch (e) {
      if (run === this.#run) this.trouble = reasonOf(e);
    }
    if (run !== this.#run) return;
    if (steps[k]?.opens && this.#incident) this.#link = `#${numberOf(this.#incident)}`;
    const next = steps[k + 1];
    if (next) {
      this.#goAfter(this.#skipped ? skipDelay : next.after * 1000);
      return;
    }
    this.playing = false;
    this.#incident = '';
  }

  #goAfter(milliseconds: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#go(this.step + 1), milliseconds);
  }

  async #do(action: Action): Promise<void> {
    const client = await this.#as(action.by, action.at);
    if (action.kind === 'raised') {
      const { incident } = await client.post<{ incident: string }>('/v1/alerts', { id: newID(), ...action.body, into: this.#incident || undefined });
      this.#incident ||= incident;
      return;
    }
    const path = `/v1/incidents/${this.#incident}`;
    const body = { kind: action.kind, ...action.body, ...(await this.#complete(action, client, path)) };
    this.#lastEvent = (await client.post<{ event: string }>(`${path}/events`, body)).event;
  }

  /** Returns the fields of an event that depend on the time or on the station's answer. */
  async #complete({ by, kind, from, ago }: Action, client: Client, path: string): Promise<Record<string, unknown>> {
    if (ago !== undefined) return { [kind === 'clue' ? 'seen_at' : 'at']: new Date(Date.now() - ago * 60_000).toISOString() };
    if (kind === 'struck_out') return { clue: this.#lastEvent };
    if (kind === 'support_settled') return { call: this.#lastEvent };
    if (kind === 'sectors_drawn') {
      const { outlines, drop } = await client.get<Division>(`${path}/division`);
      return { outlines, drop };
    }
    if (from) this.#sectors.set(by, (await client.get<SectorOffer>(`${path}/offer?from=${String(from.lon)},${String(from.lat)}`)).sector?.id);
    return kind === 'sector_marked' ? { sector: this.#sectors.get(by) } : {};
  }

  async #as(person: string, station: string): Promise<Client> {
    const base = this.#base(station);
    const token = this.#tokens.get(person) ?? (await this.#signIn(person, base));
    this.#tokens.set(person, token);
    return new Client(
      () => base,
      () => token,
    );
  }

  async #signIn(person: string, base: string): Promise<string> {
    const nobody = new Client(
      () => base,
      () => '',
    );
    return (await nobody.post<SessionAnswer>('/v1/session', person === 'kiosk' ? { kiosk: true } : { person })).token;
  }

  #base(station: string): string {
    return this.stations().find((s) => s.id === station)?.url ?? '';
  }
}
