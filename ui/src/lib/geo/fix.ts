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

/** Whether distances and minutes may be counted from a position. */
export const isGood = (f: Fix | undefined, now: number): boolean => f !== undefined && !isStale(f, now) && !isCoarse(f);
