import type { Line, Shown } from './api';
import type { County } from './county.svelte';
import { device, readJSON, writeJSON } from './storage';
import { say } from '../words/words.svelte';

// What those who work on an incident say to each other: its notes, clues and feedback, the oldest first. People with full access
// have them in the history, others as a list of their own. What was said in merged reports is in that list for everybody.

/** One contribution. */
export interface Said extends Pick<Line, 'event' | 'kind' | 'at' | 'body'> {
  own: boolean;
  name?: string;
  role?: string;
  provisional?: boolean;
  /** The merged report in which it was said. */
  merged?: string;
}

const spoken = ['note', 'clue', 'feedback'];

export function threadOf(i: Shown, me: string | undefined, county: Pick<County, 'person' | 'nameOf'>): Said[] {
  const listed: Said[] = (i.thread ?? []).map((w) => ({ ...w, own: Boolean(w.own) }));
  if (!i.timeline) return listed;
  const said = i.timeline
    .filter((l) => spoken.includes(l.kind) && (l.provisional || !l.verdict || l.verdict === 'accepted'))
    .map((l) => {
      const role = county.person(l.by)?.roles[0];
      return { event: l.event, kind: l.kind, at: l.at, body: l.body, own: l.by === me, name: l.by ? county.nameOf(l.by) : say('name.automatic'), ...(role ? { role } : {}), ...(l.provisional ? { provisional: true } : {}) };
    });
  if (listed.length === 0) return said;
  // What is provisional has the time of its maker's clock.
  return [...said, ...listed].sort((a, b) => Number(a.provisional ?? false) - Number(b.provisional ?? false) || a.at.localeCompare(b.at));
}

const openedKey = 'hive.threads';
/** How many incidents are remembered; the newest win. */
const maxOpened = 300;

/** How many contributions of others somebody has seen, by person and incident. It stays on this device: nobody learns who read what. */
let opened = $state.raw<Record<string, number>>(readJSON(device, openedKey, {}));

const othersIn = (thread: Said[]): number => thread.filter((w) => !w.own).length;
const keyOf = (i: Shown, me: string | undefined): string => `${me ?? ''}/${i.id}`;

/** How many contributions of others are new since this person last opened the incident. */
export function unseen(i: Shown, me: string | undefined, county: Pick<County, 'person' | 'nameOf'>): number {
  return Math.max(0, othersIn(threadOf(i, me, county)) - (opened[keyOf(i, me)] ?? 0));
}

/** This person has the thread on the screen. */
export function markSeen(i: Shown, me: string | undefined, thread: Said[]): void {
  const [key, n] = [keyOf(i, me), othersIn(thread)];
  if ((opened[key] ?? 0) === n) return;
  const others = Object.entries(opened).filter(([k]) => k !== key);
  opened = Object.fromEntries([...others, [key, n] as const].slice(-maxOpened));
  writeJSON(device, openedKey, opened);
}
