import type { Line, Shown } from '../api/api';
import type { County } from '../county/county.svelte';
import { pagedLists, type PagedList } from '../api/earlier';
import { responderOf } from '../county/people.svelte';
import type { Reader } from '../desk/reader.svelte';
import { device, readJSON, writeJSON } from '../browser/storage';
import { say } from '../../words/words.svelte';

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
const isSaid = (l: Line): boolean => spoken.includes(l.kind) && (Boolean(l.provisional) || !l.verdict || l.verdict === 'accepted');

export function threadOf(i: Pick<Shown, 'timeline' | 'thread' | 'responders'>, me: string | undefined, county: Pick<County, 'person' | 'nameOf'>): Said[] {
  const listed: Said[] = (i.thread ?? []).map((w) => ({ ...w, own: Boolean(w.own) }));
  if (!i.timeline) return listed;
  const said = i.timeline
    .filter(isSaid)
    .map((l) => {
      const [member, responder] = [county.person(l.by), responderOf(i, l.by)];
      const role = member?.roles[0] ?? responder?.role;
      const byRoleOnly = role && member && !member.name && !responder?.name;
      const name = l.by ? county.nameOf(l.by, responder?.name) : say('name.automatic');
      return { event: l.event, kind: l.kind, at: l.at, body: l.body, own: l.by === me, ...(byRoleOnly ? {} : { name }), ...(role ? { role } : {}), ...(l.provisional ? { provisional: true } : {}) };
    });
  if (listed.length === 0) return said;
  // What is provisional has the time of its maker's clock.
  return [...said, ...listed].sort((a, b) => Number(a.provisional ?? false) - Number(b.provisional ?? false) || a.at.localeCompare(b.at));
}

/** What a reader has of a thread. Its two lists are in pages each: it begins where neither has a gap any more. */
export function threadSoFar({ lacks, ...lists }: Reader['shown'] & Pick<Shown, 'responders'>, me: string | undefined, county: Pick<County, 'person' | 'nameOf'>): Said[] {
  const all = threadOf(lists, me, county);
  if (!lists.timeline || !lists.thread) return all;
  const own = (w: Said): PagedList => (w.merged ? 'thread' : 'timeline');
  return all.filter((w) => pagedLists.every((list) => list === own(w) || !lacks[list] || w.provisional || w.at >= (lists[list]?.[0]?.at ?? '')));
}

/** Whether anything was said in the pages that a reader lacks. */
export function saidEarlier(i: Shown, { lacks, timeline = [] }: Reader['shown']): boolean {
  const inPages = timeline.slice(0, timeline.length - (i.timeline?.length ?? 0)).filter(isSaid).length;
  return lacks.thread > 0 || Object.values(i.earlier?.said_by ?? {}).reduce((sum, n) => sum + n, 0) > inPages || (lacks.timeline > 0 && Boolean(i.thread));
}

const openedKey = 'hive.threads';
/** How many incidents are remembered; the newest win. */
const maxOpened = 300;

/** How many contributions of others somebody has seen, by person and incident. It stays on this device: nobody learns who read what. */
let opened = $state.raw<Record<string, number>>(readJSON(device, openedKey, {}));

/** How many contributions of others the earlier pages of an incident have. */
const othersEarlier = ({ earlier }: Shown, me: string | undefined): number =>
  Object.entries(earlier?.said_by ?? {}).reduce((sum, [by, n]) => (by === me ? sum : sum + n), earlier?.others ?? 0);

/** How many contributions of others an incident has; newest is its threadOf. */
const othersIn = (i: Shown, me: string | undefined, newest: Said[]): number => othersEarlier(i, me) + newest.filter((w) => !w.own).length;
const keyOf = (i: Shown, me: string | undefined): string => `${me ?? ''}/${i.id}`;

/** How many of them this person has seen. A list derives it row by row, so that reading one thread does not count all again. */
export const seenIn = (i: Shown, me: string | undefined): number => opened[keyOf(i, me)] ?? 0;

/** How many contributions of others are new since this person last opened the incident. */
export function unseen(i: Shown, me: string | undefined, county: Pick<County, 'person' | 'nameOf'>, seen = seenIn(i, me)): number {
  return Math.max(0, othersIn(i, me, threadOf(i, me, county)) - seen);
}

/** This person has the thread on the screen. thread is threadOf the incident, without earlier pages. */
export function markSeen(i: Shown, me: string | undefined, thread: Said[]): void {
  const [key, n] = [keyOf(i, me), othersIn(i, me, thread)];
  if ((opened[key] ?? 0) === n) return;
  const others = Object.entries(opened).filter(([k]) => k !== key);
  opened = Object.fromEntries([...others, [key, n] as const].slice(-maxOpened));
  writeJSON(device, openedKey, opened);
}
