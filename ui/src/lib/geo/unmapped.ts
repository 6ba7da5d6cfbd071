import type { Grids, Point, StationInfo } from '../api/api';
import { distance } from './geo';

/** A grid of the same name further away than this, in metres, is another village. */
const sameVillage = 3_000;

export interface Unmapped {
  name: string;
  township: string;
  place: Point;
}

/** The villages without a box that the territory does not have either, so that only the county's list says where they are. */
export function unmapped(planned: StationInfo[], { grids }: Grids): Unmapped[] {
  const named = new Map<string, Point[]>();
  for (const g of grids) named.set(g.village ?? g.name, [...(named.get(g.village ?? g.name) ?? []), g.place]);
  return planned.flatMap(({ name, township, place }) => (place && !named.get(name)?.some((p) => distance(p, place) <= sameVillage) ? [{ name, township, place }] : []));
}

/** The territory as maps draw it: a circle around a village without a border would pass for one. */
export const bordered = (territory: Grids): Grids => ({ ...territory, grids: territory.grids.filter((g) => !g.borderless) });
