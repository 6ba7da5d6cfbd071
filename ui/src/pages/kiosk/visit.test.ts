import { expect, it, onTestFinished, vi } from 'vitest';
import type { Category, Shown } from '../../lib/api/api';
import { Problem } from '../../lib/api/client';
import type { Ringing } from '../../lib/duty/alarms.svelte';
import { County } from '../../lib/county/county.svelte';
import type { Desk } from '../../lib/desk/desk.svelte';
import { abandonedAfter, Visit } from './visit.svelte';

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

it('lists no unsent quarrel that an answer seals, and keeps one sealed that a later answer does', () => {
  const county = new County();
  const quarrel = { id: 'dispute', raises: [{ question: 'blows', answer: 'home', category: 'domestic_violence' }] };
  vi.spyOn(county, 'category').mockImplementation((id) => (id === 'dispute' ? quarrel : { id, sealed: true }) as Category);
  const item = (blows: string): object => ({ ...unsent(blows), body: { category: 'dispute', answers: { blows } } });
  const visit = new Visit({ county, outbox: { items: [item('home'), item('no')] } } as unknown as Desk, 'quarrel');
  visit.sync();
  expect(visit.calls.map((c) => c.id)).toEqual(['no']);
  vi.spyOn(visit, 'shownOf').mockReturnValue({ category: 'dispute' } as Shown);
  for (const call of visit.calls) visit.answered(call, { blows: 'home' });
  visit.sync();
  expect(visit.calls).toMatchObject([{ category: 'domestic_violence', sealed: true }]);
});

it('keeps the receipt of a report that one station took and the next does not have yet, and asks again', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const county = new County();
  let arrived = false;
  const get = (path: string): Promise<object> =>
    arrived && path.endsWith('late') ? Promise.resolve({ id: 'late', alarm: {} }) : Promise.reject(new Problem(404, { code: 'not_found' } as Problem['body']));
  const visit = new Visit({ county, client: { get }, outbox: { items: [{ id: 'late', sentAt: Date.now() }] } } as unknown as Desk, 'late');
  const call = (id: string, made: number): Visit['calls'][number] => ({ id, incident: id, category: 'fire', made, seen: made });
  visit.calls = [call('late', 0), call('archived', 0), call('hidden', Date.now())];
  await visit.load();
  expect(visit.calls.map((c) => c.id)).toEqual(['late', 'hidden']);
  arrived = true;
  await vi.advanceTimersByTimeAsync(10 * 60_000);
  expect([visit.calls.map((c) => c.id), county.incidents.has('late')]).toEqual([['late'], true]);
});

it('does not take an alarm for its own because a silent report of that category is unsent', () => {
  const alarm = { at: 2, frame: { incident: 'i2', category: 'fire' } } as Ringing;
  expect([false, true].map((silent) => visitWith({ items: [unsent('c1', silent)], restored: true }).isOwn(alarm))).toEqual([true, false]);
});

it('lets an alarm interrupt the self-test, which also closes by itself', () => {
  const visit = visitWith({ items: [], restored: true });
  visit.go({ at: 'test' });
  visit.touch();
  expect(visit.isIdle(Date.now())).toBe(true);
  visit.tick(Date.now() + abandonedAfter + 1);
  expect(visit.front.at).toBe('home');
});

it('lets the reporter read how her alarm ended before another takes the screen', () => {
  const search = { coming: 1, alarm: { open: true } };
  const county = { incidents: new Map([['i', search]]), category: () => ({ alarm: true }) };
  const visit = new Visit({ county, outbox: { items: [] } } as unknown as Desk, 'ended');
  const [made, found] = [Date.now(), Date.now() + 150_000];
  visit.calls = [{ id: 'c', incident: 'i', category: 'abduction', made, seen: made }];
  visit.go({ at: 'call', id: 'c' });
  visit.tick(found);
  search.alarm.open = false;
  expect([5_000, 31_000].map((later) => visit.isIdle(found + later))).toEqual([false, true]);
});

it('keeps a receipt that was left only if it is unsent or an alarm, and without its PIN', () => {
  const incidents = new Map<string, object>(['lamp', 'fire'].map((id) => [id, { status: 'reported', coming: 1, alarm: { open: id === 'fire' } }]));
  const county = { incidents, category: (id: string) => ({ alarm: id === 'fire' }) };
  const visit = new Visit({ county, outbox: { items: [unsent('unsent')] } } as unknown as Desk, 'left');
  const made = Date.now() - abandonedAfter - 1;
  visit.calls = ['lamp', 'fire', 'unsent'].map((id) => ({ id, incident: id, category: id, made, seen: made, pin: '1234' }));
  const listedAt = (now: number): string[] => {
    visit.tick(now);
    return visit.calls.map((c) => `${c.id}${c.pin}`);
  };
  expect(listedAt(made + abandonedAfter)).toEqual(['lamp1234', 'fire1234', 'unsent1234']);
  expect(listedAt(Date.now())).toEqual(['fire', 'unsent']);
  visit.go({ at: 'call', id: 'fire' });
  visit.touch();
  incidents.set('fire', { status: 'resolved', alarm: { open: false } });
  expect(listedAt(Date.now())).toEqual(['fire', 'unsent']);
  expect(listedAt(Date.now() + 5 * 60_000)).toEqual(['unsent']);
  expect(visit.front.at).toBe('home');
});

it('reloads only when nobody is there, no alarm is listed and no receipt is kept', () => {
  const alarms = { ringing: [] as object[] };
  const visit = new Visit({ county: new County(), outbox: { items: [] }, alarms } as unknown as Desk, 'deserted');
  const later = Date.now() + abandonedAfter + 1;
  expect([Date.now(), later].map((now) => visit.isDeserted(now))).toEqual([false, true]);
  alarms.ringing = [{}];
  expect(visit.isDeserted(later)).toBe(false);
  alarms.ringing = [];
  visit.calls = [{ id: 'c1', category: 'fire', made: 0, seen: 0 }];
  expect(visit.isDeserted(later)).toBe(false);
});
