import type { Ended, Ringing } from '../../lib/duty/alarms.svelte';
import { bySeverity } from '../../lib/duty/alarms.svelte';
import type { Shown } from '../../lib/api/api';
import type { Desk } from '../../lib/desk/desk.svelte';
import { busyWith, isDeferred } from '../../lib/desk/deferral';
import { ownStep } from '../../lib/duty/ownactions';
import { numberOf } from '../../lib/incident/number';
import { isCommitted, isOver, participationOf } from '../../lib/incident/participation';
import { metresTo } from '../../lib/desk/where';

/** An alarm on this device for one of its people. */
export interface Call {
  desk: Desk;
  ringing: Ringing;
}

/** The key of an alarm or call for support. */
export const nameOf = ({ ringing: { frame } }: Call): string => frame.support ?? frame.incident;

/** Whether nobody has vouched for the alarm, and nobody has sent the person. */
export const isUnconfirmed = ({ desk, ringing }: Call): boolean =>
  !ringing.order && !ringing.frame.support && Boolean(desk.county.incidents.get(ringing.frame.incident)?.unconfirmed);

/** By severity, and within that what is confirmed first: ten false alarms must not cover a real one. */
const byUrgency = (a: Call, b: Call): number => bySeverity(a.ringing, b.ringing) || Number(isUnconfirmed(a)) - Number(isUnconfirmed(b));

/**
 * Groups unanswered alarms with everybody they call: by urgency, then by distance. In each group
 * whoever is sent by name comes first, then the person whose desk is open.
 */
export function calling(first: Desk, all: Desk[]): Call[][] {
  const byName = new Map<string, Call[]>();
  for (const desk of [first, ...all.filter((d) => d !== first)]) {
    const busy = busyWith(desk);
    for (const ringing of desk.alarms.ringing) {
      if (ringing.aside || isDeferred(desk, ringing, busy)) continue;
      const call = { desk, ringing };
      byName.set(nameOf(call), [...(byName.get(nameOf(call)) ?? []), call].sort((a, b) => bySeverity(a.ringing, b.ringing)));
    }
  }
  const far = ({ desk, ringing: { frame } }: Call): number => metresTo(desk, frame.place, frame.distance) ?? Infinity;
  const sorted = [...byName.values()].map((calls) => ({ calls, lead: calls[0] as Call, metres: far(calls[0] as Call) }));
  sorted.sort((a, b) => byUrgency(a.lead, b.lead) || (a.metres === b.metres ? 0 : a.metres - b.metres) || a.lead.ringing.at - b.lead.ringing.at);
  return sorted.map((s) => s.calls);
}

/**
 * Chooses the alarm that fills the screen: the one picked, else the one already shown unless a more severe one has
 * arrived. Calls for support take precedence. A picked drill gives way to a real alarm that came after chosenAt, in ms.
 */
export function onTop(all: Call[][], chosen: string, reading: string, chosenAt = 0): Call[] {
  const [first] = all;
  if (!first?.[0] || first[0].ringing.frame.support) return first ?? [];
  const named = (name: string): Call[] | undefined => all.find(([c]) => c && nameOf(c) === name);
  const read = named(reading);
  const picked = named(chosen);
  const overtaken = picked?.[0]?.ringing.frame.drill && all.some(([c]) => c && !c.ringing.frame.drill && c.ringing.at >= chosenAt);
  if (picked && !overtaken) return picked;
  return read?.[0] && byUrgency(read[0], first[0]) <= 0 ? read : first;
}

/** The alarms, other than the given one, that the person has accepted and not finished. */
export function underWay(desk: Desk, except: string): Shown[] {
  const me = desk.session.person?.id;
  return [...desk.county.incidents.values()].filter((i) => {
    const part = participationOf(i, me);
    return i.id !== except && i.waves.length > 0 && part.step && isCommitted(part) && !isOver(i, me);
  });
}

/** Finds an incident by its number: at the desk of somebody for whom it rings, else of anybody who sees it. */
export function numbered(desks: Desk[], number: string): { desk: Desk; incident: string } | undefined {
  const ringing = desks.flatMap((desk) => desk.alarms.ringing.map((r) => ({ desk, incident: r.frame.incident })));
  const seen = desks.flatMap((desk) => [...desk.county.incidents.keys()].map((incident) => ({ desk, incident })));
  return [...ringing, ...seen].find(({ incident }) => numberOf(incident) === number);
}

interface EndedAt {
  desk: Desk;
  ended: Ended;
}

const endsOf = (desks: Desk[]): EndedAt[] => desks.flatMap((desk) => desk.alarms.ended.map((ended) => ({ desk, ended })));

/** Whether the person may have set off: he said that he would, or was sent. So may he whose incident is not on the page. */
function tookPart({ desk, ended }: EndedAt): boolean {
  const i = desk.county.incidents.get(ended.incident);
  if (!i || ended.into || ended.sent) return true;
  const step = ownStep(desk, i);
  return step ? step !== 'declined' : participationOf(i, desk.session.person?.id).assigned;
}

/** The next end of an alarm in which somebody took part. Dismissing it does so for everybody on this phone. */
export const ended = (desks: Desk[]): EndedAt | undefined => endsOf(desks).find(tookPart);

/** The ends of the other alarms, the latest last. */
export const endedUnanswered = (desks: Desk[]): EndedAt[] => endsOf(desks).filter((e) => !tookPart(e));

export function read(desks: Desk[], incident: string): void {
  for (const { alarms } of desks) for (const e of alarms.ended.filter((x) => x.incident === incident)) alarms.dismissEnded(e);
}
