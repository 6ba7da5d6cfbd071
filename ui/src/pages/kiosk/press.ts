import type { Category, Responder, Shown } from '../../lib/api/api';
import { isClosed } from '../../lib/incident/closed';
import type { Item } from '../../lib/outbox/item';

// The red button alerts the police alone. The answer to its one question may raise a second alert, which wakes the village
// and names the first in `of`. One receipt follows both.

/** The categories of the second alert. */
const seconds = ['emergency', 'fire'] as const;
export type Second = (typeof seconds)[number];

/** The id of a press's second alert. A station takes an id once, so one press never gives two. */
export const secondOf = (press: string): string => `${press}.second`;

/** Whether an alarm of the category reaches people of the village. */
export const wakesVillage = (c: Category | undefined): boolean =>
  Boolean(c?.alarm && !c.sealed && c.wakes.some((role) => ['kiosk', 'volunteer', 'grid_worker'].includes(role)));

/** The second alerts that the county's rules allow. */
export const offeredSeconds = (all: Category[]): Second[] => seconds.filter((id) => wakesVillage(all.find((c) => c.id === id)));

/** Whether the alarm is over, or its reporter has asked to cancel it. */
export function isSettled(i: Shown | undefined): boolean {
  if (!i) return false;
  if (i.mine?.merged_into) return i.goes_on !== undefined && isClosed({ ...i, status: i.goes_on.status });
  return !i.alarm.open || Boolean(i.mine?.cancel_reason);
}

/** Whether the receipt is that of the second alert: once a station has it, unless only the first still stands. */
export const secondLeads = (first: Shown | undefined, second: Shown | undefined): boolean => second !== undefined && (!isSettled(second) || isSettled(first));

/**
 * The incident with the responders of the other one added. An officer who accepted both counts once, at his furthest step. Where
 * the kiosk is told no names, it pairs people by role: it may then promise too few, never too many.
 */
export function withResponders(i: Shown | undefined, other: Shown | undefined): Shown | undefined {
  if (!i?.alarm.open || !other?.alarm.open) return i;
  // The post has a press of the red button if it has either of its alerts.
  const uptake = other.uptake === 'taken' ? { uptake: other.uptake } : {};
  if (!other.responders?.length) return { ...i, ...uptake };
  const there = (p: Responder): boolean => p.step === 'on_scene';
  const unpaired = [...other.responders];
  const own = (i.responders ?? []).map((p) => {
    const at = unpaired.findIndex((q) => (q.name ?? q.role) === (p.name ?? p.role));
    const [twin] = at < 0 ? [] : unpaired.splice(at, 1);
    return twin && (there(twin) || p.step === 'accepted') ? twin : p;
  });
  const responders = [...own, ...unpaired];
  return { ...i, ...uptake, responders, coming: responders.length, on_scene: responders.filter(there).length };
}

/** The emergency numbers called about these incidents, each once; also calls that only the outbox has so far. */
export function callsOf(incidents: (Shown | undefined)[], outbox: Item[]): { service: string; number?: string }[] {
  const all = incidents.flatMap((i) => {
    const sent = outbox.filter((x) => i && x.path.includes(i.id) && x.state !== 'refused').map((x) => x.body);
    return [...(i?.mine?.called ?? []), ...sent.flatMap((b) => ('kind' in b && b.kind === 'emergency_called' ? [b] : []))];
  });
  return all.filter((c) => c === (all.find((d) => d.service === c.service && d.number) ?? all.find((d) => d.service === c.service)));
}
