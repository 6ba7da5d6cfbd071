import { expect, test } from 'vitest';
import type { Category, Line, Shown } from '../api/api';
import { categoriesOf, correctedSinceAnswer } from './corrections';

test('each line of a timeline is read by the category of its time', () => {
  const line = (event: string, category?: string, verdict = 'accepted'): Line => ({ event, verdict, body: category ? { category } : {} }) as Line;
  const lines = [line('a', 'fire_hazard'), line('b'), line('c', 'panic', 'stale'), line('d'), line('e', 'fire'), line('f')];
  const of = categoriesOf(lines, (id) => ({ id }) as Category, undefined);
  expect(lines.map((l) => of.get(l.event)?.id)).toEqual(['fire_hazard', 'fire_hazard', 'panic', 'fire_hazard', 'fire', 'fire']);
});

test('only somebody who set out before a correction is told of it', () => {
  const [before, corrected_at, after] = ['2026-03-01T08:00:00Z', '2026-03-01T08:01:00Z', '2026-03-01T08:02:00Z'];
  const told = (i: Partial<Shown>): boolean => correctedSinceAnswer({ corrected_at, ...i } as Shown, 'wang');
  expect(told({ mine: { step: 'en_route', at: before } })).toBe(true);
  expect(told({ answers: [{ person: 'wang', step: 'accepted', at: before }] })).toBe(true);
  expect(told({ mine: { step: 'en_route', at: after } })).toBe(false);
  expect(told({ mine: { step: 'declined', at: before } })).toBe(false);
  expect(told({ answers: [{ person: 'sun', step: 'accepted', at: before }] })).toBe(false);
});
