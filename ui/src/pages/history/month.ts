import { dayOf, fromInput, plusDays } from '../../lib/time/times';
import { chosen, say } from '../../words/words.svelte';
import { findPath, nothing, type Asked } from './query';
import type { FigureRow, Grouping, HistoryIncident, Report, Tally, Text, VillageMonth, VillageReport } from './types';

// The monthly report: a summary, four figures compared with the previous month, and the places.

/** A time's month as 2026-11. */
export const monthOf = (at: Date | string | number): string => dayOf(at).slice(0, 7);

const firstOf = (month: string): Date => fromInput(`${month}-01`);

/** The next or the previous month. */
export function stepped(month: string, step: 1 | -1): string {
  return monthOf(plusDays(firstOf(month), step > 0 ? 32 : -1));
}

/** The query for a month's figures. The sheet is handed on, so it has no sealed incidents, whoever prints it. */
export function asked(month: string, township: string): Asked {
  return { ...nothing, township, from: `${month}-01`, to: dayOf(plusDays(firstOf(stepped(month, 1)), -1)), sealed: 'without' };
}

/** Up to this day of a month, the report opens on the month before. */
const firstDays = 5;

/** Whether the report opens on the month before: the running one has just begun or is empty, and that one has something to show. */
export function opensEarlier(at: number, now: Report, before: Report): boolean {
  return before.all.matters > 0 && (now.all.matters === 0 || +dayOf(at).slice(8) <= firstDays);
}

/** The month and township of a report; no township: the county. */
export interface Sheet {
  month: string;
  township: string;
}

export const earlier = (sheet: Sheet): Sheet => ({ ...sheet, month: stepped(sheet.month, -1) });

export const monthPath = (what: 'villages' | 'month.csv' | 'month.xlsx', sheet: Sheet): string =>
  `/v1/reports/${what}?${new URLSearchParams({ ...sheet, language: chosen.language })}`;

export const ratings = ['satisfied', 'partly', 'unsatisfied', 'no_opinion'] as const;
type Verdicts = FigureRow['verdicts'];

/** The verdicts that count as satisfied: 基本满意 does, as in county offices. */
export const content = (v: Verdicts): number => v.satisfied + v.partly;
/** The incidents that were neither void nor cancelled. */
const valid = (f: FigureRow | undefined): number => (f ? f.open + f.resolved : 0);
export const rated = (v: Verdicts): number => v.satisfied + v.partly + v.unsatisfied;

/** The figures that have a list, named as in the API; drills have a filter of their own there. */
export type Figure =
  | 'matters' | 'valid' | 'open' | 'resolved' | 'in_village' | 'void' | 'cancelled' | 'reopened' | 'duplicates' | 'drills' | 'tally' | 'tally_base'
  | 'answered' | 'unanswered' | 'dispatched' | 'arrived' | 'verified' | 'followed_up' | 'judged' | 'rated' | keyof Verdicts;

/** Parameters of the search that narrow a figure down. */
export type Only = Partial<Record<Grouping['by'] | 'lacks' | 'tally', string>>;

/** A figure with what it takes to list it. */
export interface Listed {
  sheet: Sheet | Asked;
  figure: Figure;
  n: number;
  only: Only;
  title: string;
}

/** which says in words what only selects. */
export function listed(sheet: Sheet | Asked, figure: Figure, n: number, only: Only = {}, which = ''): Listed {
  return { sheet, figure, n, only, title: [which, say(`month.of.${figure}`)].filter(Boolean).join(' · ') };
}

/** The largest page that a station gives. */
const perPage = '500';

export function listPath({ sheet, figure, only }: Listed, after = ''): string {
  const query = { ...('month' in sheet ? asked(sheet.month, sheet.township) : sheet), ...only, figure, limit: perPage };
  const drills = { ...query, figure: '', drill: 'only' as const };
  return findPath(figure === 'drills' ? drills : query, after);
}

/** The rows of a list. A figure that counts verdicts has a row for each, since an incident may have several. */
export function rowsOf({ figure }: Pick<Listed, 'figure'>, incidents: HistoryIncident[]): HistoryIncident[] {
  const counted = ratings.filter((r) => r === figure || (figure === 'rated' && r !== 'no_opinion'));
  if (!counted.length) return incidents;
  const none = { satisfied: 0, partly: 0, unsatisfied: 0, no_opinion: 0 };
  return incidents.flatMap((m) => counted.flatMap((v) => Array.from({ length: m.verdicts[v] }, () => ({ ...m, verdicts: { ...none, [v]: 1 } }))));
}

/** One of the four figures; value is undefined if nothing was counted. */
export interface Number {
  name: 'done' | 'answer' | 'disputes' | 'satisfied';
  value: number | undefined;
  /** The difference from the previous month. */
  change: number | undefined;
  /** Whether a higher value is better. */
  more: boolean;
  /** Numerator and denominator of a share, or what was measured. */
  of: Listed[];
}

const groups = (r: Report, by: string): { key: string; figures: FigureRow }[] => r.groupings.find((g) => g.by === by)?.groups ?? [];
const of = (r: Report, by: string, key: string): FigureRow | undefined => groups(r, by).find((g) => g.key === key)?.figures;

/** In %. Only the whole is 100. */
const share = (n: number, all: number): number | undefined => (all > 0 ? Math.min(n < all ? 99 : 100, Math.round((100 * n) / all)) : undefined);
export const percent = (n: number, all: number): string => (all > 0 ? `${share(n, all) ?? 0}%` : '–');

export function numbers(sheet: Sheet, now: Report, before: Report): Number[] {
  const make = (name: Number['name'], more: boolean, value: (r: Report) => number | undefined, parts: Listed[]): Number => {
    const [is, was] = [value(now), value(before)];
    return { name, more, value: is, change: is !== undefined && was !== undefined ? is - was : undefined, of: parts };
  };
  const disputes = (r: Report): FigureRow | undefined => of(r, 'category', 'dispute');
  const ofDisputes = (figure: Figure, n = 0): Listed => listed(sheet, figure, n, { category: 'dispute' }, say('month.dispute'));
  const { verdicts } = now.all;
  return [
    make('done', true, (r) => share(r.all.resolved, r.all.matters), [listed(sheet, 'resolved', now.all.resolved), listed(sheet, 'matters', now.all.matters)]),
    make('answer', false, (r) => cell(r.all, 'answer'), [listed(sheet, 'answered', now.all.answer.n)]),
    make('disputes', true, (r) => share(disputes(r)?.resolved ?? 0, valid(disputes(r))), [ofDisputes('resolved', disputes(now)?.resolved), ofDisputes('valid', valid(disputes(now)))]),
    make('satisfied', true, (r) => cell(r.all, 'satisfied'), [listed(sheet, 'satisfied', verdicts.satisfied), listed(sheet, 'partly', verdicts.partly), listed(sheet, 'rated', rated(verdicts))]),
  ];
}

/** A result that the county counts, with this and the previous month. */
export interface Result {
  id: string;
  name: Text;
  now: number;
  before: number;
  /** The denominator: the valid incidents of these categories, or all incidents. */
  categories: string[];
  base: number;
}

export function results(tallies: Tally[], now: Report, before: Report, bases: VillageReport['bases']): Result[] {
  return tallies.map(({ id, name }) => {
    const categories = bases[id] ?? [];
    const base = categories.length ? categories.reduce((n, c) => n + valid(of(now, 'category', c)), 0) : now.all.matters;
    return { id, name, now: now.all.tallies?.[id] ?? 0, before: before.all.tallies?.[id] ?? 0, categories, base };
  });
}

/** The least increase of a category that the summary mentions. */
const worthAWord = 2;

/** The category with the largest increase, if it is worth mentioning. */
export function grown(now: Report, before: Report): { category: string; n: number; by: number } | undefined {
  const all = groups(now, 'category').map((g) => ({ category: g.key, n: valid(g.figures), by: valid(g.figures) - valid(of(before, 'category', g.key)) }));
  const most = all.sort((a, b) => b.by - a.by)[0];
  return before.all.matters > 0 && most && most.by >= worthAWord ? most : undefined;
}

/** A place in this and the previous month. */
export interface Place {
  name: string;
  /** What selects its incidents. */
  only: Only;
  now?: FigureRow | undefined;
  before?: FigureRow | undefined;
}

/** The villages of a township, or the townships of the county, and the incidents that lie in none: the rows add up to the total. */
export function places(now: Report, before: Report, township: string, villages: VillageMonth[]): Place[] {
  const by = township ? 'village' : 'township';
  const keys = new Set([...villages.map((v) => (township ? v.name : v.township)), ...[...groups(now, by), ...groups(before, by)].map((g) => g.key)]);
  return [...keys]
    .map((key) => ({ name: key || say('history.nowhere'), only: group(by, key), now: of(now, by, key), before: of(before, by, key) }))
    .sort(inOrder('matters', true));
}

/** What selects the incidents of a group. */
export const group = (by: Grouping['by'], key: string): Only => (key ? { [by]: key } : { lacks: by });

export type Column = 'name' | 'matters' | 'resolved' | 'answer' | 'satisfied';

/** The value of a column: answers in seconds, satisfaction in %. Undefined if nothing was counted. */
export function cell(f: FigureRow | undefined, column: Exclude<Column, 'name'>): number | undefined {
  if (column === 'answer') return f?.answer.n ? Math.round(f.answer.p50) : undefined;
  if (column === 'satisfied') return f && share(content(f.verdicts), rated(f.verdicts));
  return f?.[column] ?? 0;
}

/** The list behind a cell of the table of places. */
export function behind(sheet: Sheet, place: Pick<Place, 'name' | 'only'>, f: FigureRow | undefined, column: Exclude<Column, 'name'>): Listed {
  const list = (figure: Figure, n = 0): Listed => listed(sheet, figure, n, place.only, place.name);
  if (column === 'answer') return list('answered', f?.answer.n);
  return column === 'satisfied' ? list('rated', f && rated(f.verdicts)) : list(column, f?.[column]);
}

/** Sorts by a column; places without a value come last in both directions. */
export function inOrder(column: Column, down: boolean): (a: Place, b: Place) => number {
  const sign = down ? -1 : 1;
  const byName = (a: Place, b: Place): number => a.name.localeCompare(b.name, 'zh');
  if (column === 'name') return (a, b) => sign * byName(a, b);
  return (a, b) => {
    const [x, y] = [cell(a.now, column), cell(b.now, column)];
    if (x === undefined || y === undefined) return Number(x === undefined) - Number(y === undefined) || byName(a, b);
    return sign * (x - y) || byName(a, b);
  };
}
