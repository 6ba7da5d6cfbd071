import { describe, expect, it } from 'vitest';
import type { Shown, ShownCheckIn } from '../api/api';
import { remember, timersOf, type Known } from './checkin';
import type { Item } from '../outbox/item';

const until = '2026-03-01T15:30:00.000Z';
const ended: ShownCheckIn = { person: 'lin', incident: 'a', number: 2 };
const running: ShownCheckIn = { ...ended, minutes: 30, until };
const task = (more: object, id = 'a'): Shown => ({ id, status: 'handling', ...more }) as Shown;
const having = (c: ShownCheckIn): Shown[] => [task({ check_ins: [c] })];
const sent = (minutes: number, number: number, state = 'saved'): Item[] => [{ path: '/v1/incidents/a/events', state, body: { kind: 'checked_in', minutes, number } } as unknown as Item];

/** What the bar says, on a phone that was shown the running timer before unless more says otherwise. */
function bar(incidents: Shown[], more: Partial<Known> = {}): string[] {
  const k: Known = {
    person: 'lin',
    incidents: new Map(incidents.map((i) => [i.id, i])),
    remembered: { a: { holder: 'a', number: 2, minutes: 30, until: Date.parse(until), missed: false } },
    outbox: [],
    gone: [],
    cutOff: false,
    signedOut: false,
    ...more,
  };
  return timersOf({ ...k, remembered: remember(k) }).map((t) => `${t.incident} ${t.state}${t.waiting ? ' waiting' : ''}`);
}

describe('a phone says of a check-in timer', () => {
  const merged = task({ status: 'merged', mine: { merged_into: 'b' } });
  it.each<[string, Shown[], Partial<Known>, string[]]>([
    ['that no station has it', [task({})], { remembered: {}, outbox: sent(15, 1) }, ['a unsent waiting']],
    ['nothing if it was refused', [task({})], { remembered: {}, outbox: sent(15, 1, 'refused') }, []],
    ["nothing of a colleague's", having({ ...running, person: 'wang' }), { remembered: {} }, []],
    ['that it runs', having(running), { outbox: sent(30, 2, 'taken') }, ['a running']],
    ['that it runs, after a reload without a link', [], {}, ['a running']],
    ['that it runs until its end is delivered', having(running), { outbox: sent(0, 3) }, ['a running waiting']],
    ['nothing once he has ended it', having({ ...ended, number: 3 }), {}, []],
    ['that only a cut-off box has its end', having({ ...ended, number: 3, provisional: true }), { cutOff: true }, ['a ended_here']],
    ['that support was called', having({ ...running, missed: true }), {}, ['a called']],
    ['that the closing has stopped it', [task({ status: 'resolved' })], {}, ['a stopped']],
    ['that a post has stopped it', having({ ...ended, stopped: true }), {}, ['a stopped']],
    ['that this station has only an earlier one', having({ ...running, number: 1 }), {}, ['a unknown']],
    ['that the incident is kept from him', [], { gone: ['a'] }, ['a unknown']],
    ['that he is signed out', having(running), { signedOut: true }, ['a unknown']],
    ['that it runs in the incident that remains', [merged, task({ check_ins: [running] }, 'b')], {}, ['b running']],
    ['that it has stopped with that one', [merged, task({ status: 'resolved' }, 'b')], {}, ['a stopped']],
  ])('%s', (_, incidents, more, want) => {
    expect(bar(incidents, more)).toEqual(want);
  });
});
