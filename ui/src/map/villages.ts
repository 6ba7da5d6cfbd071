import type L from 'leaflet';
import type { Point } from '../lib/api/api';
import { distance } from '../lib/geo/geo';
import type { Overlay } from './canvas';
import { around, type Labels } from './labels';
import type { Palette } from './palette';
import { at, dot, pixels, villagesNamed } from './territory';

/** A village on the map of a warning. Each look has a shape or size of its own, so that colour is not needed. */
export interface VillageMark {
  id: string;
  name: string;
  place: Point;
  look: (typeof looks)[number];
  /** How many people need help there. */
  help?: number | undefined;
  cutOff?: boolean;
}

/** The gravest first. */
const looks = ['silent', 'help', 'lacking', 'calling', 'answered', 'chosen', 'free'] as const;
const radii: Record<VillageMark['look'], number> = { silent: 11, help: 13, lacking: 7, calling: 6, answered: 5, chosen: 8, free: 5 };
/** How near a tap must be to a village, in pixels. */
const reach = 24;
/** So many villages are all named at any zoom. */
const few = 30;

const isGrave = (m: VillageMark): boolean => m.look === 'silent' || m.look === 'help';

/** Draws villages. The map fits the places that they have now, and does not move when their looks change. */
export function villageOverlay(marks: () => VillageMark[], choose: (id: string) => void): Overlay {
  let reachInMetres = 0;
  return {
    places: marks().map((m) => m.place),
    shows: marks,
    ownVillages: true,
    tap(p) {
      const [nearest] = [...marks()].sort((a, b) => distance(p, a.place) - distance(p, b.place));
      if (nearest && distance(p, nearest.place) <= reachInMetres) choose(nearest.id);
      return true;
    },
    draw(c, map, datum, palette, labels) {
      const all = looks.flatMap((look) => marks().filter((m) => m.look === look)).map((m) => ({ m, p: at(map, m.place, datum) }));
      if (all[0]) reachInMetres = (reach * 10_000) / pixels(map, all[0].m.place, 10_000);
      const namesAll = all.length <= few || map.getZoom() >= villagesNamed;
      for (const { m, p } of all) if (namesAll || isGrave(m)) label(m, p, palette, labels);
      for (const { m, p } of all.reverse()) drawMark(c, m, p, palette);
    },
  };
}

function label(m: VillageMark, p: L.Point, palette: Palette, labels: Labels): void {
  labels.keep(p, radii[m.look]);
  labels.add(m.name, around(p, radii[m.look] + 5), isGrave(m), m.look === 'silent' ? palette.grades[1] : undefined);
}

function drawMark(c: CanvasRenderingContext2D, m: VillageMark, p: L.Point, palette: Palette): void {
  const r = radii[m.look];
  const colours = { silent: palette.grades[1], help: palette.honey, lacking: palette.honey, calling: palette.text, answered: palette.fine, chosen: palette.act, free: palette.ink };
  dot(c, p, r, colours[m.look]);
  if (m.look === 'lacking') c.fillRect(p.x - r, p.y - r, 2 * r, 2 * r);
  if (m.look === 'silent') dot(c, p, r - 3.5, palette.paper);
  if (m.look === 'calling' || m.look === 'free') dot(c, p, r - 1.5, palette.paper);
  c.save();
  c.font = `700 ${palette.size}px ${palette.font}`;
  [c.textAlign, c.textBaseline, c.fillStyle] = ['center', 'middle', palette.onHoney];
  if (m.look === 'help') c.fillText(String(m.help), p.x, p.y + 1, 2 * r - 2);
  if (m.cutOff) {
    const corner = p.add([r + 2, -r - 2]);
    dot(c, corner, 8, palette.stale);
    c.fillStyle = palette.paper;
    c.fillText('×', corner.x, corner.y + 1);
  }
  c.restore();
}
