import { expect, it } from 'vitest';
import type { Ringing } from '../../lib/duty/alarms.svelte';
import type { Shown } from '../../lib/api/api';
import type { Desk } from '../../lib/desk/desk.svelte';
import { calling, nameOf, numbered, onTop } from './calls';

const ring = (incident: string, grade: 1 | 2 | 3 | 4, distance: number, more: Partial<Ringing['frame']> = {}): Ringing =>
  ({ frame: { incident, grade, distance, place: {}, ...more }, at: 0, opened: false, aside: false }) as unknown as Ringing;

const phone = (...ringing: Ringing[]): Desk =>
  ({ own: {}, session: { person: { id: 'lin' } }, county: { incidents: new Map(), stationOf: () => undefined }, alarms: { ringing } }) as unknown as Desk;

const order = (desk: Desk): string[] => calling(desk, [desk]).map(([c]) => (c ? nameOf(c) : ''));

it('sorts calls for support first, then by severity and distance', () => {
  const desk = phone(ring('far fire', 1, 3000), ring('near', 2, 50), ring('near fire', 1, 300), ring('x', 3, 900, { support: 'colleague' }));
  expect(order(desk)).toEqual(['colleague', 'near fire', 'far fire', 'near']);
});

it('keeps the alarm on the screen unless a more severe one arrives', () => {
  const reading = phone(ring('read', 2, 900), ring('nearer', 2, 50));
  expect(onTop(calling(reading, []), '', 'read').map(nameOf)).toEqual(['read']);
  const worse = phone(ring('read', 2, 900), ring('worse', 1, 5000));
  expect(onTop(calling(worse, []), '', 'read').map(nameOf)).toEqual(['worse']);
  expect(onTop(calling(worse, []), 'read', 'worse').map(nameOf)).toEqual(['read']);
});

it('takes an unconfirmed alarm off the screen for a confirmed one', () => {
  const desk = phone(ring('false', 1, 50), ring('real', 1, 900));
  desk.county.incidents.set('false', { id: 'false', unconfirmed: true } as Shown);
  expect(onTop(calling(desk, []), '', 'false').map(nameOf)).toEqual(['real']);
});

it('finds the alarm of a text at the desk of the person for whom it rings', () => {
  const id = `${(112345678).toString(16).padStart(8, '0')}-0000`;
  const [sees, called] = [phone(), phone(ring(id, 1, 50))];
  sees.county.incidents.set(id, { id } as Shown);
  expect(numbered([sees, called], '12345678')?.desk).toBe(called);
  expect(numbered([sees], '12345678')?.incident).toBe(id);
  expect(numbered([sees, called], '12345679')).toBeUndefined();
});

it('takes a drill off the screen for a real alarm, unless it was picked after that arrived', () => {
  const all = calling(phone({ ...ring('drill', 1, 50, { drill: true }), order: 'o1' }, { ...ring('real', 3, 5000), at: 20 }), []);
  expect(onTop(all, '', 'drill').map(nameOf)).toEqual(['real']);
  expect(onTop(all, 'drill', 'drill', 10).map(nameOf)).toEqual(['real']);
  expect(onTop(all, 'drill', 'real', 30).map(nameOf)).toEqual(['drill']);
});
