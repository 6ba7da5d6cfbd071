import type { Place, Shown } from '../lib/api/api';
import { dayOf, daysBetween, hourOf } from '../lib/time/times';
import { distanceWords, gridWords, placeWords } from './phrases';
import { exactWords, type Gazetteer } from './spot';
import { isMissing } from './texts';
import { say } from './words.svelte';

/** "08:00", "昨天 18:00", or with the date. */
export function sinceWords(at: string | number, now: number): string {
  const days = daysBetween(at, now);
  if (days <= 0) return hourOf(at);
  return `${days === 1 ? say('lastseen.yesterday') : dayOf(at).slice(5)} ${hourOf(at)}`;
}

/** A place without its village, if its own words begin with that: 辛屯南桥 in 辛屯村. */
export function spotWords(place: Place, gridName: (id: string) => string): string {
  const village = place.grid ? gridWords(place.grid, gridName) : '';
  const { words } = place;
  return words && !isMissing(words) && words.startsWith(village.slice(0, -1)) ? words : placeWords(place, gridName);
}

/** "最后看到 08:00 南桥"; once there is a later sighting, it no longer claims to be the last. Empty if nobody has said it. */
export function lastSeenWords(i: Pick<Shown, 'last_seen' | 'chase'> | undefined, gridName: (id: string) => string, now: number): string {
  const [last, chase] = [i?.last_seen, i?.chase];
  if (!last || !chase) return '';
  const starts = chase.event === last.event;
  const overtaken = !starts && !chase.raise && Date.parse(chase.at) > Date.parse(last.at);
  // The ring's time is corrected if the device's clock was fast.
  const time = sinceWords(starts ? chase.at : last.at, now);
  return say(overtaken ? 'lastseen.before' : 'lastseen.said', { time, place: last.place ? spotWords(last.place, gridName) : '' }).trim();
}

/** "最后看到 12:00 南桥往东 100 米": where and when the ring starts, once a sighting has moved it. Otherwise empty. */
export function newestWords(i: Pick<Shown, 'last_seen' | 'chase'> | undefined, county: Gazetteer, now: number): string {
  const chase = i?.chase;
  if (!chase || chase.raise || chase.event === i.last_seen?.event) return '';
  return say('lastseen.said', { time: sinceWords(chase.at, now), place: exactWords(chase.from, county) });
}

/** The lines of the ring's label on a map. beyond: its edge is out of view. */
export function ringLabel(chase: Shown['chase'], metres: number, beyond: boolean): string[] {
  const size = [say('chase.ring', { far: distanceWords(metres) }), ...(beyond ? [say('chase.map.beyond')] : [])].join(' · ');
  return chase?.head_start ? [size, say('chase.head_start', { n: chase.head_start })] : [size];
}

/** The label of the ring's centre on a map; empty unless the ring starts where the person was last seen. */
export function ringStartWords(i: Pick<Shown, 'last_seen' | 'chase'> | undefined, gridName: (id: string) => string, now: number): string {
  if (!i?.last_seen || i.chase?.event !== i.last_seen.event) return '';
  return i.last_seen.place?.lon === undefined ? say('lastseen.map.unplaced', { time: sinceWords(i.chase.at, now) }) : lastSeenWords(i, gridName, now);
}
