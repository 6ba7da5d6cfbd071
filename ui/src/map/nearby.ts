import type L from 'leaflet';
import type { NearbyKind } from '../lib/api/api';
import { isClosed } from '../lib/incident/closed';
import { pointOf } from '../lib/geo/geo';
import { loadedNearby, nearbyShapes } from '../lib/desk/nearby.svelte';
import { say } from '../words/words.svelte';
import type { IncidentLayer } from './canvas';
import { around } from './labels';
import type { Palette } from './palette';
import { at } from './territory';

/** The zoom from which they are drawn: on a map of the whole county they would only blur the incident's mark. */
const fromZoom = 13;
/** The distance from the middle of the incident's mark at which a shape is clear of it, in pixels. */
const clear = 36;
const paths: Partial<Record<NearbyKind, Path2D>> = {};

/** Draws a hydrant, pond or defibrillator so many pixels wide. */
export function drawNearbyShape(c: CanvasRenderingContext2D, p: L.Point, kind: NearbyKind, size: number, palette: Palette): void {
  const path = (paths[kind] ??= new Path2D(nearbyShapes[kind]));
  c.save();
  c.translate(p.x - size / 2, p.y - size / 2);
  c.scale(size / 24, size / 24);
  [c.strokeStyle, c.lineWidth, c.lineJoin] = [palette.paper, 5, 'round'];
  c.stroke(path);
  c.fillStyle = { hydrant: palette.grades[2], pond: palette.grades[3], aed: palette.fine }[kind];
  c.fill(path, 'evenodd');
  c.restore();
}

/** Moves a point that the mark would cover to the mark's edge, in its true direction. */
function beside(mark: L.Point, p: L.Point): L.Point {
  const far = mark.distanceTo(p);
  if (far >= clear) return p;
  return far ? mark.add(p.subtract(mark).multiplyBy(clear / far)) : mark.add([clear, 0]);
}

/** Draws what the page lists as near the incident, and names the nearest of each kind. */
export const drawNearby: IncidentLayer = (c, map, i, datum, palette, labels) => {
  if (map.getZoom() < fromZoom || isClosed(i)) return;
  const all = loadedNearby(i)?.landmarks ?? [];
  const scene = pointOf(i.place);
  // The nearest is drawn last, on top.
  [...all.entries()].reverse().forEach(([k, l]) => {
    const p = scene ? beside(at(map, scene, datum), at(map, l.place, datum)) : at(map, l.place, datum);
    drawNearbyShape(c, p, l.kind, 20, palette);
    labels.keep(p, 10);
    if (l.kind !== all[k - 1]?.kind) labels.add(say(`nearby.${l.kind}`), around(p, 16));
  });
};
