import { expect, it } from 'vitest';
import type { Shown } from '../api/api';
import { askedSoFar, departmentNews, isAskedOf } from './village';

const at = (hour: number): string => `2026-03-01T${String(hour).padStart(2, '0')}:00:00.000Z`;
const matter = (more: Partial<Shown> = {}): Shown =>
  ({
    id: 'i1', offered: true, coming: 0,
    turns: [{ roles: ['grid_worker'], at: at(8), first: true }, { roles: ['grid_leader'], at: at(9) }, { roles: ['grid_worker'], at: at(15), first: true }],
    ...more,
  }) as Shown;

it('a matter is asked of one tier after the other, without a word from the station', () => {
  const asked = (role: string, hour: number, more?: Partial<Shown>): boolean => isAskedOf(matter(more), { id: 'p', roles: [role] }, Date.parse(at(hour)));
  expect([7, 8, 9, 15].map((h) => asked('grid_worker', h))).toEqual([false, true, false, true]);
  expect([8, 9, 15].map((h) => asked('grid_leader', h))).toEqual([false, true, false]);
  expect(asked('grid_worker', 8, { coming: 1 })).toBe(false);
  expect(asked('grid_worker', 8, { offered: false })).toBe(false);
  expect(asked('grid_worker', 8, { mine: { passed_over: ['grid_worker'] } })).toBe(false);
  const chosen = (person: string): boolean => asked('mediator', 8, { turns: [{ roles: ['mediator'], person, at: at(8), first: true }] });
  expect([chosen('p'), chosen('q')]).toEqual([true, false]);
});

it('a request for a mediator is asked of mediators although somebody has the matter', () => {
  const asked = (role: string, more: Partial<Shown>): boolean => isAskedOf(matter({ coming: 1, ...more }), { id: 'p', roles: [role] }, Date.parse(at(8)));
  const request = { mediator_asked: { at: at(8) } };
  expect([asked('mediator', request), asked('grid_worker', request), asked('mediator', {})]).toEqual([true, false, false]);
});

it('a matter that a department handed back is news until it is referred again or settled', () => {
  const back = { department: 'power', step: 'returned', at: at(8) } as const;
  expect(departmentNews(matter({ departments: [back] }))).toBe('returned');
  expect(departmentNews(matter({ departments: [back], claimed: 'repaired' }))).toBeUndefined();
  expect(departmentNews(matter({ offered: false, departments: [back, { department: 'water', at: at(9) }] }))).toBeUndefined();
});

it('nobody failed to take what the village was told of anew', () => {
  const all = askedSoFar(matter(), Date.parse(at(16)));
  expect(all.map((a) => a.before?.roles[0])).toEqual([undefined, 'grid_worker', undefined]);
});
