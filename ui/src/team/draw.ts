import type L from 'leaflet';
import type { Point, Sector } from '../lib/api/api';
import { toDatum, type Datum } from '../lib/geo/datum';
import { around, type Labels } from '../map/labels';
import type { Palette } from '../map/palette';
import { shapeOf, stateOf, type SectorState, type Shape } from './shapes';

// Draws sectors and the meeting point. A free sector is an empty outline, one that is being searched is tinted and has a thick
// border, and a searched one is hatched in grey. Sightings are dots and rings in the colour of an alarm, which no sector has.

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
const [numberedFrom, wordedFrom] = [16, 44];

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

const hatches = new Map<string, CanvasPattern | null>();

function hatch(c: CanvasRenderingContext2D, colour: string): CanvasPattern | string {
  if (!hatches.has(colour)) {
    const tile = Object.assign(document.createElement('canvas'), { width: 10, height: 10 });
    const t = tile.getContext('2d');
    if (!t) return colour;
    t.strokeStyle = colour;
    t.lineWidth = 1.5;
    t.stroke(new Path2D('M-5 5 5-5M0 10 10 0M5 15 15 5'));
    hatches.set(colour, c.createPattern(tile, 'repeat'));
  }
  return hatches.get(colour) ?? colour;
}

/** All sectors of one state are one path, so the cost hardly grows with their number. */
export function drawSectors(c: CanvasRenderingContext2D, map: L.Map, sectors: DrawnSector[], datum: Datum, palette: Palette, labels: Labels): void {
  const [scale, origin] = [map.getZoomScale(map.getZoom(), 0), map.getPixelBounds().getTopLeft()];
  const [from, to] = [origin.divideBy(scale), origin.add(map.getSize()).divideBy(scale)];
  const paths: Record<SectorState | 'chosen', Path2D> = { free: new Path2D(), taken: new Path2D(), searched: new Path2D(), chosen: new Path2D() };
  const worded: { words: string; p: L.Point }[] = [];
  for (const one of sectors) {
    const { corners, centre, box } = projected(map, shapeOf(one.sector.outline), datum);
    if (box.right < from.x || box.left > to.x || box.bottom < from.y || box.top > to.y) continue;
    for (const path of [paths[stateOf(one.sector)], ...(one.chosen ? [paths.chosen] : [])]) {
      corners.forEach((p, k) => path[k ? 'lineTo' : 'moveTo'](p.x * scale - origin.x, p.y * scale - origin.y));
      path.closePath();
    }
    const [x, y] = [box.right - box.left, box.bottom - box.top];
    const [p, size] = [centre.multiplyBy(scale).subtract(origin), one.chosen ? Infinity : Math.sqrt(x * y) * scale];
    if (size >= numberedFrom) labels.add(one.sector.name, [[p.x, p.y, 'center'], [p.x, p.y - 18, 'center'], [p.x + 16, p.y, 'left'], [p.x - 16, p.y, 'right']], 15, true);
    if (size >= wordedFrom) worded.push({ words: one.words, p });
  }
  // After all numbers, so that no word takes the room of one.
  for (const { words, p } of worded) labels.add(words, [[p.x, p.y + 21, 'center'], [p.x, p.y - 20, 'center']], 12);
  c.save();
  c.lineJoin = 'round';
  fill(c, paths.searched, hatch(c, palette.ink), 0.5);
  fill(c, paths.taken, palette.act, 0.24);
  stroke(c, paths.searched, palette.ink, 1);
  stroke(c, paths.free, palette.text, 1.5);
  stroke(c, paths.taken, palette.act, 3);
  stroke(c, paths.chosen, palette.paper, 8);
  stroke(c, paths.chosen, palette.act, 4);
  c.restore();
}

function fill(c: CanvasRenderingContext2D, path: Path2D, style: CanvasPattern | string, alpha: number): void {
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
  labels.add(words, around(middle, 20, 13), 13, true);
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
