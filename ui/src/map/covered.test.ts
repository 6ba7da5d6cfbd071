import L from 'leaflet';
import { afterEach, expect, it, vi } from 'vitest';
import type { Shown } from '../lib/api/api';
import { toDatum } from '../lib/geo/datum';
import { gridOf, groundAt } from '../lib/geo/ground';
import { drawCovered, rasterOf, showGround } from './covered';
import type { Labels } from './labels';
import type { Palette } from './palette';
import { at } from './territory';

const [here, near, far] = [{ lon: 116.500125, lat: 39.320125 }, { lon: 116.500875, lat: 39.320375 }, { lon: 116.6, lat: 39.32 }];
const [x, y] = gridOf(here);
const view = { west: x - 50, east: x + 50, south: y - 50, north: y + 50 };

/** The coloured pixels as column and row. */
const coloured = (pixels: Uint8ClampedArray, width: number): number[][] => [...pixels].flatMap((v, k) => (v ? [[(k >> 2) % width, Math.floor(k / 4 / width)]] : []));

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it('pictures what is in view, north up, and several squares as one from afar', () => {
  const ground = groundAt([here, near, far]);
  const [fine, coarse] = [rasterOf(ground, view, 0), rasterOf(ground, view, 2)];
  expect(fine && coloured(fine.pixels, fine.width)).toEqual([[3, 6], [0, 7]]);
  expect(coarse && coloured(coarse.pixels, coarse.width)).toEqual([[0, 1]]);
  expect([fine, coarse].map((r) => Math.max(...(r?.pixels ?? [])))).toEqual([255, 102]);
  expect(rasterOf(groundAt([far]), view, 0)).toBeUndefined();
});

it.each(['wgs84', 'gcj02'] as const)('draws a square under the mark of who stands in it, in %s', (datum) => {
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(null);
  const box = Object.defineProperties(document.createElement('div'), { clientWidth: { value: 390 }, clientHeight: { value: 300 } });
  const centre = toDatum(here, datum);
  const map = L.map(box).setView([centre.lat, centre.lon], 17);
  const drawImage = vi.fn<(image: unknown, x: number, y: number, width: number, height: number) => void>();
  const draw = (): void =>
    drawCovered({ save: vi.fn(), restore: vi.fn(), drawImage } as unknown as CanvasRenderingContext2D, map, { id: 'a' } as Shown, datum, {} as Palette, {} as Labels);
  const hide = showGround('a', groundAt([here]));
  draw();
  hide();
  draw();
  expect(drawImage).toHaveBeenCalledOnce();
  const [, left = 0, top = 0, width = 0, height = 0] = drawImage.mock.calls[0] ?? [];
  expect(at(map, here, datum).distanceTo([left + width / 16, top + (15 * height) / 16])).toBeLessThan(2);
  map.remove();
});
