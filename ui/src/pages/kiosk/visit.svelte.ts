import type { Ringing } from '../../lib/duty/alarms.svelte';
import type { Place, RaiseBody, Shown, StationInfo } from '../../lib/api/api';
import { Problem } from '../../lib/api/client';
import { ledTo } from '../../lib/county/categories';
import { outgoing, ownConversation } from '../../lib/talk/conversation.svelte';
import type { Desk } from '../../lib/desk/desk.svelte';
import { forgetDrafts, saveDraft } from '../../lib/outbox/draft.svelte';
import { newID } from '../../lib/browser/ids';
import { incidentOf, type Item } from '../../lib/outbox/item';
import { dangerNote } from '../../lib/talk/redbutton';
import { answeredBy, type Step } from './steps';
import type { Front } from './doors';
import { ease } from './ease.svelte';
import { isSettled, secondOf, wakesVillage, type Second } from './press';
import { codeURL, phoneStations } from '../../lib/geo/placecode';
import { readJSON, tab, writeJSON } from '../../lib/browser/storage';
import { streetsAt, type Street } from '../../lib/geo/streets';
import { chosen } from '../../words/words.svelte';

/** An alert raised here, by the id that the page gave it. */
export interface Call {
  id: string;
  category: string;
  made: number;
  /** When its receipt was last touched, or last waited for an answer. */
  seen: number;
  /** When its receipt was last touched, or got its PIN. */
  touched?: number;
  /** The reporter may have left the kiosk. A later touch may be anybody's, and does not undo this. */
  left?: boolean;
  incident?: string;
  /** What was read aloud last. */
  said?: string;
  /** The receipt's questions that have been answered or skipped. */
  passed?: Step[];
  /** The question after the red button has been answered. */
  answered?: boolean;
  /** Its category is sealed, or once was. */
  sealed?: boolean;
  /** An answer on the receipt has led to its category, while stations show the first one. */
  led?: boolean;
  /** Somebody has been on the scene. */
  attended?: boolean;
  /** The four digits that unlock it. Empty once the reporter has left a kiosk. */
  pin?: string;
}

/** An answer to the question after the red button. */
export type Answer = Second | 'danger' | 'other';

interface Kept {
  front: Front;
  calls: Call[];
  touchedAt: number;
  large?: boolean;
}

/** After so many ms without a touch the screen is cleared of input: the person has left. */
export const abandonedAfter = 2 * 60_000;
/** After so many ms without a touch the receipt of an alarm closes; not while it waits for an answer. */
const receiptStays = 5 * 60_000;
/** For so many ms after a touch somebody may be reading or typing: an alarm does not take the screen. */
const readingTime = 30_000;
/** Holding the panic button twice within so many ms raises one alert. */
const panicAgain = 10_000;
/** For so many ms after one station took a report, another may not have it yet. It is asked again every askAgain ms. */
const [arrivesWithin, askAgain] = [2 * 60_000, 5_000];

/** The drafts of a receipt that nobody else may read. */
const privateDrafts = ['talk.words', 'talk.address', 'talk.verdict', 'kiosk.caller', 'kiosk.note'];

const isUnanswered = (i: Shown): boolean => i.alarm.open && !i.coming;

function markLeft(c: Call): void {
  c.left = true;
  c.pin = '';
}

/** Visit is the current use of the kiosk: what is shown, and what was raised. */
export class Visit {
  front = $state<Front>({ at: 'home' });
  calls = $state<Call[]>([]);
  /** The place of the next report, where it is kept apart from the forms. */
  readonly where?: { said: string };
  /** Increases when somebody has left; forms are then mounted anew. */
  turn = $state(0);
  /** The stations whose addresses this kiosk's code may name. */
  #phoneStations = $state.raw<StationInfo[]>([]);
  #touchedAt = Date.now();
  #abandoned = false;
  /** When the screen last showed the receipt of an open alarm. */
  #followedAt = 0;
  #nextLoad?: ReturnType<typeof setTimeout>;
  /** The calls whose incident this page has been shown. */
  readonly #shown = new WeakSet<Call>();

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

  /** The streets of the village that a report is from. */
  get streets(): Street[] {
    return streetsAt(this.desk.county.grids, this.desk.county.stationOf(this.station)?.place ?? {});
  }

  touch(): void {
    this.#touchedAt = Date.now();
    this.#abandoned = false;
    const { front } = this;
    const call = front.at === 'call' ? this.calls.find((c) => c.id === front.id) : undefined;
    if (call) for (const c of this.#alertsOf(call)) c.seen = c.touched = this.#touchedAt;
    this.save();
  }

  go(front: Front): void {
    this.front = front;
  }

  home = (): void => this.go({ at: 'home' });

  /** Goes to the first page, and closes the receipt if one is open. */
  leave = (): void => {
    const { front } = this;
    const call = front.at === 'call' ? this.calls.find((c) => c.id === front.id) : undefined;
    const incident = front.at === 'found' ? front.incident : call?.incident;
    // The next person at a kiosk may have seen the number.
    if (incident && this.desk.page === 'kiosk') for (const form of privateDrafts) saveDraft(`${form}.${incident}`, undefined);
    if (call) this.dismiss(call.id);
    else this.home();
  };

  panic(): void {
    const last = this.calls.find((c) => c.category === 'panic' && Date.now() - c.made < panicAgain);
    if (last) this.go({ at: 'call', id: last.id });
    else void this.raise({ category: 'panic' });
  }

  /** Whether the question after the red button is open. */
  asks(call: Call): boolean {
    return call.category === 'panic' && !call.answered && !this.secondOf(call) && this.itemOf(call)?.state !== 'refused' && !isSettled(this.shownOf(call));
  }

  /** Takes the answer to that question. The police alarm stands, whatever it is. */
  answer(call: Call, answer: Answer): void {
    if (!this.asks(call)) return;
    call.answered = true;
    const of = call.incident ?? this.itemOf(call)?.incident ?? incidentOf(call.id);
    if (answer === 'danger') void this.desk.do(of, { kind: 'note', words: dangerNote });
    else if (answer !== 'other') void this.#put(secondOf(call.id), { category: answer, of });
  }

  /** The alert that the answer to a press has raised. It shares the receipt of the press. */
  secondOf(call: Call): Call | undefined {
    return this.calls.find((c) => c.id === secondOf(call.id));
  }

  /** The calls that have a receipt of their own; those that wait for an answer come first. */
  get receipts(): Call[] {
    const own = this.calls.filter((c) => !this.#pressOf(c));
    return [...own.filter((c) => this.waits(c)), ...own.filter((c) => !this.waits(c))];
  }

  /** Whether an alarm of this receipt is open and nobody has answered it. A sealed one never counts: it must not stay. */
  waits(call: Call): boolean {
    return this.#alertsOf(call).some((c) => {
      if (c.sealed || c.attended || this.itemOf(c)?.state === 'refused' || this.desk.county.category(c.category)?.alarm === false) return false;
      const i = this.shownOf(c);
      return !i || isUnanswered(this.desk.county.incidents.get(i.mine?.merged_into ?? '') ?? i);
    });
  }

  /** The station whose alerts these are. */
  get station(): string {
    return this.desk.session.station;
  }

  /** Raises an alert in this village. The receipt opens at once, before any response. */
  raise(more: Partial<RaiseBody> & { category: string }): Promise<Item> {
    const id = newID();
    const raised = this.#put(id, more);
    this.go(more.silent ? { at: 'silent' } : { at: 'call', id });
    return raised;
  }

  #put(id: string, more: Partial<RaiseBody> & { category: string }): Promise<Item> {
    const { desk } = this;
    // Without coordinates the station uses its own village.
    const place: Place = more.place ?? { words: desk.county.stationOf(this.station)?.name ?? this.station };
    if (desk.page === 'kiosk') desk.session.visit.use();
    const raised = desk.outbox.put(id, '/v1/alerts', { source: 'kiosk', ...more, place });
    if (!more.silent) this.calls = [...this.calls, { id, category: this.#categoryOf(more), made: Date.now(), seen: Date.now(), passed: answeredBy(more) }];
    return raised;
  }

  /** The category that a station gives a report. */
  #categoryOf({ category, answers }: Pick<RaiseBody, 'category' | 'answers'>): string {
    return ledTo(this.desk.county.category(category), answers) ?? category;
  }

  /** Takes an answer on a receipt. A station does not show its reporter that it has sealed the report upon it. */
  answered(call: Call, answers: Record<string, string> | undefined): void {
    const led = ledTo(this.desk.county.category(call.category), answers);
    if (led && this.isSealed(led)) Object.assign(call, { category: led, led: true, sealed: true });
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

  shownOf(call: Call): Shown | undefined {
    return this.desk.county.incidents.get(call.incident ?? '');
  }

  /** Updates the calls from the outbox, and from their incidents, whose category the desk may correct. */
  sync(): void {
    for (const item of this.desk.outbox.items) {
      const call = this.calls.find((c) => c.id === item.id);
      if (call && item.incident && call.incident !== item.incident) call.incident = item.incident;
      if (call && item.pin && call.pin === undefined) [call.pin, call.touched] = [item.pin, Date.now()];
      if (item.pin) delete item.pin;
      // Alerts that an earlier page could not send are listed again.
      if (call || item.state !== 'saved' || 'kind' in item.body || item.body.silent) continue;
      const category = this.#categoryOf(item.body);
      if (!this.isSealed(category)) this.calls.push({ id: item.id, category, made: item.made, seen: Date.now() });
    }
    for (const call of this.calls) {
      if (!call.led) call.category = this.shownOf(call)?.category ?? call.category;
      if (this.isSealed(call.category)) call.sealed = true;
      if (this.shownOf(call)?.on_scene) call.attended = true;
      if (this.shownOf(call)) this.#shown.add(call);
    }
    const withdrawn = (c: Call): boolean => this.#shown.has(c) && !this.shownOf(c);
    // Refused before a reload, or never stored: its receipt would say that it was received, and wait for ever.
    const lost = (c: Call): boolean => this.desk.outbox.restored && !c.incident && !this.itemOf(c);
    const left = this.calls.filter((c) => !withdrawn(c) && !lost(c));
    if (left.length < this.calls.length) this.calls = left;
  }

  /** Lists unanswered presses of this station's red button that the page does not know, as after a restart of the browser. */
  adopt(): void {
    // The frame of an incident may arrive before the response that names it.
    if (this.calls.some((c) => c.category === 'panic' && !c.incident && this.itemOf(c)?.state !== 'refused')) return;
    for (const i of this.desk.county.incidents.values()) {
      if (i.category !== 'panic' || !i.mine?.raised || !isUnanswered(i) || this.isSealed(i.category) || this.calls.some((c) => c.incident === i.id)) continue;
      // The question may have been answered on the other page.
      this.calls.push({ id: i.id, incident: i.id, category: i.category, made: 0, seen: Date.now(), answered: true });
    }
  }

  /** Loads what frames do not carry: reports that were closed while the page was. Archived ones leave the list. */
  async load(): Promise<void> {
    const { client, county } = this.desk;
    for (const c of this.calls) {
      if (!c.incident || county.incidents.has(c.incident)) continue;
      try {
        await county.loadIncident(client, c.incident);
      } catch (e) {
        if (!(e instanceof Problem) || (e.status !== 404 && e.status !== 410)) continue;
        if (e.status === 404 && Date.now() - (this.itemOf(c)?.sentAt ?? c.made) < arrivesWithin) {
          clearTimeout(this.#nextLoad);
          this.#nextLoad = setTimeout(() => void this.load(), askAgain);
        } else this.calls = this.calls.filter((x) => x !== c);
      }
    }
  }

  /** Called every second: clears the screen after somebody has left. */
  tick(now: number): void {
    if (now - this.#touchedAt > abandonedAfter && !this.#abandoned) this.#reset();
    if (this.#followsAlarm()) this.#followedAt = now;
    for (const c of this.calls) if (this.waits(c)) c.seen = now;
    for (const c of this.calls) if (now - (c.touched ?? c.made) > abandonedAfter) markLeft(c);
    const stay = this.calls.filter((c) => this.#stays(c.sealed ? c : (this.#pressOf(c) ?? c), now));
    if (stay.length < this.calls.length) this.calls = stay;
    const { front } = this;
    if (front.at === 'call' && !this.calls.some((c) => c.id === front.id)) this.home();
    // The next person starts in normal mode and in Chinese; somebody waiting beside their receipt keeps both. The demo,
    // which is read more than touched, keeps its language.
    if (now - this.#touchedAt > abandonedAfter && this.front.at !== 'call') {
      ease.large = false;
      if (chosen.language === 'en' && this.desk.session.authenticated) chosen.toggle();
    }
  }

  /** Whether an alarm may take the screen, because nobody is using it. The receipt of an alarm is in use, touched or not, until its end could be read. */
  isIdle(now: number): boolean {
    const { at } = this.front;
    if (this.#followsAlarm()) return false;
    return ['home', 'test', 'bulletin', 'warning'].includes(at) || now - Math.max(this.#touchedAt, this.#followedAt) > readingTime;
  }

  #followsAlarm(): boolean {
    const { front } = this;
    const call = front.at === 'call' ? this.calls.find((c) => c.id === front.id) : undefined;
    return call !== undefined && (this.waits(call) || this.#alertsOf(call).some((c) => this.shownOf(c)?.alarm.open));
  }

  /** Whether the page may reload: nobody is here, no alarm is listed, and no call for help waits or is being sent. */
  isDeserted(now: number): boolean {
    return this.front.at === 'home' && now - this.#touchedAt > abandonedAfter && !this.calls.length && !this.desk.alarms.ringing.length;
  }

  /** Whether the alarm was raised here, or is just being raised: then its receipt is shown instead of a clue card. */
  isOwn(r: Ringing): boolean {
    const { items } = this.desk.outbox;
    if (this.calls.some((c) => c.incident === r.frame.incident) || items.some((i) => i.path === '/v1/alerts' && i.incident === r.frame.incident)) return true;
    return items.some((i) => i.state === 'saved' && !('kind' in i.body) && !i.body.silent && this.#categoryOf(i.body) === r.frame.category && r.at >= (i.sentAt ?? Infinity));
  }

  /**
   * Closes a receipt. What is not sent yet stays listed, and so does a call for help that waits. Of what only the police hear, that
   * holds for the red button alone: whoever was reported may pass by.
   */
  dismiss(id: string): void {
    const call = this.calls.find((c) => c.id === id);
    const alerts = call ? this.#alertsOf(call) : [];
    const open = (c: Call): boolean => c.category === 'panic' || wakesVillage(this.desk.county.category(c.category));
    const stays = !call?.sealed && alerts.some((c) => this.#isUnsent(c) || (open(c) && this.waits(c)));
    for (const c of alerts) markLeft(c); // anybody can open a receipt that stays listed
    if (!stays) this.calls = this.calls.filter((c) => !alerts.includes(c));
    this.home();
  }

  /** An alarm's receipt stays longer: its reporter may wait beside it, without a touch, to read how it ends. */
  #stays(call: Call, now: number): boolean {
    if (call.sealed) return now - call.seen < abandonedAfter;
    if (!call.left || this.#isUnsent(call)) return true;
    const alarm = this.desk.county.category(call.category)?.alarm !== false;
    return alarm && now - call.seen < (this.#hasMessages(call) ? abandonedAfter : receiptStays);
  }

  #alertsOf(call: Call): Call[] {
    return this.calls.filter((c) => c.id === call.id || c.id === secondOf(call.id));
  }

  #pressOf(second: Call): Call | undefined {
    return this.calls.find((c) => secondOf(c.id) === second.id);
  }

  /** A category that the county's rules lack counts as sealed, as it does at a station. */
  isSealed(category: string): boolean {
    const { county } = this.desk;
    const known = county.category(category);
    return known ? Boolean(known.sealed) : county.categories.length > 0;
  }

  #hasMessages(call: Call): boolean {
    const c = ownConversation(this.shownOf(call));
    return c !== undefined && (Boolean(c.messages?.length) || outgoing(this.desk.outbox.items, c).length > 0);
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
