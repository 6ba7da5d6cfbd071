import { expect, it, vi } from 'vitest';
import type { StationInfo } from '../../lib/api/api';
import { County } from '../../lib/county/county.svelte';
import type { Desk } from '../../lib/desk/desk.svelte';
import { VisitSecret } from '../../lib/session/visitsecret';
import { NextVisit, overFor } from './nextvisit';
import { abandonedAfter, Visit } from './visit.svelte';

const call = { id: 'c1', category: 'panic', made: 0, seen: 0 };

it('keeps a visit while its report is unsent or a new one has begun, also over a restart of the browser', async () => {
  const county = new County();
  county.stations = [{ format: 15 } as StationInfo];
  const outbox = { items: [{ state: 'saved' }], restored: true };
  const session = { visit: new VisitSecret(), replaceToken: vi.fn() };
  const desk = { county, outbox, session, feed: { state: 'up', reconnect: vi.fn() }, client: { post: () => Promise.resolve({}) } } as unknown as Desk;
  const visit = new Visit(desk);
  const wait = (): Promise<void> => {
    const next = new NextVisit(desk, visit);
    void next.tick(0);
    return next.tick(overFor);
  };
  const hers = session.visit.secret;
  session.visit.use();
  await wait();
  outbox.items = [];
  const asked = wait();
  visit.calls = [call];
  await asked;
  sessionStorage.clear();
  expect(new VisitSecret().secret).toBe(hers);
  visit.calls = [];
  await wait();
  expect(session.replaceToken).toHaveBeenCalledOnce();
  expect(JSON.stringify([{ ...localStorage }, { ...sessionStorage }])).not.toContain(hers);
});

it.each(['closed', 'left'])('takes the PIN off a receipt that is %s and stays listed', (how) => {
  const outbox = { items: [{ id: 'c1', state: 'taken', incident: 'i1', pin: '1234' }] };
  const visit = new Visit({ county: new County(), outbox, session: {} } as unknown as Desk);
  visit.calls = [{ ...call }];
  visit.sync();
  expect(visit.calls[0]?.pin).toBe('1234');
  if (how === 'closed') visit.dismiss('c1');
  else visit.tick(Date.now() + abandonedAfter + 1);
  visit.sync();
  expect(visit.calls.map((c) => c.pin)).toEqual(['']);
});
