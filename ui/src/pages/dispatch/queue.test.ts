import { describe, expect, it } from 'vitest';
import type { Ringing } from '../../lib/duty/alarms.svelte';
import type { Candidate, Category, Shown } from '../../lib/api/api';
import { hindranceWords } from './candidates.svelte';
import { readersOf, reportOf } from './facts';
import { alarmedAt, headerOrder } from './headerorder';
import { mergeChoices } from './merged';
import { hold, inOrder, justEnded, spareRows, wasLeft } from './queue';
import { clockOf } from './rownotes';
import { isSettling, reachOf, whyCameUp, whyStuck } from './settling';

const incident = (id: string, over: Partial<Shown> = {}): Shown => ({
  id,
  cell: 'c',
  category: 'fire',
  grade: 2,
  status: 'reported',
  place: {},
  raised_at: '2026-01-01T00:00:00.000Z',
  alarm: { open: true },
  card: { what: 'smoke' },
  waves: [],
  wanted: 2,
  coming: 0,
  on_scene: 0,
  drill: false,
  provisional: false,
  ...over,
});

describe('queue', () => {
  it('puts what a restore holds below live alarms and above other work', () => {
    const rows = [incident('work', { grade: 1, alarm: { open: false } }), incident('held', { held: { alarm: true } }), incident('live', { grade: 3, coming: 1 })];
    expect(rows.sort(inOrder).map((i) => i.id)).toEqual(['live', 'held', 'work']);
  });

  it('sorts alarms first, by grade with the unanswered on top, then by age, with closed incidents last', () => {
    const rows = [
      incident('closed', { status: 'resolved', grade: 1 }),
      incident('answered red', { grade: 1, coming: 2 }),
      incident('dull', { grade: 4, alarm: { open: false } }),
      incident('stood down', { grade: 1, alarm: { open: false } }),
      incident('answered blue', { grade: 3, coming: 1 }),
      incident('injury', { grade: 4, alarm: { open: false }, for_post: [{ category: 'dispute', question: 'blows', answer: 'hurt' }] }),
      incident('younger', { raised_at: '2026-01-01T00:05:00.000Z' }),
      incident('older'),
      incident('red', { grade: 1 }),
    ];
    expect(rows.sort(inOrder).map((i) => i.id)).toEqual(['red', 'answered red', 'older', 'younger', 'answered blue', 'stood down', 'injury', 'dull', 'closed']);
  });

  it('puts a confirmed alarm above older unconfirmed ones of its grade', () => {
    const rows = [incident('false', { unconfirmed: true }), incident('real', { raised_at: '2026-01-01T00:05:00.000Z' }), incident('red', { grade: 1, unconfirmed: true })];
    expect(rows.sort(inOrder).map((i) => i.id)).toEqual(['red', 'real', 'false']);
  });

  it('keeps an alarm that only villagers have answered among those that need the desk', () => {
    const rows = [
      incident('in hand', { grade: 1, coming: 3, uptake: 'taken', unfilled: [{ skills: ['dog'], n: 1 }] }),
      incident('false', { grade: 1, unconfirmed: true }),
      incident('orange'),
      incident('untaken', { grade: 1, coming: 3, uptake: 'waiting' }),
      incident('no police', { grade: 1, coming: 3, uptake: 'taken', unfilled: [{ roles: ['officer'], n: 2 }] }),
    ];
    expect(rows.sort(inOrder).map((i) => i.id)).toEqual(['untaken', 'no police', 'false', 'in hand', 'orange']);
  });

  it('puts a grade 1 that no police has taken above a call for support, and that above any other alarm', () => {
    const support = [{ event: 'e', by: 'lin', at: new Date().toISOString() }] as NonNullable<Shown['support']>;
    const rows = [incident('taken', { grade: 1, uptake: 'taken' }), incident('call', { grade: 4, alarm: { open: false }, support }), incident('untaken', { grade: 1, uptake: 'waiting' })];
    expect(rows.sort(inOrder).map((i) => i.id)).toEqual(['untaken', 'call', 'taken']);
  });

  it('folds only what is in hand, and no more of it than it must', () => {
    const spare = (room: number): string[] => spareRows(['alarm', 'a', 'b', 'c', 'lacks'], room, (id) => id.length === 1);
    expect([5, 4, 3, 1].map(spare)).toEqual([[], [], ['b', 'c'], ['a', 'b', 'c']]);
  });

  it('shows how long an alarm has waited, and a limit once half of it is used up', () => {
    const began = '2026-01-01T00:00:00.000Z';
    const after = (seconds: number, i: Shown) => clockOf(i, Date.parse(began) + seconds * 1000);
    const limited = incident('fraud', { alarm: { open: false }, clocks: [{ name: 'answer', began, limit: 600 }] });
    expect(after(72, incident('fire'))).toEqual({ words: '已等 72 秒', due: true });
    expect([120, 480, 780].map((s) => after(s, limited).words)).toEqual(['2 分', '还剩 2 分', '已超 3 分']);
  });

  it('moves no row while the pointer is over the list, and counts those waiting', () => {
    const shown = { own: ['a', 'b'], folded: ['v', 'w'] };
    expect(hold(shown, { own: ['new', 'b', 'a'], folded: ['v', 'w'] })).toEqual({ ...shown, waiting: 1 });
    expect(hold(shown, { own: ['b'], folded: ['w'] }), 'rows that have ended').toEqual({ ...shown, waiting: 0 });
    expect(hold(shown, { own: ['v', 'b'], folded: ['a', 'w'] }), 'rows that cross the fold').toEqual({ ...shown, waiting: 1 });
    expect(hold(shown, { own: ['a', 'b'], folded: ['x', 'v', 'w'] })).toEqual({ own: ['a', 'b'], folded: ['v', 'w', 'x'], waiting: 0 });
  });
});

describe('what a village is settling', () => {
  const began = '2026-01-01T00:00:00.000Z';
  const now = Date.parse(began) + 60_000;
  const staffed: Record<string, string[]> = { 'home xinzhuang': ['grid_worker'], 'grid nanshi': ['grid_worker'], 'home zhangyong': ['volunteer'] };
  const reaches = reachOf({ rolesAt: (kind, id) => staffed[`${kind} ${id}`] ?? [] });
  const lamp = (over: Partial<Shown> = {}): Shown =>
    incident('lamp', { alarm: { open: false }, in_village: true, station: 'xinzhuang', turns: [{ roles: ['informant', 'grid_worker'], at: began }], ...over });
  const feedback = (at: number): Partial<Shown> => ({
    claimed: 'repaired',
    timeline: [{ kind: 'feedback', at: new Date(at).toISOString(), told_at: began, body: {}, event: 'e', station: 'xinzhuang', verdict: 'accepted' }],
  });

  it.each<[string, Partial<Shown>]>([
    ['somebody of its station is asked', {}],
    ['somebody is responsible for its grid', { station: 'post', place: { grid: 'nanshi' } }],
    ['the reporter chose a mediator', { station: 'post', turns: [{ roles: ['mediator'], person: 'song', at: began }] }],
    ['somebody from elsewhere has it', { station: 'post', coming: 1 }],
    ['its clocks run or were stopped', { clocks: [{ name: 'close', began, limit: 61 }, { name: 'answer', began, limit: 1, stopped: began }] }],
    ['a station is about to resolve it', feedback(now - 1000)],
  ])('is folded while %s', (_, over) => expect(isSettling(lamp(over), now, reaches)).toBe(true));

  it.each<[string, Partial<Shown>, string | undefined]>([
    ['it came back', { in_village: false }, undefined],
    ['its handler has left', { unattended: 'left' }, undefined],
    ['it is supervised', { supervision: { reason: 'close', at: began } }, undefined],
    ['its village has nobody of the roles', { station: 'zhangyong', place: { grid: 'zhangyong' } }, 'nobody'],
    ['it is overdue', { clocks: [{ name: 'close', began, limit: 59 }] }, 'overdue'],
    ['no station resolves what is done', feedback(now - 31_000), 'claimed'],
  ])('is work of the desk when %s', (_, over, why) => {
    expect([isSettling(lamp(over), now, reaches), whyStuck(lamp(over), now, reaches)]).toEqual([false, why]);
  });

  it('says why it came up although its worker still has it, until the desk refers it', () => {
    const line = (kind: string, reason: string) => ({ kind, body: { reason }, verdict: 'accepted' }) as unknown as NonNullable<Shown['timeline']>[number];
    const up = line('level_changed', 'no_mediator');
    expect(whyCameUp(lamp({ in_village: false, coming: 1, timeline: [up] }))).toBe('no_mediator');
    expect(whyCameUp(lamp({ in_village: false, timeline: [up, line('referred', 'please')] }))).toBeUndefined();
  });

  it('is folded while the worker who referred it has it', () => {
    const line = (kind: string, by: string) => ({ kind, by, at: began, verdict: 'accepted' }) as NonNullable<Shown['timeline']>[number];
    const power = { department: 'power', at: began };
    const sent = line('referred', 'zhou');
    const folded = (over: Partial<Shown>): boolean =>
      isSettling(lamp({ in_village: false, level: 'village', coming: 1, responders: [{ person: 'zhou', step: 'accepted' }], departments: [power], timeline: [sent], ...over }), now, reaches);
    expect(folded({})).toBe(true);
    expect(folded({ claimed: 'repaired', timeline: [line('feedback', 'zhou'), sent, line('replied', 'shi')] }), 'the answer waits for her').toBe(true);
    expect(folded({ claimed: 'repaired', timeline: [sent, line('replied', 'shi'), line('feedback', 'zhou')] }), 'no station resolves it').toBe(false);
    expect(folded({ timeline: [line('referred', 'li')] }), 'the desk referred it').toBe(false);
    expect(folded({ responders: [] }), 'she gave it up').toBe(false);
    expect(folded({ level: 'township' }), 'she handed it up').toBe(false);
    expect(folded({ departments: [{ ...power, unstaffed: true }] }), 'the department has nobody').toBe(false);
    expect(folded({ clocks: [{ name: 'close', began, limit: 59 }] }), 'it is overdue').toBe(false);
  });

  it('folds a round for as long as its person has it, answered or not', () => {
    const round = { source: 'round', turns: [], assigned: [{ person: 'chen' }] } as unknown as Shown;
    const clocks = [{ name: 'answer', began: new Date(now - 60_000).toISOString(), limit: 1 }] as NonNullable<Shown['clocks']>;
    expect(isSettling(lamp({ ...round, clocks, in_village: false, assignee_closes: true }), now, reaches)).toBe(true);
    expect(whyStuck(lamp(round), now, reaches)).toBe('nobody');
  });

  it('stays folded until the people are loaded', () => expect(isSettling(lamp(), now, reachOf({ rolesAt: () => undefined }))).toBe(true));
});

describe('the choices of a merge', () => {
  const all = ['dispute', 'lamp', 'dispute', 'proposal', 'proposal', 'lamp'].map((category, k) => incident(`${category} ${k}`, { category, raised_at: `2026-01-01T00:0${k}:00.000Z` }));
  const offered = (category: string, likely: string[] = []): string[] => mergeChoices(incident('own', { category }), all, likely).map((o) => o.id);

  it('are the likely duplicates, then the same category, then the rest', () => expect(offered('dispute', ['lamp 1'])).toEqual(['lamp 1', 'dispute 2', 'dispute 0', 'lamp 5']));
  it('are proposals for a proposal', () => expect(offered('proposal', ['lamp 1'])).toEqual(['proposal 4', 'proposal 3']));
  it('show no words of a sealed report', () => {
    expect([false, true].map((sealed) => reportOf(incident('a', { note: 'leak', sealed, alarm: { open: false } }), undefined))).toEqual(['leak', '']);
  });
});

it('says by category who reads a new report', () => {
  const readers = [{ village: true, police_only: true }, {}, { sealed: true }, { alarm: true }].map((c) => readersOf(c as unknown as Category, {}));
  expect(readers).toEqual(['desk.seen.village', 'desk.seen.sent', 'desk.seen.handlers', 'seen.police']);
});

describe('the header', () => {
  const ring = (id: string, grade: number, at: number, support?: string): Ringing => ({ frame: { incident: id, grade, support }, at }) as Ringing;

  it('always names a call for support and the newest alarm, whatever its grade', () => {
    const all = [ring('call', 1, 1, 'a'), ring('call 2', 1, 2, 'b'), ring('old red', 1, 3), ring('red', 1, 4), ring('orange', 2, 5), ring('newest', 3, 6)];
    const { order, least } = headerOrder(all, (r) => r.at);
    expect([order.map((r) => r.frame.incident), least]).toEqual([['call', 'newest', 'call 2', 'red', 'old red', 'orange'], 2]);
  });

  it('takes an old report that was just corrected for the newest alarm', () => {
    const corrected = incident('a', { corrected_at: '2026-01-01T02:00:00.000Z' });
    expect(alarmedAt(corrected)).toBeGreaterThan(alarmedAt(incident('b', { raised_at: '2026-01-01T01:00:00.000Z' })) ?? Infinity);
  });
});

it('puts a call for support above every alarm, until somebody comes or half an hour has passed', () => {
  const quarrel = (minutes: number, more = {}): Shown =>
    incident('quarrel', { grade: 4, alarm: { open: false }, support: [{ event: 'e', by: 'wang', at: new Date(Date.now() - minutes * 60_000).toISOString(), ...more }] });
  const first = (i: Shown): string | undefined => [incident('fire'), i].sort(inOrder)[0]?.id;
  expect([quarrel(1), quarrel(1, { responders: [{ step: 'accepted' }] }), quarrel(40)].map(first)).toEqual(['quarrel', 'fire', 'fire']);
  const waiting: Shown = { ...quarrel(40), may: ['support_settled'] };
  waiting.support?.push(...(quarrel(1, { by: 'lin', responders: [{ step: 'accepted' }] }).support ?? []));
  expect(first(waiting), 'one that can be settled stays, also behind a later one that is answered').toBe('quarrel');
});

it('puts no drill above a real alarm, in the queue or the header', () => {
  const rows = [incident('small', { grade: 4, alarm: { open: false } }), incident('drill', { grade: 1, drill: true }), incident('real', { grade: 3, coming: 1 })];
  expect(rows.sort(inOrder).map((i) => i.id)).toEqual(['real', 'drill', 'small']);
  const all = [{ frame: { incident: 'drill', grade: 1, drill: true }, at: 2 }, { frame: { incident: 'real', grade: 3 }, at: 1 }] as Ringing[];
  const { order, least } = headerOrder(all, (r) => r.at);
  expect([order.map((r) => r.frame.incident), least]).toEqual([['real', 'drill'], 1]);
});

it('tells somebody who has finished from somebody who declined', () => {
  const [done, refused] = [{ person: 'wang', step: 'released', at: '' }, { person: 'li', step: 'declined', at: '' }] as const;
  const i = incident('a', { answers: [done, refused] });
  expect(['wang', 'li'].map((person) => hindranceWords({ person, why: 'declined' } as Candidate, i))).toEqual(['已离开', '已说去不了']);
  expect([wasLeft(i), wasLeft(incident('b', { answers: [refused] }))]).toEqual([true, false]);
  expect(wasLeft(incident('c', { answers: [{ ...done, reason: 'over' }] }))).toBe(false);
});

it('lists the latest ending first, for ten minutes and while it can be taken back', () => {
  const now = Date.parse('2026-01-01T01:00:00Z');
  const ended = (id: string, minutesAgo: number, over: Partial<Shown> = {}): Shown =>
    incident(id, {
      status: 'resolved',
      timeline: [{ event: id, kind: 'resolved', at: new Date(now - minutesAgo * 60_000).toISOString(), told_at: '', station: 's', verdict: 'accepted', body: {} }],
      undo: [{ event: id, kind: 'resolved', until: '' }],
      ...over,
    });
  expect(justEnded([ended('old', 11), ended('earlier', 5), ended('checked', 2, { undo: [] }), ended('latest', 1)], now)).toEqual(['latest', 'earlier']);
});
