import type L from 'leaflet';
import type { Point, Shown } from '../lib/api/api';
import type { County } from '../lib/county/county.svelte';
import { callerAt, callFor, openCalls } from '../lib/desk/support';
import type { Datum } from '../lib/geo/datum';
import { say } from '../words/words.svelte';
import { around, type Labels } from './labels';
import type { Palette } from './palette';
import { drawFace, initialOf } from './people';
import { at, dot } from './territory';

/** Somebody who calls for support. */
export interface Caller {
  incident: string;
  person: string;
  /** Empty if the viewer may not know it. */
  name: string;
  place: Point;
  words: string;
}

/** The radius of the halo in pixels. It shows around the mark of an incident, too. */
const radius = 28;

/** The callers whose place is known, except the viewer. */
export function callersOf(county: County, incidents: Shown[], now: number): Caller[] {
  return incidents.flatMap((i) =>
    (i.support ? openCalls(i, now) : [callFor(i)]).flatMap((s) => {
      const place = s && s.by !== county.me && callerAt(county, s);
      if (!place) return [];
      const name = i.support ? county.nameOf(s.by, s.name) : '';
      const words = i.support ? say(s.missed ? 'checkin.missed.by' : 'dispatch.support.from', { person: name }) : say('patrol.support.title');
      return { incident: i.id, person: s.by, name, place, words };
    }),
  );
}

/** Draws the halos and adds the labels, before anything else takes their room. */
export function markCallers(c: CanvasRenderingContext2D, map: L.Map, callers: Caller[], datum: Datum, palette: Palette, labels: Labels): void {
  for (const { place, words } of callers) {
    const p = at(map, place, datum);
    c.globalAlpha = 0.3;
    dot(c, p, radius, palette.grades[1]);
    c.globalAlpha = 1;
    labels.keep(p, radius - 8);
    labels.add(words, around(p, radius), true, palette.grades[1]);
  }
}

/** Draws the callers' faces, over everybody else's. */
export function drawCallers(c: CanvasRenderingContext2D, map: L.Map, callers: Caller[], datum: Datum, palette: Palette): void {
  for (const { place, name } of callers) {
    drawFace(c, at(map, place, datum), { initial: initialOf(name), fill: palette.grades[1], edge: palette.paper, ink: palette.paper, dashed: false }, palette);
  }
}
