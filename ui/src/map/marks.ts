import type { Shown } from '../lib/api/api';
import { isClosed } from '../lib/incident/closed';

// Decides which marks stand for the incidents, in pixels. Drawing is in incidents.ts.

export interface Pixel {
  x: number;
  y: number;
}

export interface Mark extends Pixel {
  /** The incident that the mark looks like. */
  incident: Shown;
  /** All that it stands for, the worst first. */
  all: Shown[];
  /** Set on a chosen incident that stands beside a worse one: where it really is. */
  from?: Pixel;
}

/** Marks nearer than this would overlap, so they merge. */
const mergeWithin = 36;
/** How far a chosen incident stands from the worse one at its place. */
const aside = 44;
/** How near a tap must be to a mark. */
const reach = 24;

const apart = (p: Pixel, q: Pixel): number => Math.hypot(p.x - q.x, p.y - q.y);

/** Whether a real alarm is open. */
export const isAlarm = (i: Shown): boolean => !isClosed(i) && !i.drill && Boolean(i.alarm?.open);

/** The number on a mark. On an alarm it reads as so many alarms, so nothing else is counted there. */
export const countOf = (m: Mark): number => m.all.filter(isAlarm).length || m.all.length;

/** Real alarms first and closed incidents last; then by grade, real before drill, unanswered before answered, and age. */
function worstFirst(a: Shown, b: Shown): number {
  return (
    Number(isAlarm(b)) - Number(isAlarm(a)) ||
    Number(isClosed(a)) - Number(isClosed(b)) ||
    a.grade - b.grade ||
    Number(Boolean(a.drill)) - Number(Boolean(b.drill)) ||
    Number(Boolean(a.coming)) - Number(Boolean(b.coming)) ||
    Date.parse(a.raised_at) - Date.parse(b.raised_at)
  );
}

/** The marks of the incidents, the worst first. Each incident joins the nearest worse one that it would overlap. */
export function marksOf(incidents: Shown[], pixelOf: (i: Shown) => Pixel | undefined, selected?: string): Mark[] {
  const marks: Mark[] = [];
  const squares = new Map<string, Mark[]>();
  let covered: { incident: Shown; from: Pixel; by: Mark } | undefined;
  for (const incident of [...incidents].sort(worstFirst)) {
    const p = pixelOf(incident);
    if (!p) continue;
    const [col, row] = [Math.floor(p.x / mergeWithin), Math.floor(p.y / mergeWithin)];
    const neighbours = [-1, 0, 1].flatMap((x) => [-1, 0, 1].flatMap((y) => squares.get(`${col + x} ${row + y}`) ?? []));
    const worse = nearestMark(neighbours, p, mergeWithin);
    if (worse) {
      worse.all.push(incident);
      if (incident.id === selected) covered = { incident, from: p, by: worse };
      continue;
    }
    const mark = { x: p.x, y: p.y, incident, all: [incident] };
    marks.push(mark);
    squares.set(`${col} ${row}`, [...(squares.get(`${col} ${row}`) ?? []), mark]);
  }
  if (covered) marks.push({ ...beside(covered.by, marks), incident: covered.incident, all: [covered.incident], from: covered.from });
  return marks;
}

/** The spot next to a mark with the most room. The count is at the upper right, so the spots begin opposite it. */
function beside(mark: Mark, marks: Mark[]): Pixel {
  const spots = [3, 4, 2, 5, 1].map((k) => ({ x: mark.x + aside * Math.cos((k * Math.PI) / 4), y: mark.y + aside * Math.sin((k * Math.PI) / 4) }));
  const room = (p: Pixel): number => Math.round(Math.min(...marks.map((m) => apart(m, p))));
  return spots.reduce((best, p) => (room(p) > room(best) ? p : best));
}

function nearestMark(marks: Mark[], p: Pixel, within: number): Mark | undefined {
  return marks.filter((m) => apart(m, p) <= within).sort((a, b) => apart(a, p) - apart(b, p))[0];
}

/** The mark under the pointer. */
export const markAt = (marks: Mark[], p: Pixel): Mark | undefined => nearestMark(marks, p, reach);
