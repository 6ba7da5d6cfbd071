import type L from 'leaflet';
import type { Point, Shown } from '../lib/api/api';
import type { County } from '../lib/county/county.svelte';
import { callerAt, callFor, openCalls } from '../lib/desk/support';
import type { Datum } from '../lib/geo/datum';
import { say } from '../words/words.svelte';
import { around, type Labels } from './labels';
import type { Palette } from './palette';
import { at } from './territory';

/** Somebody who calls for support. */
export interface Caller {
  incident: string;
  place: Point;
  words: string;
}

/** In pixels: the ring has room for the mark of a person or an incident. */
const radius = 24;

/** The callers whose place is known, except the viewer. */
export function callersOf(county: County, incidents: Shown[], now: number): Caller[] {
  return incidents.flatMap((i) =>
    (i.support ? openCalls(i, now) : [callFor(i)]).flatMap((s) => {
      const place = s && s.by !== county.me && callerAt(county, s);
      if (!place) return [];
      const words = i.support ? say(s.missed ? 'checkin.missed.by' : 'dispatch.support.from', { person: county.nameOf(s.by, s.name) }) : say('patrol.support.title');
      return { incident: i.id, place, words };
    }),
  );
}

export function drawCallers(c: CanvasRenderingContext2D, map: L.Map, callers: Caller[], datum: Datum, palette: Palette, labels: Labels): void {
  for (const { place, words } of callers) {
    const p = at(map, place, datum);
    c.beginPath();
    c.arc(p.x, p.y, radius, 0, 2 * Math.PI);
    c.strokeStyle = palette.grades[1];
    c.lineWidth = 5;
    c.stroke();
    labels.add(words, around(p, radius + 4, 14), 14, true);
  }
}
