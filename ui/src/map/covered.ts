import type L from 'leaflet';
import { fromDatum, type Datum } from '../lib/geo/datum';
import { cornerOf, gridOf, pointAt, type Ground } from '../lib/geo/ground';
import type { IncidentLayer } from './canvas';
import { at } from './territory';

/** Squares that would be narrower than so many pixels are drawn several as one, so that a single lane stays visible. */
const narrowest = 1.5;
/** The opacity, of 255, from which such a group starts: a lane through it must not look like a field that was combed. */
const faintest = 80;

/** The ground that maps draw with an incident. */
const shown = new Map<string, Ground>();
let scratch: HTMLCanvasElement | undefined;

/** Has maps draw ground with an incident, until the returned function is called. */
export function showGround(incident: string, ground: Ground): () => void {
  shown.set(incident, ground);
  return () => shown.get(incident) === ground && shown.delete(incident);
}

/** A part of the grid, in columns and rows; east and north lie outside it. */
export interface Extent {
  west: number;
  south: number;
  east: number;
  north: number;
}

/** A picture of ground. Each pixel stands for 2^shift squares each way, and is the stronger the more of them are covered. */
export interface Raster extends Extent {
  width: number;
  height: number;
  pixels: Uint8ClampedArray<ArrayBuffer>;
}

/** The picture of the ground that lies in view; undefined if none does. */
export function rasterOf(ground: Ground, view: Extent, shift: number): Raster | undefined {
  const inView: [column: number, row: number, rows: readonly number[]][] = [];
  let [west, south, east, north] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const [block, rows] of ground) {
    const [x, y] = cornerOf(block);
    if (x + 8 < view.west || x > view.east || y + 8 < view.south || y > view.north) continue;
    inView.push([x, y, rows]);
    [west, south, east, north] = [Math.min(west, x), Math.min(south, y), Math.max(east, x + 7), Math.max(north, y + 7)];
  }
  if (inView.length === 0) return undefined;
  const [left, top] = [west >> shift, north >> shift];
  const [width, height] = [(east >> shift) - left + 1, top - (south >> shift) + 1];
  const pixels = new Uint8ClampedArray(4 * width * height);
  const share = (255 - faintest) / 4 ** shift;
  for (const [x, y, rows] of inView) {
    for (let k = 0; k < 8; k++) {
      const start = (top - ((y + k) >> shift)) * width - left;
      for (let bits = rows[k] ?? 0, column = x; bits; bits >>= 1, column++) {
        const alpha = 4 * (start + (column >> shift)) + 3;
        if (bits & 1) pixels[alpha] = Math.max(pixels[alpha] ?? 0, faintest) + share;
      }
    }
  }
  return { west: left << shift, east: (left + width) << shift, south: (top + 1 - height) << shift, north: (top + 1) << shift, width, height, pixels };
}

function viewOf(map: L.Map, datum: Datum): Extent {
  const bounds = map.getBounds();
  const [west, south] = gridOf(fromDatum({ lon: bounds.getWest(), lat: bounds.getSouth() }, datum));
  const [east, north] = gridOf(fromDatum({ lon: bounds.getEast(), lat: bounds.getNorth() }, datum));
  return { west, south, east, north };
}

function paint(raster: Raster, colour: string): HTMLCanvasElement {
  scratch ??= document.createElement('canvas');
  [scratch.width, scratch.height] = [raster.width, raster.height];
  const c = scratch.getContext('2d');
  if (!c) return scratch;
  c.putImageData(new ImageData(raster.pixels, raster.width), 0, 0);
  c.globalCompositeOperation = 'source-in';
  c.fillStyle = colour;
  c.fillRect(0, 0, raster.width, raster.height);
  return scratch;
}

/**
 * Draws covered ground as flat squares without an outline or a mark, unlike any clue. It is one small picture, stretched:
 * a rectangle for each square would be too slow without a GPU. Over one view, the projection and the datum's shift are
 * linear to within a few pixels.
 */
export const drawCovered: IncidentLayer = (c, map, i, datum, palette) => {
  const ground = shown.get(i.id);
  if (!ground?.size || !map.getSize().x) return;
  const view = viewOf(map, datum);
  const shift = Math.max(0, Math.ceil(Math.log2((narrowest * (view.east - view.west)) / map.getSize().x)));
  const raster = rasterOf(ground, view, shift);
  if (!raster) return;
  const from = at(map, pointAt(raster.west, raster.north), datum);
  const to = at(map, pointAt(raster.east, raster.south), datum);
  c.save();
  c.imageSmoothingEnabled = false;
  c.globalAlpha = 0.5;
  c.drawImage(paint(raster, palette.fine), from.x, from.y, to.x - from.x, to.y - from.y);
  c.restore();
};
