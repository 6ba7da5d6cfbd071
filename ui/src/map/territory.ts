import type L from 'leaflet';
import type { Grids, Outline, Point, StationInfo } from '../lib/api/api';
import { toDatum, type Datum } from '../lib/geo/datum';
import { offset } from '../lib/geo/geo';
import type { Unmapped } from '../lib/geo/unmapped';
import type { BasePainter } from './base/painter';
import { around, Labels } from './labels';
import type { Palette } from './palette';

/** The static parts of the map. */
export interface TerritoryLayer {
  grids: Grids;
  stations: StationInfo[];
  unmapped: Unmapped[];
  datum: Datum;
}

/** A box's green mark would be taken for the state of its village. */
export const withoutVillages = (g: TerritoryLayer): TerritoryLayer => ({ ...g, grids: { ...g.grids, grids: [] }, stations: g.stations.filter((s) => s.kind !== 'village'), unmapped: [] });

/** Possible distances between grid lines in metres, and the fewest pixels between two lines. */
const steps = [500, 1000, 2000, 5000, 10_000, 20_000];
const minPixels = 56;
/** The zoom from which villages that have no area are named. */
export const villagesNamed = 12;

export function at(map: L.Map, p: Point, datum: Datum): L.Point {
  const s = toDatum(p, datum);
  return map.latLngToContainerPoint([s.lat, s.lon]);
}

/** Converts metres to pixels around p. */
export function pixels(map: L.Map, p: Point, metres: number): number {
  const a = map.latLngToContainerPoint([p.lat, p.lon]);
  const q = offset(p, metres, 0);
  return map.latLngToContainerPoint([q.lat, q.lon]).x - a.x;
}

/** Draws the county's grids, landmarks and stations, on the base map or else on a kilometre grid. */
export function drawTerritory(c: CanvasRenderingContext2D, map: L.Map, size: L.Point, g: TerritoryLayer, palette: Palette, base?: BasePainter): void {
  c.fillStyle = palette.background;
  c.fillRect(0, 0, size.x, size.y);
  if (base) base.draw(c, map, size, palette);
  else kilometres(c, map, size, g, palette);
  // A filled grid would hide the base map.
  const filled = !base;
  for (const o of g.grids.outlines ?? []) outline(c, map, o, g.datum, palette, filled);
  for (const grid of circles(g)) gridCircle(c, map, grid.place, grid.radius, g.datum, palette);
  for (const mark of g.grids.landmarks ?? []) landmark(c, at(map, mark.place, g.datum), palette);
  for (const v of g.unmapped) dot(c, at(map, v.place, g.datum), 3, palette.ink);
  for (const s of g.stations) if (s.place) station(c, at(map, s.place, g.datum), s.alive, palette);
  if (!base) return;
  const labels = new Labels(size);
  labelTerritory(map, g, labels);
  labels.reserve(c, palette);
  base.name(map, size, labels, new Set([...g.stations, ...g.unmapped, ...g.grids.grids, ...(g.grids.outlines ?? []), ...(g.grids.landmarks ?? [])].map((x) => x.name)));
  labels.write(c, palette);
}

/** Labels stations first, then areas, then landmarks. */
export function labelTerritory(map: L.Map, g: TerritoryLayer, labels: Labels): void {
  for (const s of g.stations) {
    if (!s.place) continue;
    const p = at(map, s.place, g.datum);
    labels.keep(p, 10);
    // The second set of positions is for a station that has an incident on top of it.
    labels.add(s.name, [...around(p, 12), ...around(p, 24)], true);
  }
  for (const o of g.grids.outlines ?? []) nameOutline(map, o, g.datum, labels);
  for (const grid of circles(g)) {
    const r = pixels(map, grid.place, grid.radius);
    if (r > 16) labels.add(grid.name, around(at(map, grid.place, g.datum), r).slice(0, 2));
  }
  if (map.getZoom() >= villagesNamed) for (const v of g.unmapped) labels.add(v.name, around(at(map, v.place, g.datum), 6));
  for (const mark of g.grids.landmarks ?? []) {
    const p = at(map, mark.place, g.datum);
    labels.keep(p, 4);
    if (map.getZoom() >= 13) labels.add(mark.name, around(p, 5).reverse());
  }
}

/** Grids without an outline are drawn as circles. */
function circles(g: TerritoryLayer): Grids['grids'] {
  const drawn = new Set((g.grids.outlines ?? []).map((o) => o.id));
  return g.grids.grids.filter((x) => !drawn.has(x.id));
}

function kilometres(c: CanvasRenderingContext2D, map: L.Map, size: L.Point, g: TerritoryLayer, palette: Palette): void {
  const origin = g.stations.find((s) => s.place)?.place ?? g.grids.grids[0]?.place;
  if (!origin) return;
  const zero = { lon: Math.floor(origin.lon * 10) / 10, lat: Math.floor(origin.lat * 10) / 10 };
  const perMetre = pixels(map, zero, 1000) / 1000;
  const step = steps.find((s) => s * perMetre >= minPixels) ?? 50_000;
  const gap = step * perMetre;
  const start = at(map, zero, g.datum);
  c.strokeStyle = palette.line;
  c.lineWidth = 1;
  c.beginPath();
  for (let x = ((start.x % gap) + gap) % gap; x < size.x; x += gap) {
    c.moveTo(Math.round(x) + 0.5, 0);
    c.lineTo(Math.round(x) + 0.5, size.y);
  }
  for (let y = ((start.y % gap) + gap) % gap; y < size.y; y += gap) {
    c.moveTo(0, Math.round(y) + 0.5);
    c.lineTo(size.x, Math.round(y) + 0.5);
  }
  c.stroke();
}

/** Line style of a border, and the zoom from which its name is shown, by kind. */
const borders: Record<Outline['kind'], { width: number; dash: number[]; named: number }> = {
  county: { width: 3, dash: [], named: 30 },
  township: { width: 2, dash: [10, 4], named: 10 },
  village: { width: 1.2, dash: [6, 4], named: 30 },
  grid: { width: 1, dash: [2, 3], named: 13 },
  street: { width: 1, dash: [1, 3], named: 15 },
};

function outline(c: CanvasRenderingContext2D, map: L.Map, o: Outline, datum: Datum, palette: Palette, filled: boolean): void {
  const style = borders[o.kind];
  c.beginPath();
  for (const ring of o.rings) {
    (ring ?? []).forEach((place, k) => {
      const [lon, lat] = place ?? [0, 0];
      const p = at(map, { lon, lat }, datum);
      if (k) c.lineTo(p.x, p.y);
      else c.moveTo(p.x, p.y);
    });
    c.closePath();
  }
  if (filled && o.kind === 'grid') {
    c.globalAlpha = 0.35;
    c.fillStyle = palette.line;
    c.fill('evenodd');
    c.globalAlpha = 1;
  }
  c.setLineDash(style.dash);
  c.strokeStyle = palette.ink;
  c.lineWidth = style.width;
  c.stroke();
  c.setLineDash([]);
}

function nameOutline(map: L.Map, o: Outline, datum: Datum, labels: Labels): void {
  if (map.getZoom() < borders[o.kind].named) return;
  let [west, east, north] = [180, -180, -90];
  for (const [lon, lat] of o.rings.flatMap((ring) => ring ?? []).filter((place) => place !== null)) {
    west = Math.min(west, lon);
    east = Math.max(east, lon);
    north = Math.max(north, lat);
  }
  const left = at(map, { lon: west, lat: north }, datum);
  const right = at(map, { lon: east, lat: north }, datum);
  if (right.x - left.x <= minPixels / 2) return;
  const town = o.kind === 'township';
  labels.add(o.name, [[(left.x + right.x) / 2, left.y + (town ? 16 : -4), 'center']], town);
}

function gridCircle(c: CanvasRenderingContext2D, map: L.Map, place: Point, radius: number, datum: Datum, palette: Palette): void {
  const p = at(map, place, datum);
  const r = Math.max(4, pixels(map, place, radius));
  c.beginPath();
  c.arc(p.x, p.y, r, 0, 2 * Math.PI);
  // With an outline it would look like an alarm's ring.
  c.globalAlpha = 0.07;
  c.fillStyle = palette.ink;
  c.fill();
  c.globalAlpha = 1;
}

export function dot(c: CanvasRenderingContext2D, p: L.Point, radius: number, colour: string): void {
  c.fillStyle = colour;
  c.beginPath();
  c.arc(p.x, p.y, radius, 0, 2 * Math.PI);
  c.fill();
}

function landmark(c: CanvasRenderingContext2D, p: L.Point, palette: Palette): void {
  c.fillStyle = palette.ink;
  c.beginPath();
  c.moveTo(p.x, p.y - 5);
  c.lineTo(p.x + 5, p.y + 4);
  c.lineTo(p.x - 5, p.y + 4);
  c.fill();
}

function station(c: CanvasRenderingContext2D, p: L.Point, alive: boolean, palette: Palette): void {
  c.beginPath();
  for (let i = 0; i < 6; i++) {
    const a = (Math.PI / 3) * i + Math.PI / 6;
    const x = p.x + 10 * Math.cos(a);
    const y = p.y + 10 * Math.sin(a);
    if (i) c.lineTo(x, y);
    else c.moveTo(x, y);
  }
  c.closePath();
  c.lineWidth = 2.5;
  c.strokeStyle = alive ? palette.fine : palette.stale;
  c.fillStyle = alive ? palette.paper : palette.background;
  c.setLineDash(alive ? [] : [3, 3]);
  c.fill();
  c.stroke();
  c.setLineDash([]);
}
