import type { Category, Place, Shown } from '../api/api';
import type { County } from './county.svelte';
import { distance, pointOf } from '../geo/geo';
import { inputTime, onDay, plusDays } from '../time/times';

// Where and when the person looked for was last seen before the report.

/** The data format from which on a station knows last_seen. */
const formatLastSeen = 14;

/** The question by which the shipped rules ask the same in words. */
const question = 'last_seen';

/** Whether a report of this category will take last_seen, for a form that has no incident yet. */
export const willAskLastSeen = (county: Pick<County, 'knows'>, c: Category | undefined): boolean => Boolean(c?.search) && county.knows(formatLastSeen);

export const asksLastSeen = (i: Pick<Shown, 'may'> | undefined): boolean => i?.may?.includes('last_seen') ?? false;

/** Takes a question out of a category, if it is asked otherwise. An answer that was given can still be changed. */
const without = (id: string) => (c: Category | undefined, asked: boolean, answers: Record<string, string> = {}): Category | undefined =>
  c?.asks && asked && !answers[id] ? { ...c, asks: c.asks.filter((q) => q.id !== id) } : c;

export const withoutLastSeen = without(question);

/** For a form that sends way_given, which says whether the person walks. */
export const withoutTravel = without('walks');

/** Choices of a short while ago, in minutes. A vague one takes its earlier end, so that the ring is never too small. */
export const whiles = { now: 0, half: 30, hours: 120 } as const;

/** The latest time at which the person was seen before a report, in ms. A report that seems days old may be from a box with a wrong clock. */
export function seenUntil(i: Pick<Shown, 'raised_at'> | undefined, now: number): number {
  const reported = i ? Date.parse(i.raised_at) : now;
  return reported < now && now - reported < 86_400_000 ? reported : now;
}

const offeredHours = { morning: [5, 6, 7, 8, 9, 10], noon: [11, 12, 13], afternoon: [14, 15, 16, 17], evening: [18, 19, 20, 21], yesterday: [6, 9, 12, 15, 18, 21] };
export type Period = keyof typeof offeredHours;

/** The full hours that are offered for a period, as far as they are past at now. In ms. */
export function hoursOf(period: Period, now: number): number[] {
  const day = period === 'yesterday' ? plusDays(now, -1) : now;
  return offeredHours[period].map((h) => onDay(day, h).getTime()).filter((h) => h <= now);
}

/** The periods that have begun, the latest first. */
export const periodsAt = (now: number): Period[] => (['evening', 'afternoon', 'noon', 'morning', 'yesterday'] as const).filter((p) => hoursOf(p, now).length);

/** A time as the value of a datetime-local input. */
export const inputAt = (time: Date | number): string => inputTime(new Date(time).toISOString());

/** The times that such an input takes: a station refuses the future, and what is 30 days older than the report. */
export const timeLimits = (now: number): { min: string; max: string } => ({ min: inputAt(plusDays(now, -29)), max: inputAt(now) });

/** As in alerts/landmark.go: how far from a landmark somebody may be who names it, in metres. */
const besideLandmark = 150;
/** How far away a landmark may be to be offered, in metres, and how many are. */
const [landmarksWithin, maxLandmarks] = [3_000, 4];

/** The landmarks around a place, the nearest first, as places for an event. */
export function landmarksAround(county: Pick<County, 'grids'>, place: Place): (Place & { words: string })[] {
  const from = pointOf(place);
  if (!from) return [];
  return (county.grids.landmarks ?? [])
    .map((l) => ({ l, metres: distance(from, l.place) }))
    .filter(({ metres }) => metres <= landmarksWithin)
    .sort((a, b) => a.metres - b.metres)
    .slice(0, maxLandmarks)
    .map(({ l }) => ({ ...l.place, radius: besideLandmark, words: l.name }));
}
