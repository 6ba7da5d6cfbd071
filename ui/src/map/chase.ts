import type L from 'leaflet';
import type { Chase } from '../lib/api/api';
import { holeOf, radiusOf } from '../lib/incident/chase';
import type { Datum } from '../lib/geo/datum';
import { compass } from '../lib/geo/geo';
import { at, pixels } from './territory';
import { around, onCircle, type Spot, type Labels } from './labels';
import type { Palette } from './palette';

/** Labels of the ring and its marks. */
export interface MarkWords {
  seen: string;
  /** For the sighting at which the ring starts. */
  lastSeen: string;
  unseen: string;
  time: (at: string) => string;
  ring: (metres: number, beyond: boolean) => string[];
  /** The label of the ring's centre, if no clue's mark stands there. */
  start?: string;
}

/**
 * The half-width of the sector that shows the heading, in radians. It marks where to look first; the whole ring stays
 * drawn.
 */
const sector = Math.PI / 4;

/** Draws the growing ring, the shrinking searched places, and the clues. */
export function drawChase(c: CanvasRenderingContext2D, map: L.Map, chase: Chase, now: number, datum: Datum, palette: Palette, words: MarkWords, labels: Labels): void {
  const p = at(map, chase.from, datum);
  const metres = radiusOf(chase, now);
  const r = pixels(map, chase.from, metres);
  const colour = palette.grades[2];
  // After some hours the ring is wider than the view. A tint over everything would say nothing and dim the map.
  const size = map.getSize();
  const beyond = Math.hypot(Math.max(p.x, size.x - p.x), Math.max(p.y, size.y - p.y)) < r;

  c.save();
  c.beginPath();
  if (!beyond) c.arc(p.x, p.y, r, 0, 2 * Math.PI);
  for (const m of chase.marks ?? []) {
    const hole = holeOf(chase, m, now);
    if (!hole) continue;
    const q = at(map, m.place, datum);
    c.moveTo(q.x + pixels(map, m.place, hole), q.y);
    c.arc(q.x, q.y, pixels(map, m.place, hole), 0, 2 * Math.PI, true);
  }
  c.fillStyle = colour;
  c.strokeStyle = colour;
  if (beyond) c.stroke(); // the outlines of searched places
  c.globalAlpha = 0.12;
  if (!beyond) c.fill();
  const heading = compass.findIndex((h) => h === chase.heading);
  const towards = (heading * Math.PI) / 4 - Math.PI / 2;
  if (heading >= 0 && !beyond) {
    c.beginPath();
    c.moveTo(p.x, p.y);
    c.arc(p.x, p.y, r, towards - sector, towards + sector);
    c.fill();
  }
  c.globalAlpha = 1;
  c.beginPath();
  c.arc(p.x, p.y, r, 0, 2 * Math.PI);
  c.lineWidth = 3;
  if (!beyond) c.stroke();
  c.restore();

  if (heading >= 0) arrow(c, p, towards, palette, labels);
  if (words.start) {
    sign(c, p, { seen: true }, palette);
    labels.keep(p, 8);
    labels.add(words.start, [...around(p, 12), ...around(p, 30)], true);
  }
  for (const m of chase.marks ?? []) mark(c, at(map, m.place, datum), m, m.event === chase.event, palette, words, labels);
  // Where the ring's edge is out of view, its size stands at the foot of the map, or else near its centre.
  const ringWords = words.ring(metres, beyond);
  const spots: Spot[] = [...onCircle(p, r, size), [size.x / 2, size.y - 38, 'center', 1.7 * (1 - ringWords.length)], ...around(p, 30), ...around(p, 66)];
  ringWords.forEach((line, k) => labels.add(line, spots.map(([x, y, align, lines = 0]): Spot => [x, y, align, lines + 1.7 * k]), k === 0 && !beyond));
}

function mark(c: CanvasRenderingContext2D, p: L.Point, m: NonNullable<Chase['marks']>[number], last: boolean, palette: Palette, words: MarkWords, labels: Labels): void {
  const what = last ? words.lastSeen : m.seen ? words.seen : words.unseen;
  sign(c, p, m, palette);
  labels.keep(p, 8);
  labels.add(`${what}${m.doubtful ? '?' : ''} ${words.time(m.at)}`, [[p.x, p.y - 17, 'center'], ...around(p, 12).reverse()], last);
}

/** The way in which the person went, from the ring's centre. */
function arrow(c: CanvasRenderingContext2D, p: L.Point, towards: number, palette: Palette, labels: Labels): void {
  c.save();
  c.translate(p.x, p.y);
  c.rotate(towards);
  [c.strokeStyle, c.lineWidth, c.lineCap, c.lineJoin] = [palette.text, 3.5, 'round', 'round'];
  c.stroke(new Path2D('M9 0h43M42-9l11 9-11 9'));
  c.restore();
  for (const far of [24, 44]) labels.keep(p.add([far * Math.cos(towards), far * Math.sin(towards)]), 9);
}

/** Seen: a dot in a circle. Not seen: a cross. Doubtful clues are dashed. */
function sign(c: CanvasRenderingContext2D, p: L.Point, m: { seen: boolean; doubtful?: boolean }, palette: Palette): void {
  c.strokeStyle = m.doubtful ? palette.ink : palette.text;
  c.fillStyle = c.strokeStyle;
  c.lineWidth = 2.5;
  c.setLineDash(m.doubtful ? [2, 3] : []);
  c.beginPath();
  if (m.seen) c.arc(p.x, p.y, 8, 0, 2 * Math.PI);
  else {
    c.moveTo(p.x - 7, p.y - 7);
    c.lineTo(p.x + 7, p.y + 7);
    c.moveTo(p.x + 7, p.y - 7);
    c.lineTo(p.x - 7, p.y + 7);
  }
  c.stroke();
  c.setLineDash([]);
  if (m.seen && !m.doubtful) {
    c.beginPath();
    c.arc(p.x, p.y, 3, 0, 2 * Math.PI);
    c.fill();
  }
}
