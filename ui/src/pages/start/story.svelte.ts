import type { SessionAnswer, StationInfo } from '../../lib/api';
import { Client } from '../../lib/client';
import { newID } from '../../lib/ids';
import type { Key } from '../../words/words.svelte';

/** One of the three screens. */
export type Screen = 'kiosk' | 'phone' | 'desk';

interface Step {
  /** Seconds after the previous step. */
  after: number;
  says: Key;
  /** The screen to watch. */
  see: Screen;
  /** The actions of the step, with person and station; without any, only the text is shown. */
  does?: { by: string; at: string; kind: string; body?: Record<string, unknown> }[];
}

const at = {
  south: { lon: 116.5007, lat: 39.31441, words: '辛屯南桥' },
  gate: { lon: 116.49071, lat: 39.31568, words: '张永村口' },
  yard: { lon: 116.4862, lat: 39.3121, words: '张永村南废弃院落' },
};

/** The station and address of each screen. */
export const cast = {
  kiosk: { station: 'xinzhuang', path: '/kiosk' },
  phone: { station: 'zhangyong', path: '/patrol?person=vol-xu' },
  desk: { station: 'hancun-post', path: '/dispatch?person=disp-li' },
} as const;

const desk = { by: 'disp-li', at: 'hancun-post' };

/** The main scenario: two hours, played in a minute and a half. People, numbers and times are invented. */
export const steps: Step[] = [
  { after: 0, says: 'story.seen', see: 'kiosk' },
  { after: 6, says: 'story.raised', see: 'kiosk', does: [{ by: 'kiosk', at: 'xinzhuang', kind: 'raised', body: { category: 'abduction', place: { grid: 'xinzhuang', words: '村西头' }, called_110: true } }, { by: 'kiosk', at: 'xinzhuang', kind: 'described', body: { answers: { person: '二十岁上下的女子，红棉袄，神情恍惚', vehicle: '红色三轮车，往南' } } }] },
  { after: 8, says: 'story.heard', see: 'phone' },
  { after: 6, says: 'story.accepted', see: 'phone', does: [{ by: 'vol-xu', at: 'zhangyong', kind: 'accepted', body: { place: at.gate } }, { by: 'vol-xu', at: 'zhangyong', kind: 'en_route', body: { place: at.gate } }, { by: 'grid-zhou', at: 'xinzhuang', kind: 'accepted' }] },
  { after: 7, says: 'story.registered', see: 'desk', does: [{ ...desk, kind: 'registered' }, { ...desk, kind: 'graded', body: { grade: 1, reason: '疑似正在发生的侵害' } }] },
  { after: 8, says: 'story.bridge', see: 'desk', does: [{ by: 'inf-he', at: 'xinzhuang', kind: 'clue', body: { seen: true, place: at.south, heading: 's', words: '红色三轮车过南桥，往南，车上一男一女' } }] },
  { after: 8, says: 'story.wider', see: 'desk', does: [{ ...desk, kind: 'wave', body: { ring: 3000, reason: '车辆已离村' } }, { ...desk, kind: 'assigned', body: { person: 'officer-wang', words: '往张永村方向' } }] },
  { after: 7, says: 'story.police', see: 'desk', does: [{ by: 'officer-wang', at: 'hancun-post', kind: 'accepted' }, { by: 'officer-wang', at: 'hancun-post', kind: 'en_route' }] },
  { after: 8, says: 'story.gate', see: 'phone', does: [{ by: 'vol-xu', at: 'zhangyong', kind: 'clue', body: { seen: true, place: at.gate, heading: 'sw', words: '红色三轮车进了村口，往村南拐' } }] },
  { after: 8, says: 'story.found', see: 'desk', does: [{ by: 'officer-wang', at: 'zhangyong', kind: 'on_scene', body: { place: at.yard } }] },
  { after: 8, says: 'story.over', see: 'phone', does: [{ ...desk, kind: 'stood_down', body: { reason: '人已找到，安全' } }] },
  { after: 7, says: 'story.end', see: 'kiosk', does: [{ ...desk, kind: 'resolved', body: { code: 'found_safe', words: '找到，安全' } }] },
];

/** Story plays the main scenario in the demo through the public API. */
export class Story {
  /** The current step; -1 before the start. */
  step = $state(-1);
  playing = $state(false);
  trouble = $state('');
  #incident = '';
  #timer: ReturnType<typeof setTimeout> | undefined;
  #tokens = new Map<string, string>();

  constructor(private readonly stations: () => StationInfo[]) {}

  /** Whether the stations of the scenario are running. */
  get possible(): boolean {
    return Object.values(cast).every((c) => this.stations().some((s) => s.id === c.station && s.alive));
  }

  address(screen: Screen): string {
    const { station, path } = cast[screen];
    return this.#base(station) + path;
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
    this.playing = false;
    this.step = -1;
    if (this.#incident) await this.#do({ ...desk, kind: 'cancelled', body: { reason: '演示结束' } }).catch(() => undefined);
    this.#incident = '';
  }

  async #go(k: number): Promise<void> {
    this.step = k;
    try {
      for (const action of steps[k]?.does ?? []) await this.#do(action);
    } catch (e) {
      this.trouble = e instanceof Error ? e.message : String(e);
    }
    const next = steps[k + 1];
    if (!this.playing) return;
    if (next) {
      this.#timer = setTimeout(() => void this.#go(k + 1), next.after * 1000);
      return;
    }
    this.playing = false;
    this.#incident = '';
  }

  async #do(action: NonNullable<Step['does']>[number]): Promise<void> {
    const client = await this.#as(action.by, action.at);
    if (action.kind === 'raised') {
      this.#incident = (await client.post<{ incident: string }>('/v1/alerts', { id: newID(), ...action.body })).incident;
      return;
    }
    const seen = action.kind === 'clue' ? { seen_at: new Date().toISOString() } : {};
    await client.post(`/v1/incidents/${this.#incident}/events`, { kind: action.kind, ...seen, ...action.body });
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
