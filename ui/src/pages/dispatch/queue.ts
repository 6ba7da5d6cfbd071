import type { Category, Shown } from '../../lib/api/api';
import { factsOf } from '../../lib/api/earlier';
import { clock } from '../../lib/time/clock.svelte';
import { isClosed } from '../../lib/incident/closed';
import { unansweredCall } from '../../lib/desk/support';
import { isUntaken } from '../../lib/incident/uptake';
import { lacksPolice } from './runcard';

/** The queue's filters: open, waiting for verification, for a follow-up call or for the answer to a request to reopen, or everything loaded. */
export type Listed = 'open' | 'verify' | 'follow_up' | 'reopen' | 'all';

export function listed(i: Shown, list: Listed): boolean {
  if (list === 'all') return true;
  return list === 'open' ? !isClosed(i) : i.waiting === list;
}

/** For so many ms an ended incident stays at the foot of the queue. */
const endedFor = 10 * 60_000;

/** The ids of the incidents that have just been ended, if this person can take that back. The latest comes first. */
export function justEnded(all: Shown[], now: number): string[] {
  const slipAt = (i: Shown): number =>
    Math.max(...factsOf(i).filter((l) => l.kind !== 'rated' && i.undo?.some((u) => u.event === l.event)).map((l) => Date.parse(l.at)));
  const ended = all.filter(isClosed).map((i) => ({ id: i.id, at: slipAt(i) }));
  return ended.filter(({ at }) => now - at < endedFor).sort((a, b) => b.at - a.at).map(({ id }) => id);
}

/** Whether the alarm is open and nobody is coming yet. One that a restore holds has asked nobody. */
export function isUnanswered(i: Shown): boolean {
  return hasAlarm(i) && !i.coming;
}

/** Whether somebody did answer the alarm, and has left since. Whoever was only told that it had ended may still be there. */
export const wasLeft = (i: Shown): boolean => Boolean(i.answers?.some((a) => a.step === 'released' && a.reason !== 'over'));

export const hasAlarm = (i: Shown): boolean => !isClosed(i) && !!i.alarm?.open && !i.held?.alarm;

/**
 * Whether an alarm has yet to be sounded: the call was added to another alarm, and that merge was refused or undone. A sealed report of
 * something that is over needs none.
 */
export const isUncalled = (i: Shown, c: Category | undefined): boolean =>
  Boolean(c?.alarm) && !i.waves?.length && (!c?.sealed || factsOf(i).some((l) => l.kind === 'merged'));

/** Who calls for support while nobody is coming to help. */
export const unsupported = (i: Shown): string | undefined => i.support && unansweredCall(i, clock.now)?.by;

/** Whether somebody is dissatisfied with how the incident was dealt with. A station sends verdicts only to those who may see them. */
export const isComplainedOf = (i: Shown): boolean => Boolean(i.ratings?.some((v) => v.satisfaction === 'unsatisfied'));

/** The grade by which an alarm is ranked whoever has answered it: grades 3 and 4 count alike, and a call for support as grade 1. */
function urgency(i: Shown): number {
  if (unsupported(i)) return 1;
  return hasAlarm(i) ? Math.min(i.grade, 3) : 4;
}

/** Whether nobody has answered an alarm, or neither the desk nor the police have taken a grave one. */
export const isWaitingAlarm = (i: Shown): boolean => isUnanswered(i) || (hasAlarm(i) && isUntaken(i));

const isUnknownToPolice = (i: Shown): boolean => i.grade === 1 && hasAlarm(i) && isUntaken(i) && !i.unconfirmed;

const needsDesk = (i: Shown): boolean => isWaitingAlarm(i) || (hasAlarm(i) && lacksPolice(i));

const isRealCall = (i: Shown): boolean => !i.drill && (hasAlarm(i) || !!unsupported(i));

/**
 * A grade 1 that no police has taken first, then calls for support that nobody answers. Then alarms: grade 1, grade 2, the others,
 * in each those with an answer for the desk and those that need it on top; then what a restore holds; then by grade, confirmation, what is left to the police
 * post, what nobody has taken, and age; closed incidents last. No drill stands above a real call or alarm.
 */
export function inOrder(a: Shown, b: Shown): number {
  return (
    Number(isClosed(a)) - Number(isClosed(b)) ||
    Number(isRealCall(b)) - Number(isRealCall(a)) ||
    urgency(a) - urgency(b) ||
    Number(isUnknownToPolice(b)) - Number(isUnknownToPolice(a)) ||
    Number(!!unsupported(b)) - Number(!!unsupported(a)) ||
    Number(!!b.conclusions?.length) - Number(!!a.conclusions?.length) ||
    Number(needsDesk(b)) - Number(needsDesk(a)) ||
    Number(!!b.held) - Number(!!a.held) ||
    a.grade - b.grade ||
    Number(hasAlarm(a) && !!a.unconfirmed) - Number(hasAlarm(b) && !!b.unconfirmed) ||
    Number(isUnanswered(b)) - Number(isUnanswered(a)) ||
    Number(!!b.for_post?.length) - Number(!!a.for_post?.length) ||
    Number(b.status === 'reported') - Number(a.status === 'reported') ||
    a.raised_at.localeCompare(b.raised_at) ||
    a.id.localeCompare(b.id)
  );
}

/** The ids of the queue's rows: the desk's own, and those behind the fold, which the villages are settling. */
export interface Rows {
  own: string[];
  folded: string[];
}

/**
 * The rows to show while the pointer is over the queue. Every row keeps its place, also one that has ended, so that none
 * moves under the pointer. New work of the desk is counted as waiting; what is new in the villages goes to the end.
 */
export function hold(shown: Rows, wanted: Rows): Rows & { waiting: number } {
  const own = new Set(shown.own);
  const folded = new Set([...shown.folded, ...wanted.folded.filter((id) => !own.has(id))]);
  return { own: shown.own, folded: [...folded], waiting: wanted.own.filter((id) => !own.has(id)).length };
}

/** The last rows that are in hand, as many as must go for the others to fit. A fold for one row would save nothing. */
export function spareRows(ids: string[], room: number, inHand: (id: string) => boolean): string[] {
  const over = ids.length - room;
  const spare = over > 0 ? ids.filter(inHand).slice(-over) : [];
  return spare.length > 1 ? spare : [];
}
