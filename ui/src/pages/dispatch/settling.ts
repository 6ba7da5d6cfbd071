import type { Shown } from '../../lib/api/api';
import { isClosed } from '../../lib/incident/closed';
import type { People } from '../../lib/county/people.svelte';
import { factsOf } from '../../lib/api/earlier';
import { openReferrals } from '../../lib/incident/village';

// What a village settles by itself is folded away at the desk, as long as the desk has nothing to do about it.

/** Why a matter of the village's needs the desk. */
export type Stuck = 'nobody' | 'overdue' | 'claimed';

/** A station resolves what the village has settled within so many ms; later it is left to a desk. */
const resolvedWithin = 30_000;

/** Tells whether anybody in the register is asked to take a matter: the same people as in alerts/whose.go. */
export function reachOf(people: Pick<People, 'rolesAt'>): (i: Shown) => boolean {
  return (i) => {
    const found = factsOf(i).filter((l) => l.kind === 'village_found').pop()?.body;
    const homes = [i.station ?? [], (found?.['homes'] as string[] | undefined) ?? []].flat();
    const staff = [...homes.map((home) => people.rolesAt('home', home)), i.place.grid ? people.rolesAt('grid', i.place.grid) : []];
    // Roles that are not loaded yet count as present.
    return (i.turns ?? []).some((t) => t.person ?? t.street ?? t.roles.some((r) => staff.some((roles) => roles?.includes(r) ?? true)));
  };
}

/** Whether the person who was sent on a round has it still. */
const isRoundInHand = (i: Shown): boolean => i.source === 'round' && Boolean(i.assignee_closes);

const isTaken = (i: Shown): boolean => Boolean(i.coming || (i.source === 'round' ? i.assignee_closes : i.assigned?.length) || i.steps?.length || i.claimed);

function isOverdue(i: Shown, now: number): boolean {
  // A round is the day's work, and needs no answer beforehand.
  const running = (i.clocks ?? []).filter((c) => !c.stopped && !(c.name === 'answer' && isRoundInHand(i)));
  return running.some((c) => Date.parse(c.began) + c.limit * 1000 < now);
}

/** Whether somebody in the village referred the matter and still has it: he gets the department's answer, and closes it. */
function isReferredByHolder(i: Shown): boolean {
  const open = openReferrals(i);
  if (isClosed(i) || i.level !== 'village' || !i.turns?.length || i.waves?.length || i.round || i.for_post?.length || !open.length || open.some((d) => d.unstaffed)) return false;
  const by = factsOf(i).filter((l) => l.kind === 'referred' && (l.verdict === 'accepted' || l.provisional)).pop()?.by;
  return Boolean(by && i.responders?.some((r) => r.person === by));
}

const isVillages = (i: Shown): boolean => Boolean(i.in_village) || isRoundInHand(i) || isReferredByHolder(i);

function awaitsResolving(i: Shown, now: number): boolean {
  // An outcome that a department proposes waits for whoever referred the matter.
  const said = i.claimed ? factsOf(i).filter((l) => l.kind === 'feedback' || (l.kind === 'replied' && !i.in_village)).pop() : undefined;
  return said?.kind === 'feedback' && Date.parse(said.at) + resolvedWithin < now;
}

/** Why a matter that is the village's needs the desk all the same; undefined if it does not, or is not the village's. */
export function whyStuck(i: Shown, now: number, reaches: (i: Shown) => boolean): Stuck | undefined {
  if (!isVillages(i)) return undefined;
  if (!isTaken(i) && !reaches(i)) return 'nobody';
  if (awaitsResolving(i, now)) return 'claimed';
  return isOverdue(i, now) ? 'overdue' : undefined;
}

/** Whether the next step is the village's, and nobody waits for a decision of the desk. */
export function isVillagesTurn(i: Shown, stuck: Stuck | undefined): boolean {
  const waits = i.held ?? i.unattended ?? i.supervision ?? i.cancel_asked ?? i.conclusions?.[0] ?? i.support?.find((s) => !s.fine);
  return isVillages(i) && !waits && !stuck;
}

/** Whether the matter is folded away. */
export const isSettling = (i: Shown, now: number, reaches: (i: Shown) => boolean): boolean => isVillagesTurn(i, whyStuck(i, now, reaches));

/** Why the village handed up a matter for which the desk has sent nobody yet: a code, or what somebody wrote. */
export function whyCameUp(i: Shown): string | undefined {
  if (i.in_village || !i.turns?.length || i.assigned?.length || isClosed(i)) return undefined;
  const last = factsOf(i).filter((l) => ['level_changed', 'returned', 'referred'].includes(l.kind) && (l.verdict === 'accepted' || l.provisional)).pop();
  const reason = last?.kind === 'referred' || (last?.kind === 'level_changed' && last.by) ? undefined : last?.body?.['reason'];
  return typeof reason === 'string' ? reason : undefined;
}

/** A small matter is to be done again, and nothing says why: handlers never read a verdict. The desk says it when it sends somebody. */
export function owesReason(i: Shown): boolean {
  const urgent = i.waves.length > 0 || Boolean(i.support?.length);
  return i.redo !== undefined && !i.redo.words && !urgent;
}
