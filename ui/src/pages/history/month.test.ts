import { describe, expect, it } from 'vitest';
import { asked, grown, inOrder, listed, listPath, monthOf, numbers, opensEarlier, percent, places, results, rowsOf, stepped } from './month';
import type { FigureRow, HistoryIncident, Report, VillageMonth } from './types';
import { villageChoices, villageShares } from './villages';

const village = (name: string, v: Partial<VillageMonth> = {}): VillageMonth => ({ name, township: '韩村镇', matters: 0, lacks: [], ...v });
const unrated = { satisfied: 0, partly: 0, unsatisfied: 0, no_opinion: 0 };
const figures = (f: Partial<FigureRow>): FigureRow => ({
  matters: 0, open: 0, resolved: 0, void: 0, cancelled: 0, reopened: 0, verified: 0, followed_up: 0, judged: 0,
  verdicts: unrated, first_verdicts: unrated, last_verdicts: unrated,
  answer: { n: 0, p50: 0, p90: 0 }, dispatch: { n: 0, p50: 0, p90: 0 }, arrival: { n: 0, p50: 0, p90: 0 }, closing: { n: 0, p50: 0, p90: 0 },
  ...f,
});
const report = (all: Partial<FigureRow>, by: Partial<Record<'category' | 'village', Record<string, Partial<FigureRow>>>> = {}): Report => ({
  as_of: [], drills: 0, duplicates: 0, coverage: [], few: [], all: figures(all),
  groupings: (['category', 'village'] as const).map((d) => ({ by: d, groups: Object.entries(by[d] ?? {}).map(([key, f]) => ({ key, figures: figures(f) })) })),
});

const sheet = { month: '2026-11', township: '韩村镇' };

describe('the monthly report', () => {
  it('opens on the month before during the first days and while nothing has happened, if that has something to show', () => {
    const [some, none] = [report({ matters: 3 }), report({})];
    const [fifth, sixth] = [Date.parse('2026-12-05T15:59:00Z'), Date.parse('2026-12-05T16:00:00Z')];
    expect([opensEarlier(fifth, some, some), opensEarlier(sixth, some, some), opensEarlier(sixth, none, some), opensEarlier(fifth, some, none)]).toEqual([true, false, true, false]);
  });

  it('has a row for incidents in no village', () => {
    const now = { ...report({}, { village: { '': { matters: 2 } } }), limited: true };
    const rows = places(now, report({}), '韩村镇', []);
    expect(rows.map((p) => [p.name, p.now?.matters])).toEqual([['未定位', 2]]);
    const query = new URL(listPath(listed(sheet, 'open', 2, rows[0]?.only)), 'http://x').searchParams;
    expect(Object.fromEntries(query)).toMatchObject({ from: '2026-11-01', to: '2026-11-30', township: '韩村镇', figure: 'open', lacks: 'village' });
  });

  it('lists each verdict where a figure counts verdicts', () => {
    const quarrel = { verdicts: { satisfied: 2, partly: 0, unsatisfied: 1, no_opinion: 1 } } as HistoryIncident;
    expect((['matters', 'rated', 'satisfied'] as const).map((figure) => rowsOf({ figure }, [quarrel]).length)).toEqual([1, 3, 2]);
  });

  it('covers a month in the time zone of the county', () => {
    expect(monthOf('2026-11-30T16:30:00Z')).toBe('2026-12');
    expect([stepped('2026-12', 1), stepped('2026-01', -1), stepped('2026-01', 1)]).toEqual(['2027-01', '2025-12', '2026-02']);
    expect(asked('2028-02', '韩村镇')).toMatchObject({ from: '2028-02-01', to: '2028-02-29', township: '韩村镇' });
  });

  it('is compared with the previous month, without values for what was not counted', () => {
    const now = report({ matters: 10, resolved: 8, answer: { n: 3, p50: 38.2, p90: 60 }, verdicts: { satisfied: 2, partly: 1, unsatisfied: 2, no_opinion: 1 } }, { category: { dispute: { matters: 5, open: 1, resolved: 3, cancelled: 1 } } });
    const before = report({ matters: 10, resolved: 7, answer: { n: 3, p50: 50, p90: 60 } });
    expect(numbers(sheet, now, before).map((n) => [n.name, n.value, n.change])).toEqual([
      ['done', 80, 10], ['answer', 38, -12], ['disputes', 75, undefined], ['satisfied', 60, undefined],
    ]);
  });

  it('names the category with the largest increase, except small ones and in the first month', () => {
    const now = report({ matters: 9 }, { category: { dispute: { open: 6, cancelled: 1 }, fire: { open: 3 } } });
    expect(grown(now, report({ matters: 4 }, { category: { dispute: { open: 2 }, fire: { open: 2 } } }))).toEqual({ category: 'dispute', n: 6, by: 4 });
    expect(grown(now, report({ matters: 8 }, { category: { dispute: { open: 5 }, fire: { open: 3 } } }))).toBeUndefined();
    expect(grown(now, report({}))).toBeUndefined();
  });

  it('lists villages with the previous month, including those without incidents', () => {
    const villages = ['东营村', '辛屯村', '张永村'].map((name) => village(name));
    const now = report({}, { village: { 张永村: { matters: 2 }, 辛屯村: { matters: 5 } } });
    const list = places(now, report({}, { village: { 张永村: { matters: 7 }, 旧村: { matters: 1 } } }), '韩村镇', villages);
    expect(list.map((v) => [v.name, v.now?.matters, v.before?.matters])).toEqual([['辛屯村', 5, undefined], ['张永村', 2, 7], ['东营村', undefined, undefined], ['旧村', undefined, 1]]);
    expect(places(report({}), report({}), '', villages).map((v) => v.name)).toEqual(['韩村镇']);
  });

  it('counts a result out of its categories, and sets villages without records apart', () => {
    const now = report({ matters: 9, tallies: { court: 2 } }, { category: { dispute: { matters: 5, resolved: 4, cancelled: 1 } } });
    const court = { id: 'court', name: { zh: '引导诉讼', en: 'Sent to court' }, none: { zh: '无诉讼村街', en: 'No lawsuit' } };
    expect(results([court], now, report({ tallies: { court: 1 } }), { court: ['dispute'] })).toMatchObject([{ now: 2, before: 1, base: 4 }]);
    expect(results([court], now, report({}), {})).toMatchObject([{ before: 0, base: 9 }]);
    const shares = villageShares([village('东', { matters: 2, tallies: { court: 2 } }), village('西', { matters: 1, lacks: ['grids'] }), village('南', { matters: 1, unvisited: 1 })], [court]);
    expect(shares.map((s) => [s.part, s.whole, s.rest].map((set) => set.villages.map((v) => v.name).join('')))).toEqual([['西', '东西', '南'], ['东南', '东西南', '西']]);
  });

  it('is sorted by a column, with missing values last in both directions', () => {
    const place = (name: string, n: number, p50: number) => ({ name, only: {}, now: figures({ answer: { n, p50, p90: 0 } }) });
    const list = [place('a', 0, 0), place('b', 1, 40), place('c', 1, 20)];
    expect([true, false].map((down) => [...list].sort(inOrder('answer', down)).map((p) => p.name).join(''))).toEqual(['bca', 'cba']);
  });

  it('shows 100% only for the whole', () => {
    expect([percent(299, 300), percent(3, 3), percent(0, 0)]).toEqual(['99%', '100%', '–']);
  });
});

it('offers villages of the same name apart', () => {
  const all = [village('东村'), village('西村'), village('东村', { township: '乙乡' })];
  expect(villageChoices(all, '')).toEqual(['韩村镇 东村', '西村', '乙乡 东村']);
  expect(villageChoices(all, '乙乡')).toEqual(['乙乡 东村']);
});

it('lists the drills that the figures leave out', () => {
  expect(listPath(listed(asked('2026-11', ''), 'drills', 1))).toBe('/v1/history?from=2026-11-01&to=2026-11-30&drill=only&sealed=without&limit=500');
});
