import { expect, it } from 'vitest';
import type { Shown } from '../api/api';
import { withStreet } from './streets';
import { isAskedOf } from '../incident/village';

it('writes one street before the other words', () => {
  const names = ['东街', '小东街', '西街'];
  expect(withStreet('3 号', '东街', names)).toBe('东街 3 号');
  expect(withStreet('小东街 3 号', '东街', names)).toBe('东街 3 号');
  expect(withStreet('东街 3 号', '东街', names)).toBe('3 号');
});

it('asks no informant of another street, and the grid worker after the street', () => {
  const turns = [{ roles: ['informant'], street: '东街', at: new Date(0).toISOString() }, { roles: ['informant', 'grid_worker'], street: '东街', at: new Date(900).toISOString() }];
  const asked = (role: string, street: boolean): boolean[] => [0, 900].map((now) => isAskedOf({ offered: true, turns, mine: { street } } as Shown, { id: 'p', roles: [role] }, now));
  expect([asked('informant', true), asked('informant', false), asked('grid_worker', false)]).toEqual([[true, true], [false, false], [false, true]]);
});
