import { toneKey, type Ringing } from '../duty/alarms.svelte';
import { isClosed } from '../incident/closed';
import type { Desk } from './desk.svelte';
import { isHeldOrder, isRoutine, participationOf } from '../incident/participation';
import { awaitsDesk } from '../incident/uptake';
import type { Sound, Tone } from '../sound/sound.svelte';
import { busyWith, isDeferred, isSmallOrder } from './deferral';

/**
 * Keeps the page's tones in step with its unanswered alarms and assignments. Call it in an effect. One alarm for several
 * people on this device has one tone. others: further tones that are due, by name.
 */
export function syncTones(sound: Sound, desks: Desk[], others: [string, Tone][]): void {
  const due = new Map(others);
  for (const desk of desks) collectTones(desk, due);
  sound.keepOnly(new Set(due.keys()));
  for (const [name, tone] of due) sound.ring(name, tone);
}

function collectTones(desk: Desk, due: Map<string, Tone>): void {
  const busy = busyWith(desk);
  for (const r of desk.alarms.ringing) {
    const tone = dueTone(desk, r, busy);
    if (tone) due.set(`${toneKey(r)}/${tone}`, tone);
  }
  const me = desk.session.person?.id;
  for (const i of desk.county.incidents.values()) {
    const part = participationOf(i, me);
    const rings = desk.page === 'patrol' && !isRoutine(i, me); // as an alarm, above
    const waits = part.order && !isClosed(i) && !isHeldOrder(i, me);
    if (waits && !rings) due.set(`assigned/${i.id}`, 'assigned');
  }
}

const dueTone = (desk: Desk, r: Ringing, busy: ReturnType<typeof busyWith>): Tone | undefined =>
  isDeferred(desk, r, busy) || isHandledElsewhere(desk, r) ? undefined : toneOf(desk, r);

/** An order to an alarm goes on reminding while it is put aside: the desk counts on the person. */
function toneOf(desk: Desk, r: Ringing): Tone | undefined {
  if (r.aside) return r.order && !isSmallOrder(desk, r) ? 'assigned' : undefined;
  if (r.frame.support || r.frame.grade === 1) return 'first';
  const repeats = r.order || (desk.page === 'dispatch' && r.frame.grade === 2);
  return repeats ? 'assigned' : 'other';
}

/**
 * Whether a dispatcher or the police have taken the alarm, or it was raised at this desk: a dispatcher's desk does not ring
 * for those.
 */
export function isHandledElsewhere(desk: Desk, r: Ringing): boolean {
  if (desk.page !== 'dispatch' || r.frame.support) return false;
  const i = desk.county.incidents.get(r.frame.incident);
  return i !== undefined && (!awaitsDesk(i) || i.raised_by === desk.session.person?.id);
}

/** A tone that does not repeat is still in the ear for so many ms. */
const lingers = 3_000;

/** Whether an incident's own alarm is heard now, so that no other tone is needed for it. */
export function isSounding(desk: Desk, incident: string): boolean {
  const r = desk.alarms.ringingFor(incident);
  const tone = r && dueTone(desk, r, busyWith(desk));
  return Boolean(r && tone && (tone !== 'other' || Date.now() - r.at < lingers));
}
