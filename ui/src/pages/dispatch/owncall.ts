import type { Shown } from '../../lib/api/api';
import type { Desk } from '../../lib/desk/desk.svelte';
import { may } from '../../lib/incident/decisions';
import { awaitsDesk } from '../../lib/incident/uptake';

/**
 * A dispatcher who has typed a call has taken it. A small matter is left to its village, and a call from another post's township to
 * that desk, which rings until it is taken.
 */
export function takeOwnCall(desk: Desk, i: Shown): void {
  const { county } = desk;
  const township = county.grids.grids.find((g) => g.id === i.place.grid)?.township;
  const posts = county.desks.map((d) => d.post).filter((post) => township && county.stationOf(post)?.township === township);
  const isHers = posts.length === 0 || posts.includes(county.station);
  if (isHers && !i.in_village && awaitsDesk(i) && may(i, 'registered')) void desk.decide(i, { kind: 'registered' });
}
