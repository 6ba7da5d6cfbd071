import type { Referral, Shown, Step } from '../api/api';
import { lastOf } from '../browser/last';
import { isClosed } from './closed';

/** One person's participation in an incident. */
export interface Participation {
  /** The latest answer, such as accepted, declined or en_route; absent before the first. */
  step?: Step;
  assigned: boolean;
  /** Identifies the assignment that the person has not answered. There is no step then: an earlier answer does not count. */
  order?: string;
}

/**
 * Finds the person's own participation. The public side receives it as `mine`; people who handle incidents receive
 * everybody's answers and assignments, their own among them.
 */
export function participationOf(i: Shown, person: string | undefined): Participation {
  const step = i.mine?.step ?? i.answers?.find((a) => a.person === person)?.step;
  const assigned = i.mine?.assigned ?? i.assigned?.some((a) => a.person === person) ?? false;
  // A station of an earlier release does not name the order.
  const order = i.mine?.order ?? i.assigned?.find((a) => a.person === person)?.order ?? (assigned && !step ? 'first' : undefined);
  if (order) return { assigned, order };
  return step ? { step, assigned } : { assigned };
}

/** Why the person was released; none if he said himself that he has finished. */
export function releasedFor(i: Shown, person: string | undefined): string | undefined {
  const answer = i.mine?.step ? i.mine : i.answers?.find((a) => a.person === person);
  return answer?.step === 'released' ? answer.reason : undefined;
}

/** What the dispatcher said with the person's latest assignment, as far as the person may read it. */
export const instructionsOf = (i: Shown, person: string | undefined): string | undefined => i.mine?.instructions ?? lastOf(i.assigned?.filter((a) => a.person === person))?.words;

/** Whether only the schedule of rounds assigned the person: that is the day's work, and no order. */
export function isRoutine(i: Shown, person: string | undefined): boolean {
  const own = i.assigned?.filter((a) => a.person === person) ?? [];
  return i.mine?.routine ?? (own.length > 0 && own.every((a) => !a.by));
}

/** Whether the person's unanswered assignment is from before a restore, and waits for a dispatcher. */
export const isHeldOrder = (i: Shown, person: string | undefined): boolean => Boolean(i.held?.orders?.includes(participationOf(i, person).order ?? ''));

/** What was referred to the person's department and is not past; the one that still waits for its answer first. */
export function referredToMe(i: Shown): Referral | undefined {
  const own = (i.departments ?? []).filter((d) => d.mine && !d.past);
  return own.find((d) => d.step !== 'answered') ?? own[0];
}

/** Whether the person is committed to the incident: assigned, or responding by their own answer. */
export function isCommitted(p: Participation): boolean {
  return p.step ? p.step !== 'declined' && p.step !== 'released' : p.assigned;
}

/** Whether the person is on the way to an open alarm, or there. Stations then share the position with dispatchers. */
export function isUnderWay(incidents: Iterable<Shown>, person: string | undefined): boolean {
  return [...incidents].some((i) => {
    const { step } = participationOf(i, person);
    return i.alarm?.open && (step === 'accepted' || step === 'en_route' || step === 'on_scene');
  });
}

/** How a small matter that was opened again stands for the person; undefined: it is no such matter. */
export function redoOf(i: Shown, person: string | undefined): 'yours' | 'waits' | 'others' | undefined {
  if (isClosed(i) || !i.alarm?.ended_at || i.waves?.length !== 0) return undefined;
  if (referredToMe(i) || isCommitted(participationOf(i, person))) return 'yours';
  return i.status === 'dispatched' || i.status === 'handling' ? 'others' : 'waits';
}

/**
 * Whether nothing more is expected of the person: the incident is closed, or its alarm has ended and they were not
 * assigned since. A department is also asked for what is left to do after an alarm.
 */
export function isOver(i: Shown, person: string | undefined): boolean {
  const ended = i.alarm?.ended_at;
  if (isClosed(i)) return true;
  if (!ended || i.alarm.open || referredToMe(i) || i.mine?.after_alarm || redoOf(i, person)) return false;
  return !i.assigned?.some((a) => a.person === person && Date.parse(a.at) > Date.parse(ended));
}
