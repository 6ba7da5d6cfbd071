import type { HandoverIncident } from '../../lib/api/api';
import { hasAlarm, inOrder, unsupported } from './queue';

/** Whether the next dispatcher gets the whole of an incident, and not just one line: it rings, or the last shift has written of it. */
export const standsOut = (m: HandoverIncident): boolean => hasAlarm(m.incident) || Boolean(unsupported(m.incident)) || m.said.length > 0;

/** The incidents of a sheet: alarms first, as in the queue, then those with a note. */
export const inHandoverOrder = (all: HandoverIncident[]): HandoverIncident[] => [...all].sort((a, b) => Number(standsOut(b)) - Number(standsOut(a)) || inOrder(a.incident, b.incident));

/** What somebody has read of each incident, by its id. */
export type Read = Record<string, string>;

/** What a dispatcher must know of an incident. Clocks and positions are left out: they change all the time. */
function gist({ incident: i, said }: HandoverIncident): string {
  const counts = [said, i.support, i.end_requests, i.conclusions].map((list) => list?.length ?? 0);
  return JSON.stringify([i.category, i.grade, i.status, i.place, i.note, i.description?.answers, hasAlarm(i), i.coming > 0, i.found_said, counts]);
}

export const readOf = (all: HandoverIncident[]): Read => Object.fromEntries(all.map((m) => [m.incident.id, gist(m)]));

/** Whether an incident has arrived or changed since it was read. */
export const isUnread = (m: HandoverIncident, read: Read): boolean => read[m.incident.id] !== gist(m);
