import type { Referral, Shown, Turn } from '../api/api';

// A village's people are asked tier by tier to take a small matter. The station sends all turns with their times, so that a
// phone without a link goes on to the next by itself.

/** The turn that counts now, with the one before in which nobody took the matter. */
export interface Asked {
  now: Turn;
  before?: Turn;
}

/** Every turn that has begun, oldest first. */
export function askedSoFar(i: Pick<Shown, 'turns'>, now: number): Asked[] {
  const begun = (i.turns ?? []).filter((t) => Date.parse(t.at) <= now);
  return begun.map((t, k) => {
    const before = t.first ? undefined : begun[k - 1];
    return before ? { now: t, before } : { now: t };
  });
}

/** Whether mediators were asked to join, and this person is one. Somebody else has the matter in hand then. */
export const isAskedToMediate = (i: Shown, who: { roles: string[] } | undefined): boolean => Boolean(i.offered && i.mediator_asked && who?.roles.includes('mediator'));

/** The departments that have part in the matter now, whether or not they have answered. */
export const openReferrals = (i: Shown): Referral[] => (i.departments ?? []).filter((d) => !d.past && d.step !== 'returned');

/** What the departments did that whoever has the matter in hand must act on. */
export function departmentNews(i: Shown): 'answered' | 'returned' | undefined {
  if (i.mine?.closes) return 'answered';
  const last = i.departments?.filter((d) => !d.past).pop();
  return i.offered && !i.claimed && last?.step === 'returned' ? 'returned' : undefined;
}

/** Whether the matter waits for this person to take it, as in alerts.TurnAsks. */
export function isAskedOf(i: Shown, who: { id: string; roles: string[] } | undefined, now: number): boolean {
  const turn = askedSoFar(i, now).pop()?.now;
  const roles = who?.roles.filter((r) => !i.mine?.passed_over?.includes(r));
  const his = turn?.person ? turn.person === who?.id : turn?.roles.some((r) => roles?.includes(r) && (r !== 'informant' || !turn.street || i.mine?.street));
  return isAskedToMediate(i, who) || Boolean(i.offered && !i.coming && !i.assignee_closes && !i.claimed && his);
}
