import type { Ringing } from '../duty/alarms.svelte';
import type { Desk } from './desk.svelte';
import { isClosed } from '../incident/closed';
import { isCommitted, isHeldOrder, participationOf } from '../incident/participation';

type Who = Pick<Desk, 'county' | 'session'>;

/** The alarms that this person is responding to. Computed once for many alarms, because thousands may be open. */
export function busyWith(desk: Who): string[] {
  const me = desk.session.person?.id;
  return [...desk.county.incidents.values()]
    .filter((i) => {
      const part = participationOf(i, me);
      if (!isCommitted(part) || isClosed(i) || !desk.county.category(i.category)?.alarm) return false;
      return part.assigned || i.alarm.open; // someone who only accepted is free when the alarm ends
    })
    .map((i) => i.id);
}

/** Whether the person is given a matter without an alarm: it must be answered, but can wait. */
export const isSmallOrder = (desk: Who, r: Ringing): boolean => Boolean(r.order) && r.frame.grade > 2 && !desk.county.category(r.frame.category)?.alarm;

/** Whether the device heard it before a restore, after which it waits for a dispatcher. */
export function isHeld(desk: Who, { frame, order }: Ringing): boolean {
  const i = desk.county.incidents.get(frame.incident);
  if (!i?.held || frame.support) return false;
  return order ? isHeldOrder(i, desk.session.person?.id) : Boolean(i.held.waves?.includes(frame.wave));
}

/**
 * Whether an unconfirmed report reads like a confirmed alarm that the person is responding to. He would take it for that one, and
 * accepting it would release him from the real one.
 */
function mimics(desk: Who, { frame, order }: Ringing, busy: string[]): boolean {
  if (order || frame.support || !desk.county.incidents.get(frame.incident)?.unconfirmed) return false;
  const real = busy.flatMap((id) => desk.county.incidents.get(id) ?? []).filter((i) => i.alarm.open && !i.unconfirmed && !i.drill);
  return real.some((i) => i.category === frame.category);
}

/**
 * Whether an alarm is deferred because the person is responding to another one. It stays in the list and sounds once they
 * are free. Grade 1 alarms, calls by name or by skill, calls for support and orders are never deferred, except an order
 * for a small matter. A drill defers nothing that is real. What a restore holds, or mimics his alarm, is always deferred.
 */
export function isDeferred(desk: Who, r: Ringing, busy = busyWith(desk)): boolean {
  const f = r.frame;
  if (isHeld(desk, r) || mimics(desk, r, busy)) return true;
  if (f.support || f.grade === 1 || f.named || f.skills?.length || (r.order && !isSmallOrder(desk, r))) return false;
  return busy.some((id) => id !== f.incident && (f.drill || !desk.county.incidents.get(id)?.drill));
}
