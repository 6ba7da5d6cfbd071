import type L from 'leaflet';
import type { Point, Shown } from '../lib/api/api';
import type { Colleague } from '../lib/county/colleagues';
import type { Datum } from '../lib/geo/datum';
import { pointOf } from '../lib/geo/geo';
import { at, dot, pixels } from './territory';
import { drawChase, type MarkWords } from './chase';
import { around, onCircle, type Labels } from './labels';
import type { Palette } from './palette';
import { drawPeople } from './people';

/** The moving parts of the map. */
export interface Live {
  incidents: Shown[];
  selected?: string | undefined;
  people: Colleague[];
  me?: Point | undefined;
  meWords: string;
  /** The label of an alarm's ring. */
  calledWords: (metres: number) => string;
  /** The label of the place from which an answer has moved the selected incident; empty: it is not drawn. */
  movedWords: string;
  /** Draw the route from this person to the selected incident. */
  route: boolean;
  /** The route's roads; empty for a straight line. */
  line: [lon: number, lat: number][];
  /** Where the route ends instead. */
  goal?: Point | undefined;
  marks: MarkWords;
  now: number;
  datum: Datum;
}

/** A ring of at least this radius means everybody and is not drawn, in metres. */
const widestRing = 100_000;

/** Draws what lies below the incidents' marks: rings, route and people. */
export function drawLive(c: CanvasRenderingContext2D, map: L.Map, l: Live, palette: Palette, labels: Labels): void {
  for (const i of l.incidents) {
    if (i.id !== l.selected) continue;
    if (i.chase) drawChase(c, map, i.chase, l.now, l.datum, palette, l.marks, labels);
    else called(c, map, i, l, palette, labels);
    if (l.movedWords) moved(c, map, i, l, palette, labels);
  }
  if (l.route) route(c, map, l, palette);
  drawPeople(c, map, l.people, l.now, l.datum, palette, labels);
  if (l.me) me(c, map, l.me, l, palette, labels);
}

/** Draws the latest ring in which everybody was called. Beside a search's ring it would be taken for that. */
function called(c: CanvasRenderingContext2D, map: L.Map, i: Shown, l: Live, palette: Palette, labels: Labels): void {
  const wave = i.waves?.filter((w) => !w.named && !w.skills?.length).pop();
  const middle = wave?.around ?? pointOf(i.place);
  if (!wave || !middle || wave.ring >= widestRing) return;
  const p = at(map, middle, l.datum);
  const r = pixels(map, middle, wave.ring + (wave.around ? 0 : (i.place.radius ?? 0)));
  c.strokeStyle = palette.grades[i.grade];
  c.lineWidth = 1.5;
  c.setLineDash(wave.provisional ? [2, 5] : [9, 5]);
  c.beginPath();
  c.arc(p.x, p.y, r, 0, 2 * Math.PI);
  c.stroke();
  c.setLineDash([]);
  labels.add(l.calledWords(wave.ring), onCircle(p, r, map.getSize()));
}

function moved(c: CanvasRenderingContext2D, map: L.Map, i: Shown, l: Live, palette: Palette, labels: Labels): void {
  const [from, to] = [pointOf(i.moved_from), pointOf(i.place)].map((place) => place && at(map, place, l.datum));
  if (!from || !to) return;
  c.strokeStyle = palette.text;
  c.lineWidth = 1.5;
  c.setLineDash([3, 5]);
  c.beginPath();
  c.moveTo(from.x, from.y);
  c.lineTo(to.x, to.y);
  c.stroke();
  c.setLineDash([]);
  dot(c, from, 5, palette.text);
  labels.add(l.movedWords, around(from, 14), true);
}

function route(c: CanvasRenderingContext2D, map: L.Map, l: Live, palette: Palette): void {
  const to = l.goal ?? pointOf(l.incidents.find((i) => i.id === l.selected)?.place);
  if (!l.me || !to) return;
  const roads = l.line.map(([lon, lat]) => ({ lon, lat }));
  c.strokeStyle = palette.act;
  c.lineWidth = 4;
  c.lineCap = 'round';
  c.lineJoin = 'round';
  c.setLineDash([1, 9]);
  c.beginPath();
  [l.me, ...roads, to].forEach((place, k) => {
    const p = at(map, place, l.datum);
    if (k) c.lineTo(p.x, p.y);
    else c.moveTo(p.x, p.y);
  });
  c.stroke();
  c.setLineDash([]);
  c.lineCap = 'butt';
}

function me(c: CanvasRenderingContext2D, map: L.Map, place: Point, l: Live, palette: Palette, labels: Labels): void {
  const p = at(map, place, l.datum);
  c.globalAlpha = 0.25;
  dot(c, p, 16, palette.act);
  c.globalAlpha = 1;
  dot(c, p, 10, palette.paper);
  dot(c, p, 7, palette.act);
  labels.keep(p, 15);
  labels.add(l.meWords, around(p, 16), true);
}
