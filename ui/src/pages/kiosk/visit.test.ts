import { expect, it } from 'vitest';
import type { Ringing } from '../../lib/alarms.svelte';
import { County } from '../../lib/county.svelte';
import type { Desk } from '../../lib/desk.svelte';
import { Visit } from './visit.svelte';

const unsent = (id: string, silent = false): object => ({ id, path: '/v1/alerts', state: 'saved', sentAt: 1, body: { category: 'fire', silent } });
const visitWith = (outbox: { items: object[]; restored: boolean }): Visit => new Visit({ county: new County(), outbox } as unknown as Desk);

it('drops the receipt of a report that neither a station nor the outbox has after a reload', () => {
  const outbox = { items: [unsent('unsent')], restored: false };
  const visit = visitWith(outbox);
  const call = { category: 'fire', made: 0, seen: 0 };
  visit.calls = [{ ...call, id: 'refused' }, { ...call, id: 'unsent' }, { ...call, id: 'taken', incident: 'i1' }];
  visit.sync();
  expect(visit.calls).toHaveLength(3);
  outbox.restored = true;
  visit.sync();
  expect(visit.calls.map((c) => c.id)).toEqual(['unsent', 'taken']);
});

it('does not take an alarm for its own because a silent report of that category is unsent', () => {
  const alarm = { at: 2, frame: { incident: 'i2', category: 'fire' } } as Ringing;
  expect([false, true].map((silent) => visitWith({ items: [unsent('c1', silent)], restored: true }).isOwn(alarm))).toEqual([true, false]);
});
