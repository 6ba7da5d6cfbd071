import type L from 'leaflet';
import type { Point, Sector } from '../lib/api/api';
import { toDatum, type Datum } from '../lib/geo/datum';
import { around, type Labels, type Spot } from '../map/labels';
import type { Palette } from '../map/palette';
import { shapeOf, stateOf, type SectorState, type Shape } from './shapes';

// Draws sectors and the meeting point. A free sector has a dashed orange border, one that is being searched is tinted blue, and a
// searched one green. Each says its state in a word as well.

/** A sector with its state in a word. */
export interface DrawnSector {
  sector: Sector;
  words: string;
  /** The one that the screen is about. */
  chosen?: boolean;
}

/** A shape in the pixels of zoom 0, from which every frame only scales and shifts. */
interface Projected {
  datum: Datum;
  corners: L.Point[];
  centre: L.Point;
  box: { left: number; right: number; top: number; bottom: number };
}

const projections = new WeakMap<Shape, Projected>();

/** The least size of a sector, in pixels, that has room for its number, and for its word as well. */
const [numberedFrom, wordedFrom] = [20, 72];

function projected(map: L.Map, shape: Shape, datum: Datum): Projected {
  let known = projections.get(shape);
  if (known?.datum === datum) return known;
  const project = (p: Point): L.Point => {
    const { lat, lon } = toDatum(p, datum);
    return map.project([lat, lon], 0);
  };
  const corners = shape.corners.map(project);
  const [xs, ys] = [corners.map((p) => p.x), corners.map((p) => p.y)];
  const box = { left: Math.min(...xs), right: Math.max(...xs), top: Math.min(...ys), bottom: Math.max(...ys) };
  projections.set(shape, (known = { datum, corners, centre: project(shape.centre), box }));
  return known;
}

/** All sectors of one state are one path, so the cost hardly grows with their number. */
export function drawSectors(c: CanvasRenderingContext2D, map: L.Map, sectors: DrawnSector[], datum: Datum, palette: Palette, labels: Labels): void {
  const [scale, origin] = [map.getZoomScale(map.getZoom(), 0), map.getPixelBounds().getTopLeft()];
  const [from, to] = [origin.divideBy(scale), origin.add(map.getSize()).divideBy(scale)];
  const paths: Record<SectorState | 'chosen', Path2D> = { free: new Path2D(), taken: new Path2D(), searched: new Path2D(), chosen: new Path2D() };
  const colours: Record<SectorState, string> = { free: palette.grades[2], taken: palette.act, searched: palette.fine };
  for (const one of sectors) {
    const { corners, centre, box } = projected(map, shapeOf(one.sector.outline), datum);
    if (box.right < from.x || box.left > to.x || box.bottom < from.y || box.top > to.y) continue;
    for (const path of [paths[stateOf(one.sector)], ...(one.chosen ? [paths.chosen] : [])]) {
      corners.forEach((p, k) => path[k ? 'lineTo' : 'moveTo'](p.x * scale - origin.x, p.y * scale - origin.y));
      path.closePath();
    }
    const [x, y] = [box.right - box.left, box.bottom - box.top];
    const [p, size] = [centre.multiplyBy(scale).subtract(origin), one.chosen ? Infinity : Math.sqrt(x * y) * scale];
    // Above the middle first, where the searcher's face is least likely to be.
    const spots = [-0.3, 0, 0.3].map((share): Spot => [p.x, p.y + share * y * scale, 'center', 1 / 3]);
    const words = size >= wordedFrom ? `${one.sector.name} ${one.words}` : one.sector.name;
    if (size >= numberedFrom) labels.add(words, [...spots, ...around(p, 18)], true, colours[stateOf(one.sector)]);
  }
  c.save();
  c.lineJoin = 'round';
  for (const state of ['searched', 'taken'] as const) {
    fill(c, paths[state], colours[state], 0.14);
    stroke(c, paths[state], palette.ink, 0.75);
  }
  c.setLineDash([6, 5]);
  stroke(c, paths.free, colours.free, 1.5);
  c.setLineDash([]);
  stroke(c, paths.chosen, palette.paper, 6);
  stroke(c, paths.chosen, palette.act, 3);
  c.restore();
}

function fill(c: CanvasRenderingContext2D, path: Path2D, style: string, alpha: number): void {
  c.fillStyle = style;
  c.globalAlpha = alpha;
  c.fill(path);
  c.globalAlpha = 1;
}

function stroke(c: CanvasRenderingContext2D, path: Path2D, colour: string, width: number): void {
  c.strokeStyle = colour;
  c.lineWidth = width;
  c.stroke(path);
}

/** Draws a flag whose pole stands at p. */
export function drawMeeting(c: CanvasRenderingContext2D, p: L.Point, words: string, palette: Palette, labels: Labels): void {
  const flag = new Path2D(`M${p.x} ${p.y}v-28l20 8l-20 8`);
  stroke(c, flag, palette.paper, 6);
  stroke(c, flag, palette.fine, 2.5);
  fill(c, new Path2D(`M${p.x} ${p.y - 28}l20 8l-20 8`), palette.fine, 1);
  const middle = p.add([7, -14]);
  labels.keep(middle, 14);
  labels.add(words, around(middle, 20), true);
}

/** Draws the corners of a sector that is being drawn, and the border between them. */
export function drawCorners(c: CanvasRenderingContext2D, corners: L.Point[], palette: Palette): void {
  const [border, dots] = [new Path2D(), new Path2D()];
  for (const p of corners) {
    border.lineTo(p.x, p.y);
    dots.rect(p.x - 5, p.y - 5, 10, 10);
  }
  border.closePath();
  fill(c, border, palette.act, 0.18);
  stroke(c, border, palette.act, 3);
  fill(c, dots, palette.act, 1);
}
