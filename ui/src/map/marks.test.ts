import { describe, expect, it } from 'vitest';
import type { Shown } from '../lib/api/api';
import { countOf, markAt, marksOf, type Pixel } from './marks';

/** An incident whose coordinates are pixels. */
const at = (id: string, grade: number, x: number, more: object = {}): Shown =>
  ({ id, grade, status: 'reported', raised_at: '2026-05-01T08:00:00Z', place: { lon: x, lat: 100 }, ...more }) as Shown;
const pixelOf = (i: Shown): Pixel | undefined => (i.place.lon === undefined ? undefined : { x: i.place.lon, y: i.place.lat ?? 0 });
const ringing = { alarm: { open: true } };
const merged = (incidents: Shown[]): string[][] => marksOf(incidents, pixelOf).map((m) => m.all.map((i) => i.id));

describe('marks', () => {
  it('merge into the worst at its place, in whatever order they came', () => {
    const all = [at('lamp', 4, 100), at('fire', 1, 110, ringing), at('missing', 2, 120, ringing), at('far', 4, 200), at('nowhere', 1, 0, { place: {} })];
    for (const order of [all, [...all].reverse()]) expect(merged(order)).toEqual([['fire', 'missing', 'lamp'], ['far']]);
    expect(marksOf(all, pixelOf)[0]).toMatchObject({ x: 110, incident: { id: 'fire' } });
  });

  it('put no drill, ended alarm or closed incident over an alarm', () => {
    const all = [at('closed', 1, 100, { status: 'resolved' }), at('drill', 1, 100, { ...ringing, drill: true }), at('ended', 1, 100), at('lamp', 4, 100), at('help', 3, 100, ringing)];
    expect(merged(all)).toEqual([['help', 'ended', 'drill', 'lamp', 'closed']]);
  });

  it('count only the alarms where there are any', () => {
    const small = [at('lamp', 4, 100), at('lid', 4, 100), at('drill', 1, 100, { ...ringing, drill: true })];
    const alarms = [at('fire', 1, 100, ringing), at('missing', 2, 100, ringing)];
    expect([0, 1, 2].flatMap((n) => marksOf([...small, ...alarms.slice(0, n)], pixelOf).map(countOf))).toEqual([3, 1, 2]);
  });

  it('show a chosen small matter beside the alarm, clear of other marks', () => {
    const marks = marksOf([at('lamp', 4, 100), at('fire', 1, 100, ringing), at('west', 2, 60, ringing)], pixelOf, 'lamp');
    const lamp = marks.find((m) => m.incident.id === 'lamp');
    expect(lamp?.from).toEqual({ x: 100, y: 100 });
    for (const m of marks) if (lamp && m !== lamp) expect(Math.hypot(m.x - lamp.x, m.y - lamp.y)).toBeGreaterThan(40);
    expect(markAt(marks, { x: 105, y: 95 })?.all.map((i) => i.id)).toEqual(['fire', 'lamp']);
    expect(markAt(marks, { x: 300, y: 100 })).toBeUndefined();
  });

  it('of 600 incidents lose none, do not overlap, and show every alarm as an alarm', () => {
    const all = Array.from({ length: 600 }, (_, k) => at(`${k}`, k % 20 ? 4 : 1, 0, { place: { lon: (k * 137) % 560, lat: (k * 211) % 607 }, ...(k % 20 ? {} : ringing) }));
    const marks = marksOf(all, pixelOf);
    expect(marks.flatMap((m) => m.all)).toHaveLength(600);
    expect(marks.filter((m) => m.all.some((i) => i.grade < m.incident.grade))).toEqual([]);
    expect(marks.filter((m) => marks.some((o) => o !== m && Math.hypot(m.x - o.x, m.y - o.y) < 36))).toEqual([]);
  });
});
