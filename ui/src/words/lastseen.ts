import type { Place, Shown } from '../lib/api/api';
import { dayOf, daysBetween, hourOf } from '../lib/time/times';
import { distanceWords, gridWords, placeWords } from './phrases';
import { exactWords, type Gazetteer } from './spot';
import { isMissing } from './texts';
import { say } from './words.svelte';
import { zh } from './zh';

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
  const overtaken = chase.unplaced ?? (!starts && !chase.raise && Date.parse(chase.at) > Date.parse(last.at));
  // The ring's time is corrected if the device's clock was fast.
  const time = sinceWords(starts ? chase.at : last.at, now);
  return say(overtaken ? 'lastseen.before' : 'lastseen.said', { time, place: last.place ? spotWords(last.place, gridName) : '' }).trim();
}

type Search = Pick<Shown, 'last_seen' | 'chase' | 'team'>;

const isSighted = ({ chase, last_seen: last }: Search): boolean => Boolean(chase && !chase.raise && chase.event !== last?.event);

/** When and where the ring starts: the latest sighting on the map, or else what the reporter said. Empty if nobody has said it. */
function startWords(i: Search, county: Gazetteer, now: number): string {
  const { chase, last_seen: last } = i;
  if (chase && isSighted(i)) return `${sinceWords(chase.at, now)} ${exactWords(chase.from, county)}`;
  if (!chase || !last) return '';
  // The ring's time is corrected if the device's clock was fast.
  return `${sinceWords(chase.event === last.event ? chase.at : last.at, now)} ${last.place ? spotWords(last.place, county.gridName) : ''}`.trim();
}

/** "12:00 南桥往东 100 米": the latest sighting. Whoever has no words for one that is not on the map keeps the place before it. */
export function sightingWords(i: Search, county: Gazetteer, now: number): string {
  const [at, start] = [i.chase?.unplaced, startWords(i, county, now)];
  if (!at) return start;
  const words = i.team?.channel?.find((m) => m.seen_at === at && m.place?.lon === undefined)?.place?.words ?? '';
  const place = isMissing(words) || words === zh['clue.unplaced'] ? '' : words;
  const latest = say('lastseen.off_map', { seen: `${sinceWords(at, now)} ${place}`.trim() });
  return place || !start ? latest : say('lastseen.off_map.before', { latest, start });
}

/** "最后看到 12:00 南桥往东 100 米", once there is a sighting. Otherwise empty. */
export function newestWords(i: Search | undefined, county: Gazetteer, now: number): string {
  return i && (isSighted(i) || i.chase?.unplaced) ? say('lastseen.newest', { seen: sightingWords(i, county, now) }) : '';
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
