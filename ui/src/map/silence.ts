import type L from 'leaflet';
import type { SilentSpot } from '../lib/api/api';
import type { Datum } from '../lib/geo/datum';
import { at, pixels } from './territory';
import type { Palette } from './palette';

/** The radius of a spot without one of its own, in metres. */
const minRadius = 150;
/** The distance between hatch lines, in pixels. */
const hatch = 8;

/** Places where an alert would reach nobody are cross-hatched; unknown ones have single hatching. */
export function drawSilence(c: CanvasRenderingContext2D, map: L.Map, spots: SilentSpot[], datum: Datum, palette: Palette): void {
  for (const s of spots) {
    if (s.hearing !== 'silent' && s.hearing !== 'unknown') continue;
    const p = at(map, s.place, datum);
    const r = Math.max(10, pixels(map, s.place, s.radius || minRadius));
    c.save();
    c.beginPath();
    c.arc(p.x, p.y, r, 0, 2 * Math.PI);
    c.strokeStyle = palette.text;
    c.lineWidth = 2;
    c.stroke();
    c.clip();
    c.lineWidth = 1.5;
    c.beginPath();
    for (let d = -2 * r; d <= 2 * r; d += hatch) {
      c.moveTo(p.x + d - r, p.y - r);
      c.lineTo(p.x + d + r, p.y + r);
      if (s.hearing === 'silent') {
        c.moveTo(p.x + d - r, p.y + r);
        c.lineTo(p.x + d + r, p.y - r);
      }
    }
    c.stroke();
    c.restore();
  }
}
