import type { Grids, Point } from '../api/api';
import { distance, nearest } from './geo';

type Grid = Grids['grids'][number];

/** As in alerts/landmark.go: a village's lands reach this far from its centre, in radii. */
const landsAround = 2;

/** Even-odd rule, so that holes count as outside. */
function inside(p: Point, rings: Grids['outlines'][number]['rings']): boolean {
  let odd = false;
  for (const ring of rings)
    ring?.forEach((corner, k) => {
      const [x1, y1] = corner ?? [0, 0];
      const [x2, y2] = ring[(k + 1) % ring.length] ?? [0, 0];
      if (y1 > p.lat !== y2 > p.lat && p.lon < x1 + ((p.lat - y1) * (x2 - x1)) / (y2 - y1)) odd = !odd;
    });
  return odd;
}

/** The grid that contains p, or else the nearest one on whose lands it lies. */
export function gridAt(p: Point, { grids, outlines }: Grids, lands = landsAround): Grid | undefined {
  const drawn = outlines ?? [];
  const around = drawn.filter((o) => inside(p, o.rings));
  const within = (radii: number, among: Grid[]): Grid | undefined => nearest(p, among.filter((g) => distance(p, g.place) <= radii * g.radius))?.thing;
  return grids.find((g) => around.some((o) => o.id === g.id)) ?? within(1, grids.filter((g) => !drawn.some((o) => o.id === g.id))) ?? within(lands, grids);
}

/** A grid's name that begins with its village: every village has a 第一网格. People leave out a village's last character. */
export const withVillage = ({ name, village = '' }: Pick<Grid, 'name' | 'village'>): string => (name.startsWith(village.slice(0, Math.max(2, village.length - 1))) ? name : village + name);
