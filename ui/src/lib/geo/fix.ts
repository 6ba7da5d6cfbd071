import type { Point } from '../api/api';
import { distance } from './geo';

/** What is known of a position besides its point. at is a time of the station's clock. */
export interface Fix {
  at: string | number;
  /** In metres; absent or 0: not given. */
  accuracy?: number | undefined;
  by_hand?: boolean | undefined;
}

/** How long a position says where somebody is, in ms, and the accuracy beyond which it is coarse, in metres: as alerts has them. */
export const freshFor = 2 * 60_000;
const coarseFrom = 300;

export const isStale = (f: Fix, now: number): boolean => now - new Date(f.at).getTime() > freshFor;
export const isCoarse = (f: Fix): boolean => (f.accuracy ?? 0) > coarseFrom;

/** The accuracy, and the distance from every grid, beyond which a position is none, in metres: as alerts has them. */
const [maxVagueness, maxFromGrid] = [5_000, 100_000];

/** Whether a position says where somebody is, as Territory.Locates does. grids is empty while the county is not known. */
export function locates(p: Point, accuracy: number, grids: { place: Point }[]): boolean {
  const inCounty = grids.length === 0 || grids.some((g) => distance(p, g.place) <= maxFromGrid);
  return accuracy <= maxVagueness && (p.lon !== 0 || p.lat !== 0) && inCounty;
}

/** Whether distances and minutes may be counted from a position. */
export const isGood = (f: Fix | undefined, now: number): boolean => f !== undefined && !isStale(f, now) && !isCoarse(f);
