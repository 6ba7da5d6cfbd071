import { expect, test } from 'vitest';
import type { Category, Shown } from '../../lib/api/api';
import { consequences, moved } from './correction';

const category = (c: Partial<Category>): Category => ({ alarm: true, sealed: false, police_only: false, ...c }) as Category;
const [fire, panic, domestic, quarrel] = [category({}), category({ police_only: true }), category({ police_only: true, sealed: true }), category({ alarm: false })];
const open = { alarm: { open: true } } as Shown;

test('the dispatcher reads whom a correction calls, and from whom it takes the incident', () => {
  expect(consequences(open, panic, fire)).toEqual(['correct.calls.all']);
  expect(consequences(open, fire, panic)).toEqual(['correct.police', 'correct.calls.police']);
  expect(consequences(open, fire, domestic)).toEqual(['correct.seals', 'correct.calls.police']);
  expect(consequences({ ...open, sealed: true }, domestic, fire)).toEqual(['correct.stays', 'correct.calls.police']);
  expect(consequences(open, fire, quarrel)).toEqual(['correct.ends']);
  expect(consequences({ alarm: { open: false, ended_by_kind: 'stood_down' } } as Shown, panic, fire)).toEqual([]);
});

test('a place is sent only if its position or words have changed', () => {
  const place = { lon: 116.5, lat: 39.32, grid: 'xinzhuang', words: '村口' };
  expect(moved(place, { ...place })).toBe(false);
  expect(moved(place, { ...place, words: '村西' })).toBe(true);
  expect(moved(place, { ...place, lon: 116.51 })).toBe(true);
});
