import type L from 'leaflet';
import { type Colleague, isLate, markWords } from '../lib/county/colleagues';
import type { Datum } from '../lib/geo/datum';
import { isCoarse, isGood, isStale } from '../lib/geo/fix';
import { around, type Labels } from './labels';
import type { Palette } from './palette';
import { at, pixels } from './territory';

/** The radius of a person's mark, and of the picture that has room for a leader's, in pixels. */
const [radius, half] = [7, 14];
/**
 * How many people in view get a label and the circle of their accuracy. Text is what takes the time without a GPU, and more
 * labels would cover the map. Zooming in shows the others'.
 */
const maxLabelled = 30;

/** What a mark looks like. The fill shows the step: outline for free, half for on the way, full for on the scene. */
interface Look {
  colour: string;
  paper: string;
  fill: 'none' | 'half' | 'full';
  /** The position is stale or coarse. */
  dashed: boolean;
  /** A leader's mark stands in a diamond. */
  leads: boolean;
  /** Device pixels for one of the map. */
  scale: number;
}

/** Each look is drawn once: copying a picture is many times faster than stroking circles. */
const pictures = new Map<string, HTMLCanvasElement>();

/** Draws the people who are in view. */
export function drawPeople(c: CanvasRenderingContext2D, map: L.Map, people: Colleague[], now: number, datum: Datum, palette: Palette, labels: Labels): void {
  if (people.length === 0) return;
  const size = map.getSize();
  const scale = c.getTransform().a;
  const inView = people
    .map((who) => ({ who, p: at(map, who.position.place, datum) }))
    .filter(({ p }) => p.x > -half && p.y > -half && p.x < size.x + half && p.y < size.y + half);
  // The leader first, then those whose age must be said.
  const rank = ({ leads, position }: Colleague): number => (leads ? 0 : isStale(position, now) ? 1 : 2);
  const ranked = [0, 1, 2].flatMap((r) => inView.filter(({ who }) => rank(who) === r));
  ranked.forEach(({ who, p }, k) => {
    if (k < maxLabelled || isCoarse(who.position)) accuracy(c, map, who, p, now, palette);
    labels.keep(p, who.leads ? half : radius);
    const words = k < maxLabelled ? markWords(who, now) : '';
    if (words) labels.add(words, around(p, who.leads ? half : radius + 1, 12).reverse(), 12, who.leads);
  });
  for (const { who, p } of ranked.reverse()) c.drawImage(pictureOf(lookOf(who, now, palette, scale)), p.x - half, p.y - half, 2 * half, 2 * half);
}

const colourOf = ({ position }: Colleague, now: number, palette: Palette): string => (isLate(position, now) || isStale(position, now) ? palette.ink : palette.act);

function lookOf(who: Colleague, now: number, palette: Palette, scale: number): Look {
  const { step } = who.position;
  const fill = step === 'on_scene' ? 'full' : step === 'accepted' || step === 'en_route' ? 'half' : 'none';
  return { colour: colourOf(who, now, palette), paper: palette.paper, fill, dashed: !isGood(who.position, now), leads: who.leads, scale };
}

/** The person is somewhere in this circle. */
function accuracy(c: CanvasRenderingContext2D, map: L.Map, who: Colleague, p: L.Point, now: number, palette: Palette): void {
  const r = pixels(map, who.position.place, who.position.accuracy ?? 0);
  if (r <= radius + 2) return;
  c.lineWidth = 1;
  c.strokeStyle = colourOf(who, now, palette);
  c.setLineDash(isGood(who.position, now) ? [] : [2, 3]);
  c.beginPath();
  c.arc(p.x, p.y, r, 0, 2 * Math.PI);
  c.stroke();
  c.setLineDash([]);
}

function pictureOf(look: Look): HTMLCanvasElement {
  const side = Math.ceil(2 * half * look.scale);
  const key = `${look.colour} ${look.paper} ${look.fill} ${look.dashed} ${look.leads} ${side}`;
  let picture = pictures.get(key);
  if (picture) return picture;
  picture = document.createElement('canvas');
  picture.width = picture.height = side;
  const c = picture.getContext('2d');
  c?.setTransform(side / (2 * half), 0, 0, side / (2 * half), side / 2, side / 2);
  if (c) paint(c, look);
  pictures.set(key, picture);
  return picture;
}

function paint(c: CanvasRenderingContext2D, { colour, paper, fill, dashed, leads }: Look): void {
  c.strokeStyle = colour;
  c.fillStyle = paper;
  c.setLineDash(dashed ? [2, 3] : []);
  if (leads) {
    const tip = half - 1;
    c.lineWidth = 1.5;
    for (const [x, y] of [[0, -tip], [tip, 0], [0, tip], [-tip, 0]] as const) c.lineTo(x, y);
    c.closePath();
    c.fill();
    c.stroke();
  }
  const r = leads ? radius - 2 : radius;
  c.lineWidth = 2.5;
  c.beginPath();
  c.arc(0, 0, r, 0, 2 * Math.PI);
  c.fill();
  c.stroke();
  if (fill === 'none') return;
  c.fillStyle = colour;
  c.beginPath();
  c.arc(0, 0, r, Math.PI / 2, Math.PI / 2 + (fill === 'full' ? 2 : 1) * Math.PI);
  c.fill();
}
