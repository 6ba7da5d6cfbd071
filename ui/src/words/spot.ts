import type { Grids, Place } from '../lib/api/api';
import { bearing, distance, nearest, pointOf } from '../lib/geo/geo';
import { bearingWords, distanceWords, placeWords } from './phrases';
import { isMissing } from './texts';
import { say } from './words.svelte';

export interface Gazetteer {
  grids: Grids;
  gridName: (id: string) => string;
}

/** In metres: a place is at a landmark, is described from it, or is too uncertain to be described from one. */
const [beside, inReach, vague] = [40, 1_000, 200];

/** The landmarks by which people find a place. Hydrants and defibrillators are too small for that. */
export const knownLandmarks = (county: Gazetteer): NonNullable<Grids['landmarks']> =>
  (county.grids.landmarks ?? []).filter((l) => l.kind !== 'hydrant' && l.kind !== 'aed');

/** A place to walk to: its own words, or else as seen from the nearest landmark, "辛屯小学往东北 150 米". */
export function exactWords(place: Place, county: Gazetteer): string {
  const [at, village] = [pointOf(place), placeWords(place, county.gridName)];
  if (!at || (place.words && !isMissing(place.words))) return village;
  // A station gives a place that names only a village the village's centre.
  const centre = nearest(at, county.grids.grids);
  if (centre && centre.metres < 1) return centre.thing.name;
  const near = (place.radius ?? 0) < vague ? nearest(at, knownLandmarks(county))?.thing : undefined;
  const metres = near ? distance(near.place, at) : Infinity;
  if (!near || metres > inReach) return say('spot.on_map', { village }).trim();
  if (metres < beside) return say('geo.near', { what: near.name });
  return say('spot.from', { what: near.name, bearing: bearingWords(bearing(near.place, at)), distance: distanceWords(metres) });
}
