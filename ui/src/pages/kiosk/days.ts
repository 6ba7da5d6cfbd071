// The days and times that can be wished for a service, in the county's time.

import { midnightOf, onDay, plusDays } from '../../lib/time/times';

export interface DayPart {
  id: 'morning' | 'afternoon';
  from: [number, number];
  to: [number, number];
}

/** The opening hours of a township's office. */
export const parts: DayPart[] = [
  { id: 'morning', from: [8, 30], to: [12, 0] },
  { id: 'afternoon', from: [14, 0], to: [17, 30] },
];

/** How many days ahead can be chosen; the dispatcher appoints the time. */
const daysAhead = 6;

const at = (day: Date, time: [number, number]): Date => onDay(day, ...time);

export interface Wish {
  at: string;
  until: string;
}

export const wishFor = (day: Date, part: DayPart): Wish => ({ at: at(day, part.from).toISOString(), until: at(day, part.to).toISOString() });

/** Whether this part of the day is still to come. */
export const ahead = (day: Date, part: DayPart, now: number): boolean => at(day, part.to).getTime() > now + 30 * 60_000;

/** The days on which a part is still to come, today first. */
export function days(now: number): Date[] {
  const out: Date[] = [];
  for (let n = 0; out.length < daysAhead && n <= daysAhead; n++) {
    const d = plusDays(midnightOf(now), n);
    if (parts.some((p) => ahead(d, p, now))) out.push(d);
  }
  return out;
}
