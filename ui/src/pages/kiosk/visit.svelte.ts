import type { Ringing } from '../../lib/alarms.svelte';
import type { Place, RaiseBody, StationInfo } from '../../lib/api';
import type { Desk } from '../../lib/desk.svelte';
import { forgetDrafts } from '../../lib/draft.svelte';
import { newID } from '../../lib/ids';
import type { Item } from '../../lib/outbox.svelte';
import type { Door } from './doors';
import { ease } from './ease.svelte';
import { codeURL, phoneStations } from '../../lib/placecode';
import { readJSON, tab, writeJSON } from '../../lib/storage';

/** What the area beside the panic button shows. */
export type Front =
  | { at: 'home' | 'lookup' | 'phone' | 'held' | 'notice' | 'silent' | 'code' }
  | { at: 'choices'; door: Door }
  | { at: 'report' | 'booking'; category: string }
  | { at: 'alarm' | 'found'; incident: string }
  | { at: 'call'; id: string };

/** An alert raised here, by the id that the page gave it. */
export interface Call {
  id: string;
  category: string;
  made: number;
  /** When its receipt was last touched. */
  seen: number;
  incident?: string;
  /** The headline read aloud last. */
  said?: string;
}

interface Kept {
  front: Front;
  calls: Call[];
  touchedAt: number;
  large?: boolean;
}

/** After so many ms without a touch the screen is cleared of input: the person has left. */
export const abandonedAfter = 2 * 60_000;
/** After so many ms without a touch a receipt closes, for the next person. */
const receiptStays = 5 * 60_000;
/** For so many ms after a touch somebody may be reading or typing: an alarm does not take the screen. */
const readingTime = 30_000;
/** Holding the panic button twice within so many ms raises one alert. */
const panicAgain = 10_000;

/** Visit is the current use of the kiosk: what is shown, and what was raised. */
export class Visit {
  front = $state<Front>({ at: 'home' });
  calls = $state<Call[]>([]);
  /** Increases when somebody has left; forms are then mounted anew. */
  turn = $state(0);
  /** The stations whose addresses this kiosk's code may name. */
  #phoneStations = $state.raw<StationInfo[]>([]);
  #touchedAt = Date.now();
  #abandoned = false;

  /** name: under which the tab stores what is shown. */
  constructor(
    protected readonly desk: Desk,
    private readonly name = 'hive.visit',
  ) {
    const kept = readJSON<Kept | null>(tab, name, null);
    if (!kept) return;
    this.calls = kept.calls;
    this.#touchedAt = kept.touchedAt;
    this.front = kept.front;
    ease.large = kept.large ?? false;
    this.tick(Date.now());
  }

  /** Stores the state for a reload, except that of a silent alarm: nobody may find a trace of it. */
  save(): void {
    const front: Front = this.front.at === 'silent' ? { at: 'home' } : this.front;
    writeJSON(tab, this.name, { front, calls: this.calls, touchedAt: this.#touchedAt, large: ease.large } satisfies Kept);
  }

  touch(): void {
    this.#touchedAt = Date.now();
    this.#abandoned = false;
    const { front } = this;
    const call = front.at === 'call' ? this.calls.find((c) => c.id === front.id) : undefined;
    if (call) call.seen = this.#touchedAt;
    this.save();
  }

  go(front: Front): void {
    this.front = front;
  }

  home = (): void => this.go({ at: 'home' });

  panic(): void {
    const last = this.calls.find((c) => c.category === 'panic' && Date.now() - c.made < panicAgain);
    if (last) this.go({ at: 'call', id: last.id });
    else void this.raise({ category: 'panic' });
  }

  /** The station whose alerts these are. */
  get station(): string {
    return this.desk.session.station;
  }

  /** Raises an alert in this village. The receipt opens at once, before any response. */
  raise(more: Partial<RaiseBody> & { category: string }): Promise<Item> {
    const { desk } = this;
    // Without coordinates the station uses its own village.
    const place: Place = more.place ?? { words: desk.county.stationOf(this.station)?.name ?? this.station };
    const id = newID();
    const raised = desk.outbox.put(id, '/v1/alerts', { source: 'kiosk', ...more, place });
    if (!more.silent) this.calls = [...this.calls, { id, category: more.category, made: Date.now(), seen: Date.now() }];
    this.go(more.silent ? { at: 'silent' } : { at: 'call', id });
    return raised;
  }

  /** The address at which people report on their own phones, at a station that is up if there is one; empty if phones can open none. */
  get code(): string {
    const home = this.desk.county.stationOf(this.station);
    const via = this.#phoneStations.find((s) => s.alive) ?? this.#phoneStations[0];
    return home && via ? codeURL(via, home) : '';
  }

  /** Asks which stations the code may name. Without an answer it stays as it is. */
  async loadCode(): Promise<void> {
    this.#phoneStations = await phoneStations(this.desk.client, this.station).catch(() => this.#phoneStations);
  }

  itemOf(call: Call): Item | undefined {
    return this.desk.outbox.items.find((i) => i.id === call.id);
  }

  /** Updates the calls from the outbox. */
  sync(): void {
    for (const item of this.desk.outbox.items) {
      const call = this.calls.find((c) => c.id === item.id);
      if (call && item.incident && call.incident !== item.incident) call.incident = item.incident;
      // Alerts that an earlier page could not send are listed again.
      if (!call && item.path === '/v1/alerts' && item.state === 'saved' && 'category' in item.body && !item.body.silent)
        this.calls.push({ id: item.id, category: item.body.category, made: item.made, seen: Date.now() });
    }
  }

  /** Called every second: clears the screen after somebody has left. */
  tick(now: number): void {
    if (now - this.#touchedAt > abandonedAfter && !this.#abandoned) this.#reset();
    const stay = this.calls.filter((c) => now - c.seen < receiptStays || this.#isUnsent(c));
    if (stay.length < this.calls.length) this.calls = stay;
    const { front } = this;
    if (front.at === 'call' && !this.calls.some((c) => c.id === front.id)) this.home();
    // The next person starts in normal mode; somebody waiting beside their receipt keeps large mode.
    if (ease.large && now - this.#touchedAt > abandonedAfter && this.front.at !== 'call') ease.large = false;
  }

  /** Whether an alarm may take the screen, because nobody is using it. */
  isIdle(now: number): boolean {
    return this.front.at === 'home' || now - this.#touchedAt > readingTime;
  }

  /** Whether the alarm was raised here, or is just being raised: then its receipt is shown instead of a clue card. */
  isOwn(r: Ringing): boolean {
    const { items } = this.desk.outbox;
    if (this.calls.some((c) => c.incident === r.frame.incident) || items.some((i) => i.path === '/v1/alerts' && i.incident === r.frame.incident)) return true;
    return items.some((i) => i.state === 'saved' && 'category' in i.body && i.body.category === r.frame.category && r.at >= (i.sentAt ?? Infinity));
  }

  /** Closes a receipt. An alert that is not sent yet stays listed. */
  dismiss(id: string): void {
    this.calls = this.calls.filter((c) => c.id !== id || this.#isUnsent(c));
    this.home();
  }

  #isUnsent(c: Call): boolean {
    const state = this.itemOf(c)?.state;
    return state === 'writing' || state === 'saved';
  }

  #reset(): void {
    this.#abandoned = true;
    forgetDrafts();
    this.turn++;
    if (this.front.at !== 'call' && this.front.at !== 'alarm') this.home();
  }
}
