import type { AlarmFrame, Shown, ShownCheckIn, Support } from '../api/api';
import { isClosed } from '../incident/closed';
import { lastOf } from '../browser/last';
import type { Item } from '../outbox/item';

// What a phone may say of its person's check-in timers. Stations run them. The phone only compares what they show with what it has
// sent, and with what they showed before: a timer must not disappear unnoticed.

/** The lengths that a phone offers, in minutes. */
export const lengths = [15, 30, 60, 120];

/** How long before a timer runs out the phone reminds, in ms. */
export const remindBefore = 2 * 60_000;

/** A timer as a station last showed it. */
export interface Remembered {
  /** The incident to which check-ins go; it may have been merged into the one that is shown. */
  holder: string;
  number: number;
  minutes: number;
  until: number;
  missed: boolean;
}

type TimerState =
  | 'unsent' // no station has it, so it does not run
  | 'running'
  | 'called' // it has run out, and support was called
  | 'unknown' // this station does not know it
  | 'ended_here' // he has ended it at a station that is cut off from those that run it
  | 'stopped'; // it has ended, and not by his choice

export interface Timer {
  /** The incident that is shown. */
  incident: string;
  holder: string;
  state: TimerState;
  minutes: number;
  until?: number;
  /** A check-in is still on its way, so the earlier timer counts. */
  waiting: boolean;
  /** Only this station is known to have it. */
  provisional: boolean;
}

/** What a phone knows. */
export interface Known {
  person: string;
  incidents: ReadonlyMap<string, Shown>;
  /** By the incident that is shown. */
  remembered: Record<string, Remembered>;
  outbox: Item[];
  /** Incidents that the station has refused to show. */
  gone: string[];
  cutOff: boolean;
  signedOut: boolean;
}

interface Sent {
  to: string;
  number: number;
  minutes: number;
  taken: boolean;
}

function sentCheckIns(outbox: Item[]): Sent[] {
  return outbox.flatMap(({ body, path, state }) =>
    'kind' in body && body.kind === 'checked_in' && state !== 'refused'
      ? [{ to: path.split('/')[3] ?? '', number: Number(body['number']), minutes: Number(body['minutes']), taken: state === 'taken' }]
      : [],
  );
}

/** A person's check-ins in an incident, the most urgent first. After a merge he may have two. */
export function ownCheckIns(i: Shown | undefined, person: string): ShownCheckIn[] {
  const due = (c: ShownCheckIn): number => (c.until ? Date.parse(c.until) : Number.MAX_SAFE_INTEGER - c.number);
  return (i?.check_ins ?? []).filter((c) => c.person === person).sort((a, b) => due(a) - due(b));
}

/** Returns what is to be remembered now. A timer is forgotten only when he has ended it, or has read that it has stopped. */
export function remember(k: Known): Record<string, Remembered> {
  const out = new Map(Object.entries(k.remembered));
  for (const i of k.incidents.values()) {
    for (const c of ownCheckIns(i, k.person).reverse()) {
      const [shownIn, before] = [...out].find(([, r]) => r.holder === c.incident) ?? [];
      if (before && before.number > c.number) continue; // this station is behind
      if (!c.until && (c.stopped || (c.provisional && k.cutOff))) continue;
      if (shownIn) out.delete(shownIn);
      if (c.until) out.set(i.id, { holder: c.incident, number: c.number, minutes: c.minutes ?? 0, until: Date.parse(c.until), missed: c.missed ?? false });
    }
  }
  return Object.fromEntries(out);
}

/** Returns the timers to show. k.remembered must be up to date. */
export function timersOf(k: Known): Timer[] {
  const sent = sentCheckIns(k.outbox);
  const timers = Object.entries(k.remembered).map(([incident, r]): Timer => {
    const c = ownCheckIns(k.incidents.get(incident), k.person).find((own) => own.incident === r.holder && own.number >= r.number);
    const waiting = sent.some((s) => s.to === r.holder && s.number > (c ?? r).number);
    return { incident, holder: r.holder, state: stateOf(k, incident, r, c), minutes: r.minutes, until: r.until, waiting, provisional: c?.provisional ?? false };
  });
  for (const to of new Set(sent.map((s) => s.to))) {
    const last = lastOf(sent.filter((s) => s.to === to));
    if (!last?.minutes || last.taken || timers.some((t) => t.holder === to || t.incident === to)) continue;
    timers.push({ incident: to, holder: to, state: 'unsent', minutes: last.minutes, waiting: true, provisional: true });
  }
  return timers;
}

function stateOf(k: Known, incident: string, r: Remembered, c: ShownCheckIn | undefined): TimerState {
  const i = k.incidents.get(incident);
  const target = k.incidents.get(i?.merged_into ?? i?.mine?.merged_into ?? '') ?? i;
  if (c?.stopped || (target && isClosed(target) && target.status !== 'merged')) return 'stopped';
  if (k.signedOut || (i ? !c : k.gone.includes(incident))) return 'unknown';
  if (c && !c.until) return 'ended_here';
  return r.missed ? 'called' : 'running';
}

/** The call for support that an alarm frame is about. Of several stations' calls for one missed check-in, the incident lists one. */
export function callOf(i: Shown | undefined, f: Pick<AlarmFrame, 'support' | 'missed'>): Support | undefined {
  const missed = f.missed ? (i?.support ?? []).filter((s) => s.missed) : [];
  return i?.support?.find((s) => s.event === f.support) ?? (missed.length === 1 ? missed[0] : undefined);
}

/** The name of somebody who has checked in or responds. An officer's list of people lacks the volunteers of other stations. */
export const nameIn = (i: Shown | undefined, person: string | undefined): string | undefined =>
  person && [...(i?.check_ins ?? []), ...(i?.responders ?? [])].find((p) => p.person === person)?.name;
