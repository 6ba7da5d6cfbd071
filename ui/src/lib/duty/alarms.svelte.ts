import { SvelteMap } from 'svelte/reactivity';
import type { AlarmFrame, Heard, Point, ServerFrame, Shown } from '../api/api';
import { distance, pointOf } from '../geo/geo';
import { isClosed } from '../incident/closed';
import { realFirst } from '../incident/drills';
import { isCommitted, isHeldOrder, isOver, isRoutine, participationOf, type Participation } from '../incident/participation';
import { device, readJSON, writeJSON } from '../browser/storage';

/** One alarm on this device, from its tone until it is answered or ends. */
export interface Ringing {
  frame: AlarmFrame;
  at: number;
  opened: boolean;
  /** Put aside to look at the map: it no longer fills the screen or sounds. */
  aside: boolean;
  /** The tone key of the alarm that this one continues after a merge, so that it does not sound again. */
  tone?: string;
  /** Set if the person is sent by name: Participation.order. If no wave has called them, the frame's wave is 0. */
  order?: string;
}

/** What is shown once an alarm, or this person's part in it, has ended. */
export interface Ended {
  incident: string;
  kind: string;
  provisional: boolean;
  what: string;
  /** Known if the alarm was still listed here. */
  category?: string;
  /** The incident that it was merged into. */
  into?: string;
  /** The person was sent by name and had not answered. */
  sent?: boolean;
}

interface Memory {
  heard: Record<string, number>;
  support: Record<string, string>;
  /** Waves and calls for support of incidents whose end this device has been told. */
  over?: Record<string, number>;
  /** By incident, the kind of end shown last: stations repeat it after a reconnect. Stored under this name. */
  told?: Record<string, string>;
  /** By incident, the order that was answered here, until a station has the answer. */
  answered?: Record<string, string>;
  /** By incident, where the alarm was when the person declined it. */
  declined?: Record<string, Point>;
  ringing: Ringing[];
}

/** How many heard waves a device remembers, the newest ones: more than a county has open in a disaster, and about 250 KB. */
const maxRemembered = 5_000;
/**
 * Stations reject a hello that lists more. They send again what is not listed, and this device ignores what it has heard.
 */
const maxHeard = 1_000;
/** The memory is written at most once in so many ms: in a disaster a thousand alarms arrive at once. */
const writeInterval = 250;
/** A call by name within so many ms of the ring is the same summons: stations call for the run card at once. */
const namedAtOnce = 10_000;

type Frame = Pick<AlarmFrame, 'incident' | 'support' | 'wave'>;
const alarmKey = (f: Pick<Frame, 'incident' | 'support'>): string => (f.support ? `support/${f.support}` : f.incident);

/** Identifies a tone: one for each wave of an incident, and for each order. */
export const toneKey = (r: Ringing): string => r.tone ?? `${r.frame.support ?? r.frame.incident}/${r.order ?? r.frame.wave}`;

/**
 * Alarms remembers over reloads and reconnects which waves this device has sounded for, so that each sounds once, and
 * holds the alarms that are not answered yet.
 */
export class Alarms {
  /** The most severe first. Raw state, replaced as a whole: thousands may ring at once. */
  ringing = $state.raw<Ringing[]>([]);
  ended = $state<Ended[]>([]);
  /** By merged incident, the one that goes on. Those who have not answered learn it only from the end of the alarm. */
  readonly merged = new SvelteMap<string, string>();
  #memory: Memory;
  /** Incidents that this person is responding to. */
  readonly #committed = new Set<string>();
  #writtenAt = 0;
  #writeTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly key: string,
    private readonly person: () => string | undefined,
    private readonly onNew: (r: Ringing) => void,
    private readonly onEnd: (incident: string, wave: number) => void,
    /** Whether an assignment of the person rings like an alarm. */
    private readonly ringsOrders = false,
    /** Where the person is, or else lives. */
    private readonly here: () => Point | undefined = () => undefined,
  ) {
    this.#memory = readJSON<Memory>(device, key, { heard: {}, support: {}, ringing: [] });
    this.ringing = [...this.#memory.ringing].sort(bySeverity);
    window.addEventListener('pagehide', () => this.#writeTimer && this.#write());
  }

  /**
   * What hello reports as heard: first the alarms that are unanswered here, because their end must reach this device,
   * then the newest.
   */
  heard(): Heard[] {
    const waves = Object.entries(this.#memory.heard).map(([incident, wave]) => ({ incident, wave }));
    const support = Object.entries(this.#memory.support).map(([support, incident]) => ({ incident, wave: 0, support }));
    const orders = this.ringing.filter((r) => r.order && !(r.frame.incident in this.#memory.heard)).map((r) => ({ incident: r.frame.incident, wave: 0 }));
    const all: Heard[] = [...waves, ...support, ...orders].reverse();
    if (all.length <= maxHeard) return all;
    const waiting = new Set(this.ringing.map((r) => alarmKey(r.frame)));
    const first = all.filter((h) => waiting.has(alarmKey(h)));
    return [...first, ...all.filter((h) => !waiting.has(alarmKey(h)))].slice(0, maxHeard);
  }

  apply(frame: ServerFrame): void {
    if (frame.type === 'alarm') this.#sound(frame);
    if (frame.type === 'stood_down') {
      const { incident, kind = 'gone', found, police, provisional, into, wave } = frame;
      if (kind === 'released') this.#release(incident, provisional);
      else this.#end(incident, police ? 'police' : found ? 'found' : kind, provisional, into, wave);
    }
    if (frame.type === 'withdrawn' && this.ringing.some((r) => r.frame.incident === frame.incident)) this.#end(frame.incident, 'gone', false);
    if (frame.type === 'incident') this.#applyIncident(frame.incident);
  }

  open(r: Ringing): void {
    r.opened = true;
    this.#changed();
  }

  putAside(r: Ringing): void {
    r.aside = true;
    this.#changed();
  }

  #changed(): void {
    this.ringing = [...this.ringing];
    this.#scheduleWrite();
  }

  /** The person has answered: the incident stops ringing on this device. */
  answered(incident: string, support?: string): void {
    const order = support ? undefined : this.ringingFor(incident)?.order;
    if (order) this.#memory.answered = newest({ ...this.#memory.answered, [incident]: order });
    this.#stop(incident, support);
  }

  /** The incident's unanswered alarm or order. */
  ringingFor(incident: string): Ringing | undefined {
    return this.ringing.find((r) => r.frame.incident === incident && !r.frame.support);
  }

  #stop(incident: string, support?: string): void {
    const still = this.ringing.filter((r) =>
      support ? r.frame.support !== support : r.frame.incident !== incident || r.frame.support,
    );
    if (still.length === this.ringing.length) return;
    this.ringing = still;
    this.#scheduleWrite();
  }

  dismissEnded(e: Ended): void {
    this.ended = this.ended.filter((x) => x !== e);
  }

  /** The person turns to something new: "go home" for an earlier incident would be taken for this one. */
  dismissAllEnded(): void {
    if (this.ended.length) this.ended = [];
  }

  #sound(frame: AlarmFrame): void {
    if (this.#isHeard(frame)) return;
    if (frame.support) this.#memory.support[frame.support] = frame.incident;
    else this.#memory.heard[frame.incident] = frame.wave;
    const known = frame.support ? undefined : this.ringingFor(frame.incident);
    if (known && frame.named && Date.now() - known.at < namedAtOnce) this.#rename(known, frame);
    else this.#ring(frame, known?.order);
  }

  /** The alarm now calls the person by name, but does not begin anew under the finger. */
  #rename(known: Ringing, frame: AlarmFrame): void {
    const named = { ...known, frame, tone: toneKey(known) };
    this.ringing = this.ringing.map((r) => (r === known ? named : r));
    this.#scheduleWrite();
    this.onNew(named);
  }

  #ring(frame: AlarmFrame, order?: string): void {
    this.#allowNextEnd(frame.incident);
    this.dismissAllEnded();
    const ring: Ringing = { frame, at: Date.now(), opened: false, aside: false, ...(order ? { order } : {}) };
    this.ringing = insertBySeverity(this.ringing.filter((r) => alarmKey(r.frame) !== alarmKey(frame)), ring);
    this.#scheduleWrite();
    this.onNew(ring);
  }

  /** Stations skip what hello listed; this check covers frames that arrive twice. */
  #isHeard(frame: AlarmFrame): boolean {
    const over = this.#memory.over?.[alarmKey(frame)];
    if (frame.support) return frame.support in this.#memory.support || over !== undefined;
    const wave = this.#memory.heard[frame.incident] || (over ?? 0);
    return frame.continues ? wave >= frame.wave : wave > 0;
  }

  /** Enough people are coming and this person is released. The alarm continues for others. */
  #release(incident: string, provisional: boolean): void {
    const what = this.ringing.find((r) => r.frame.incident === incident)?.frame.card.what ?? '';
    this.#stop(incident);
    this.#showEnd({ incident, kind: 'released', provisional, what });
  }

  /** The end is sent to every participant, also to devices on which the alarm never sounded. */
  #end(incident: string, kind: string, provisional: boolean, into?: string, wave?: number): void {
    const known = this.ringingFor(incident);
    const heard = this.#memory.heard[incident];
    if (known?.frame.wave || heard) this.onEnd(incident, heard ?? 0);
    this.ringing = this.ringing.filter((r) => r.frame.incident !== incident);
    const continued = into !== undefined && this.#continueAs(incident, known, into, wave ?? 1);
    const listed = known ? { category: known.frame.category, sent: Boolean(known.order) } : {};
    if (!continued) this.#showEnd({ incident, kind, provisional, what: known?.frame.card.what ?? '', ...listed, ...(into ? { into } : {}) });
    this.#forgetIncident(incident);
    this.#scheduleWrite();
  }

  /** The incident was merged: the other one counts as heard. An unanswered alarm continues under the other incident. */
  #continueAs(gone: string, known: Ringing | undefined, into: string, wave: number): boolean {
    this.merged.set(gone, into);
    this.#memory.heard[into] = Math.max(wave, this.#memory.heard[into] ?? 0);
    // The answer moves with the merge, so the other alarm needs none.
    if (this.#committed.has(gone)) this.ringing = this.ringing.filter((r) => r.frame.incident !== into || r.frame.support);
    if (!known) return false;
    if (!this.ringing.some((r) => r.frame.incident === into)) {
      this.ringing = insertBySeverity(this.ringing, { ...known, frame: { ...known.frame, incident: into, wave }, tone: toneKey(known) });
    }
    return true;
  }

  #showEnd(e: Ended): void {
    if (this.#memory.told?.[e.incident] === e.kind) return;
    this.#memory.told = newest({ ...this.#memory.told, [e.incident]: e.kind });
    this.#scheduleWrite();
    this.ended = [...this.ended.filter((x) => x.incident !== e.incident), e];
  }

  /** The person is called to the incident again: its next end must be shown again. */
  #allowNextEnd(incident: string): void {
    if (this.#memory.told?.[incident]) this.#memory.told = without(this.#memory.told, (id) => id === incident);
  }

  /** The alarm goes on. It does not ring for somebody who is at another one by now, but his page must not say that it has ended. */
  #takeBackEnd(incident: string): void {
    const told = this.ended.find((e) => e.incident === incident && e.kind !== 'released' && e.kind !== 'gone');
    if (!told) return;
    this.dismissEnded(told);
    this.#allowNextEnd(incident);
  }

  #applyIncident(shown: Shown): void {
    for (const call of shown.settled_calls ?? []) this.#stop(shown.id, call);
    if (shown.alarm?.open && shown.waves?.some((w) => w.continues)) this.#takeBackEnd(shown.id);
    const part = participationOf(shown, this.person());
    const over = this.ringingFor(shown.id)?.order ? isOver(shown, this.person()) : shown.alarm && !shown.alarm.open;
    // A call for support needs no open alarm. It ends with the incident, or when a station sends the end.
    const supports = !isClosed(shown) && this.ringing.some((r) => r.frame.incident === shown.id && r.frame.support);
    if (over && supports) this.#stop(shown.id);
    else if (over && this.ringing.some((r) => r.frame.incident === shown.id)) {
      const kind = shown.alarm.ended_by_kind ?? (isClosed(shown) ? shown.status : 'stood_down');
      this.#end(shown.id, kind, shown.provisional ?? false, shown.merged_into ?? shown.mine?.merged_into);
    }
    if (this.ringsOrders && !isRoutine(shown, this.person()) && !isHeldOrder(shown, this.person())) this.#applyOrder(shown, part);
    if (this.ringsOrders) this.#applyDecline(shown, part);
    this.#refresh(shown);
    if (isCommitted(part) && part.step) this.#committed.add(shown.id);
    else if (!isClosed(shown)) this.#committed.delete(shown.id);
    if (part.step && part.step !== 'released') this.#stop(shown.id);
    if (!isClosed(shown) && shown.alarm?.open && isCommitted(part)) this.#allowNextEnd(shown.id);
  }

  /** Orders follow from the incident's state, so they also ring after a reload and at a station of an earlier release. */
  #applyOrder(shown: Shown, { order, step }: Participation): void {
    const known = this.ringingFor(shown.id);
    if (!order || isOver(shown, this.person())) {
      if (this.#memory.answered?.[shown.id]) this.#memory.answered = without(this.#memory.answered, (id) => id === shown.id);
      if (!known?.order) return;
      this.#stop(shown.id);
      if (!step || step === 'released') this.#showEnd({ incident: shown.id, kind: 'gone', provisional: shown.provisional, what: shown.card.what, sent: true });
    } else if (order !== known?.order && order !== this.#memory.answered?.[shown.id]) {
      if (shown.alarm.open) this.#memory.heard[shown.id] ??= 0; // hello names it, so that its end is never missed
      this.#ring(known?.frame ?? frameOf(shown, 0), order);
    }
  }

  /** "Too far" lapses when the place moves. Stations know that this device has heard the alarm, so it rings again by itself. */
  #applyDecline(shown: Shown, { step, order }: Participation): void {
    const [then, now] = [this.#memory.declined?.[shown.id], pointOf(shown.place)];
    const stands = step === 'declined' && shown.alarm?.open;
    if (!now || Boolean(then) === Boolean(stands)) return;
    this.#memory.declined = stands ? newest({ ...this.#memory.declined, [shown.id]: now }) : without(this.#memory.declined ?? {}, (id) => id === shown.id);
    this.#scheduleWrite();
    const lapsed = then && !step && !order && shown.alarm?.open;
    if (!lapsed || this.ringingFor(shown.id)) return;
    const me = this.here() ?? now;
    if (distance(me, now) < distance(me, then)) this.#ring(frameOf(shown, this.#memory.heard[shown.id] ?? 0));
  }

  /** An incident may be corrected while its alarm rings. */
  #refresh(shown: Shown): void {
    const r = this.ringingFor(shown.id);
    if (!r || JSON.stringify(factsOf(r.frame)) === JSON.stringify(factsOf(shown))) return;
    const corrected = { ...r, frame: { ...r.frame, ...factsOf(shown) } };
    this.ringing = this.ringing.map((x) => (x === r ? corrected : x)).sort(bySeverity);
    this.#scheduleWrite();
  }

  /**
   * Once told of the end, the device drops the incident from its hello. It keeps the wave in `over`, because a station
   * that was cut off may still send the alarm.
   */
  #forgetIncident(incident: string): void {
    const over: Record<string, number> = {};
    const wave = this.#memory.heard[incident];
    if (wave) over[incident] = wave;
    for (const [support, of] of Object.entries(this.#memory.support))
      if (of === incident) over[alarmKey({ incident, support })] = 0;
    this.#memory.over = newest({ ...this.#memory.over, ...over });
    this.#memory.heard = without(this.#memory.heard, (id) => id === incident);
    this.#memory.support = without(this.#memory.support, (_, of) => of === incident);
  }

  /** Writes now, or once writeInterval has passed since the last write. */
  #scheduleWrite(): void {
    if (this.#writeTimer) return;
    const wait = this.#writtenAt + writeInterval - Date.now();
    if (wait <= 0) this.#write();
    else this.#writeTimer = setTimeout(() => this.#write(), wait);
  }

  #write(): void {
    clearTimeout(this.#writeTimer);
    this.#writeTimer = undefined;
    this.#writtenAt = Date.now();
    this.#memory.heard = newest(this.#memory.heard);
    this.#memory.ringing = this.ringing;
    writeJSON(device, this.key, this.#memory);
  }
}

type Facts = Pick<AlarmFrame, 'card' | 'category' | 'grade' | 'place'>;
const factsOf = ({ card, category, grade, place }: Facts): Facts => ({ card, category, grade, place });

const frameOf = (shown: Shown, wave: number): AlarmFrame => ({ type: 'alarm', incident: shown.id, wave, drill: shown.drill, provisional: shown.provisional, ...factsOf(shown) });

/** Drills last. Calls for support first, then by grade, and within a grade orders first. */
export function bySeverity(a: Ringing, b: Ringing): number {
  return realFirst(a.frame, b.frame) || setFirst(a.frame.support, b.frame.support) || a.frame.grade - b.frame.grade || setFirst(a.order, b.order);
}

const setFirst = (a: unknown, b: unknown): number => (b ? 1 : 0) - (a ? 1 : 0);

/** Inserts an alarm behind those of the same severity. */
function insertBySeverity(all: Ringing[], r: Ringing): Ringing[] {
  const at = all.findIndex((x) => bySeverity(r, x) < 0);
  return at < 0 ? [...all, r] : [...all.slice(0, at), r, ...all.slice(at)];
}

const newest = <T>(all: Record<string, T>): Record<string, T> => {
  const list = Object.entries(all);
  return list.length > maxRemembered ? Object.fromEntries(list.slice(-maxRemembered)) : all;
};

function without<T>(all: Record<string, T>, gone: (key: string, value: T) => boolean): Record<string, T> {
  return Object.fromEntries(Object.entries(all).filter(([key, value]) => !gone(key, value)));
}
