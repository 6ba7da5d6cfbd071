import type L from 'leaflet';
import { type Colleague, isLate, markWords } from '../lib/county/colleagues';
import type { Datum } from '../lib/geo/datum';
import { isCoarse, isGood, isStale } from '../lib/geo/fix';
import { around, type Labels } from './labels';
import type { Palette } from './palette';
import { at, pixels } from './territory';

/** The radius of a face, and of the dot for somebody who has no name here or stands in a crowd, in pixels. */
const [faceRadius, dotRadius] = [15, 7];
/** Half the side of a picture. */
const half = faceRadius + 2;
/**
 * How many people in view get a face, a label and the circle of their accuracy. Text is what takes the time without a GPU, and
 * more would cover the map. Zooming in shows the others'.
 */
const maxLabelled = 30;

/** What a person looks like: outlined until he sets off, then honey, and green once he is there. */
export interface Look {
  /** Empty for a dot. */
  initial: string;
  fill: string;
  edge: string;
  ink: string;
  /** The position is stale or coarse. */
  dashed: boolean;
}

/** Each look is drawn once: copying a picture is many times faster than stroking circles. */
const pictures = new Map<string, HTMLCanvasElement>();

/** Draws the people who are in view. */
export function drawPeople(c: CanvasRenderingContext2D, map: L.Map, people: Colleague[], now: number, datum: Datum, palette: Palette, labels: Labels): void {
  if (people.length === 0) return;
  const size = map.getSize();
  const inView = people
    .map((who) => ({ who, p: at(map, who.position.place, datum) }))
    .filter(({ p }) => p.x > -half && p.y > -half && p.x < size.x + half && p.y < size.y + half);
  // The leader first, then those whose age must be said.
  const rank = ({ leads, position }: Colleague): number => (leads ? 0 : isStale(position, now) ? 1 : 2);
  const ranked = [0, 1, 2].flatMap((r) => inView.filter(({ who }) => rank(who) === r));
  const looks = ranked.map(({ who, p }, k) => {
    const look = lookOf(who, k < maxLabelled, now, palette);
    const r = look.initial ? faceRadius : dotRadius;
    if (k < maxLabelled || isCoarse(who.position)) accuracy(c, map, who, p, now, palette);
    labels.keep(p, r);
    const words = k < maxLabelled ? markWords(who, now) : '';
    // A responder's name is in the list of people.
    if (words && !(words === who.name && who.position.step)) labels.add(words, around(p, r + 2).reverse(), who.leads);
    return { look, p };
  });
  for (const { look, p } of looks.reverse()) drawFace(c, p, look, palette);
}

export const initialOf = (name: string): string => [...name.trim()][0] ?? '';

function lookOf({ name, position }: Colleague, hasRoom: boolean, now: number, palette: Palette): Look {
  const { step } = position;
  const old = isLate(position, now) || isStale(position, now);
  const colour = old ? palette.ink : step === 'on_scene' ? palette.fine : step === 'accepted' || step === 'en_route' ? palette.honey : palette.act;
  const common = { initial: hasRoom ? initialOf(name) : '', dashed: !isGood(position, now) };
  if (old || (step !== 'on_scene' && step !== 'en_route')) return { ...common, fill: palette.paper, edge: colour, ink: old ? palette.ink : palette.text };
  return { ...common, fill: colour, edge: palette.paper, ink: colour === palette.honey ? palette.onHoney : palette.paper };
}

/** The person is somewhere in this circle. */
function accuracy(c: CanvasRenderingContext2D, map: L.Map, who: Colleague, p: L.Point, now: number, palette: Palette): void {
  const r = pixels(map, who.position.place, who.position.accuracy ?? 0);
  if (r <= faceRadius) return;
  c.lineWidth = 1;
  c.strokeStyle = palette.ink;
  c.setLineDash(isGood(who.position, now) ? [] : [2, 3]);
  c.beginPath();
  c.arc(p.x, p.y, r, 0, 2 * Math.PI);
  c.stroke();
  c.setLineDash([]);
}

export function drawFace(c: CanvasRenderingContext2D, p: L.Point, look: Look, palette: Palette): void {
  const side = Math.ceil(2 * half * c.getTransform().a);
  const key = `${Object.values(look).join()} ${side} ${palette.size}`;
  const picture = pictures.get(key) ?? pictureOf(look, side, palette);
  pictures.set(key, picture);
  c.drawImage(picture, p.x - half, p.y - half, 2 * half, 2 * half);
}

function pictureOf({ initial, fill, edge, ink, dashed }: Look, side: number, palette: Palette): HTMLCanvasElement {
  const picture = Object.assign(document.createElement('canvas'), { width: side, height: side });
  const c = picture.getContext('2d');
  if (!c) return picture;
  c.setTransform(side / (2 * half), 0, 0, side / (2 * half), side / 2, side / 2);
  [c.fillStyle, c.strokeStyle, c.lineWidth] = [fill, edge, 2.5];
  c.setLineDash(dashed ? [3, 3] : []);
  c.arc(0, 0, initial ? faceRadius : dotRadius, 0, 2 * Math.PI);
  c.fill();
  c.stroke();
  [c.fillStyle, c.font, c.textAlign, c.textBaseline] = [ink, `700 ${palette.size}px ${palette.font}`, 'center', 'middle'];
  c.fillText(initial, 0, 1);
  return picture;
}
