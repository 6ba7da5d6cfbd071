import { expect, it } from 'vitest';
import type { Shown } from '../api/api';
import type { Ringing } from '../duty/alarms.svelte';
import type { Desk } from './desk.svelte';
import { isDeferred } from './deferral';

const frame = { incident: 'second', grade: 3 } as Ringing['frame'];
const ringing = (more: Partial<Ringing['frame']> = {}): Ringing => ({ frame: { ...frame, ...more }, at: 0, opened: false, aside: false });

function at(step: string | undefined, more: Partial<Shown> = {}, alarm = true): Pick<Desk, 'county' | 'session'> {
  const first = { id: 'first', status: 'dispatched', category: 'fire', alarm: { open: true }, ...(step ? { mine: { step } } : {}), ...more } as unknown as Shown;
  return {
    county: { incidents: new Map([['first', first]]), category: () => ({ alarm }) },
    session: { person: { id: 'vol' } },
  } as unknown as Desk;
}

// Gao is at a fire when somebody nearby asks for help.
it('defers alarms for a person on the scene of another one', () => {
  expect(isDeferred(at('on_scene'), ringing())).toBe(true);
  expect(isDeferred(at('en_route'), ringing())).toBe(true);
});

it.each([
  ['after the release', at('released'), ringing()],
  ['for a person who has not responded', at(undefined), ringing()],
  ['after the end of an alarm that was only answered', at('on_scene', { alarm: { open: false } }), ringing()],
  ['after the incident is resolved', at('on_scene', { status: 'resolved' }), ringing()],
  ['during a task without an alarm', at('accepted', {}, false), ringing()],
  ['for grade 1', at('on_scene'), ringing({ grade: 1 })],
  ['for a call by name', at('on_scene'), ringing({ named: true })],
  ['for a call by skill', at('on_scene'), ringing({ skills: ['boat'] })],
  ['for a call for support', at('on_scene'), ringing({ support: 'x' })],
  ['for the same incident', at('accepted', { id: 'second' }), ringing()],
])('sounds %s', (_, desk, r) => {
  expect(isDeferred(desk, r)).toBe(false);
});

it('silences a wave that the device heard before a restore, but not a later one', () => {
  const desk = at(undefined, { held: { alarm: true, waves: [1] } });
  expect([1, 2].map((wave) => isDeferred(desk, ringing({ incident: 'first', grade: 1, named: true, wave })))).toEqual([true, false]);
});

it('defers only drills for a person at a drill', () => {
  const desk = at('on_scene', { drill: true });
  expect([isDeferred(desk, ringing()), isDeferred(desk, ringing({ drill: true }))]).toEqual([false, true]);
});

const report = ringing({ category: 'fire', grade: 1, named: true });
it.each([
  ['waits behind the confirmed fire that he goes to', at('accepted'), report, true],
  ['sounds if it is of another category', at('accepted', { category: 'missing' }), report, false],
  ['sounds if his own is unconfirmed too', at('accepted', { unconfirmed: true }), report, false],
  ['sounds during a drill', at('accepted', { drill: true }), report, false],
  ['sounds if the desk sends him', at('accepted'), { ...report, order: 'x' }, false],
])('an unconfirmed fire %s', (_, desk, r, waits) => {
  desk.county.incidents.set('second', { id: 'second', unconfirmed: true } as Shown);
  expect(isDeferred(desk, r)).toBe(waits);
});
