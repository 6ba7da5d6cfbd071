import type { Point, Sector } from '../lib/api/api';
import { distance, nearest } from '../lib/geo/geo';
import { cornersOf } from '../lib/geo/outline';

// The geometry of sectors. A county is small enough to be treated as flat.

/** A decoded outline. */
export interface Shape {
  /** Counter-clockwise, so that shapes which overlap can be filled as one path. */
  corners: Point[];
  centre: Point;
}

export type SectorState = 'free' | 'taken' | 'searched';

export const stateOf = (s: Sector): SectorState => (s.searched ? 'searched' : s.searchers?.length ? 'taken' : 'free');

/** Every change of an incident brings its outlines again, and a map draws them many times a second. */
const decoded = new Map<string, Shape>();
const maxDecoded = 2000;

export function shapeOf(outline: string): Shape {
  let shape = decoded.get(outline);
  if (shape) return shape;
  if (decoded.size >= maxDecoded) decoded.clear();
  decoded.set(outline, (shape = shapeFrom(cornersOf(outline))));
  return shape;
}

/** Twice the area of a triangle in square degrees; positive if it runs counter-clockwise. */
const turn = (a: Point, b: Point, c: Point): number => (b.lon - a.lon) * (c.lat - a.lat) - (c.lon - a.lon) * (b.lat - a.lat);

const edgesOf = (corners: Point[]): [Point, Point][] => corners.map((a, k) => [a, corners[(k + 1) % corners.length] ?? a]);

/** The centre is that of Outline.Centre in alerts/outline.go, by which stations choose the nearest sector. */
function shapeFrom(corners: Point[]): Shape {
  const first = corners[0] ?? { lon: 0, lat: 0 };
  let [area, lon, lat] = [0, 0, 0];
  for (const [a, b] of edgesOf(corners)) {
    const part = turn(first, a, b);
    area += part;
    lon += (part * (a.lon + b.lon - 2 * first.lon)) / 3;
    lat += (part * (a.lat + b.lat - 2 * first.lat)) / 3;
  }
  const centre = Math.abs(area) < 1e-10 ? first : { lon: first.lon + lon / area, lat: first.lat + lat / area };
  return { corners: area < 0 ? corners.reverse() : corners, centre };
}

export function contains({ corners }: Shape, p: Point): boolean {
  const crossed = edgesOf(corners).filter(([a, b]) => a.lat > p.lat !== b.lat > p.lat && turn(a, b, p) > 0 === b.lat > a.lat);
  return crossed.length % 2 === 1;
}

/** The ground of a shape that is nearest to p: p itself inside it. */
export function nearestIn(shape: Shape, p: Point): Point {
  if (contains(shape, p)) return p;
  const squeeze = Math.cos((p.lat * Math.PI) / 180) ** 2;
  const onEdge = ([a, b]: [Point, Point]): { place: Point } => {
    const [east, north] = [b.lon - a.lon, b.lat - a.lat];
    const along = ((p.lon - a.lon) * east * squeeze + (p.lat - a.lat) * north) / (east * east * squeeze + north * north || 1);
    const share = Math.min(1, Math.max(0, along));
    return { place: { lon: a.lon + share * east, lat: a.lat + share * north } };
  };
  return nearest(p, edgesOf(shape.corners).map(onEdge))?.thing.place ?? shape.centre;
}

/** The distance from p to a shape, in metres; 0 inside it. */
export const metresFrom = (shape: Shape, p: Point): number => distance(p, nearestIn(shape, p));

/** Whether the border through these corners crosses itself, so that it does not say what is inside. */
export function crossesItself(corners: Point[]): boolean {
  const edges = edgesOf(corners);
  const parts = ([a, b]: [Point, Point], [c, d]: [Point, Point]): boolean => turn(a, b, c) * turn(a, b, d) < 0;
  return edges.some((e, k) => edges.slice(k + 1).some((f) => parts(e, f) && parts(f, e)));
}

/** The south-western and north-eastern corner of a box around the sectors; empty if there are none. */
export function boundsOf(sectors: Sector[]): Point[] {
  const [low, high] = [{ lon: Infinity, lat: Infinity }, { lon: -Infinity, lat: -Infinity }];
  for (const s of sectors) {
    for (const { lon, lat } of shapeOf(s.outline).corners) {
      [low.lon, low.lat] = [Math.min(low.lon, lon), Math.min(low.lat, lat)];
      [high.lon, high.lat] = [Math.max(high.lon, lon), Math.max(high.lat, lat)];
    }
  }
  return sectors.length ? [low, high] : [];
}

/** How far the sectors reach from p, in metres. */
export const reachFrom = (sectors: Sector[], p: Point): number => Math.max(0, ...sectors.map((s) => Math.max(...shapeOf(s.outline).corners.map((c) => distance(p, c)))));
