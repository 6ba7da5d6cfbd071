import { describe, expect, it } from 'vitest';
import { distance, offset } from '../lib/geo/geo';
import { outlineOf } from '../lib/geo/outline';
import { contains, crossesItself, metresFrom, shapeOf } from './shapes';

const at = (east: number, north: number) => offset({ lon: 116.5, lat: 39.32 }, east, north);
/** An L whose north-eastern quarter is missing. */
const corners = [at(0, 0), at(400, 0), at(400, 200), at(200, 200), at(200, 400), at(0, 400)];

describe.each([
  ['counter-clockwise', corners],
  ['clockwise', [...corners].reverse()],
])('a sector drawn %s', (_, drawn) => {
  const shape = shapeOf(outlineOf(drawn));

  it('has the centre of its area', () => {
    expect(distance(shape.centre, at(500 / 3, 500 / 3))).toBeLessThan(2);
  });

  it('contains only its own ground', () => {
    expect([at(100, 300), at(300, 100), at(300, 300), at(-10, 100)].map((p) => contains(shape, p))).toEqual([true, true, false, false]);
  });

  it('is as far as its nearest border', () => {
    expect([at(100, 100), at(300, 250), at(-300, -400)].map((p) => Math.round(metresFrom(shape, p) / 10) * 10)).toEqual([0, 50, 500]);
  });
});

it('decodes an outline once', () => {
  expect(shapeOf(outlineOf(corners))).toBe(shapeOf(outlineOf(corners)));
});

it('finds a border that crosses itself', () => {
  expect(crossesItself(corners)).toBe(false);
  expect(crossesItself([at(0, 0), at(100, 0), at(0, 100), at(100, 100)])).toBe(true);
});
