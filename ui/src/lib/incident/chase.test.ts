import { describe, expect, it } from 'vitest';
import type { Chase } from '../api/api';
import { doubtfulOf, holeOf, radiusOf } from './chase';

const at = '2026-05-01T08:00:00.000Z';
const start = Date.parse(at);
const place = { lon: 116.5, lat: 39.32 };
const unseen = { event: 'e2', seen: false, since: true, place, at, radius: 300 };
const chase: Chase = {
  from: place,
  event: 'e1',
  at,
  radius: 84,
  speed: 1.4,
  travel: 'foot',
  marks: [{ event: 'e1', seen: true, place, at }, unseen, { event: 'e3', seen: true, place, at, doubtful: true }],
};

describe('the ring of a search', () => {
  it('grows by its speed, and never shrinks, even if this clock is behind', () => {
    expect(radiusOf(chase, start - 60_000)).toBe(84);
    expect(radiusOf(chase, start)).toBe(84);
    expect(radiusOf(chase, start + 600_000)).toBeCloseTo(84 + 840);
  });

  it('has a hole at a searched place, which closes at that speed', () => {
    expect(holeOf(chase, unseen, start)).toBe(300);
    expect(holeOf(chase, unseen, start + 100_000)).toBeCloseTo(160);
    expect(holeOf(chase, unseen, start + 300_000)).toBe(0);
  });

  it('lists the sightings that are too far away for their time', () => {
    expect(doubtfulOf(chase)).toEqual(['e3']);
    expect(doubtfulOf(undefined)).toEqual([]);
  });
});
