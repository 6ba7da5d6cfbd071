import { distance } from '../../lib/geo/geo';
import { dayOf, fromInput, plusDays } from '../../lib/time/times';
import { say } from '../../words/words.svelte';
import { findPath, nothing, type Asked } from './query';
import type { FigureRow, Grids, HistoryIncident, Report, StationInfo, Tally, Text } from './types';

// The monthly report: a summary, four figures compared with the previous month, and the places.

/** A time's month as 2026-11. */
export const monthOf = (at: Date | string | number): string => dayOf(at).slice(0, 7);

const firstOf = (month: string): Date => fromInput(`${month}-01`);

/** The next or the previous month. */
export function stepped(month: string, step: 1 | -1): string {
  return monthOf(plusDays(firstOf(month), step > 0 ? 32 : -1));
}

/** The query for a month's figures. */
export function asked(month: string, township: string): Asked {
  return { ...nothing, township, from: `${month}-01`, to: dayOf(plusDays(firstOf(stepped(month, 1)), -1)) };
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

/** The figures that have a list, named as in the API. */
export type Figure = 'matters' | 'open' | 'resolved' | 'void' | 'cancelled' | 'reopened' | 'duplicates' | 'answered' | 'rated' | 'satisfied' | 'tally';

/** Parameters of the search that narrow a figure down. */
type Only = Partial<Record<'category' | 'level' | 'township' | 'village' | 'lacks' | 'tally', string>>;

/** A figure with what it takes to list it. */
export interface Listed {
  sheet: Sheet;
  figure: Figure;
  n: number;
  only: Only;
  title: string;
}

/** which says in words what only selects. */
export function listed(sheet: Sheet, figure: Figure, n: number, only: Only = {}, which = ''): Listed {
  return { sheet, figure, n, only, title: [which, say(`month.of.${figure}`)].filter(Boolean).join(' · ') };
}

/** The largest page that a station gives. */
const perPage = '500';

export function listPath({ sheet, figure, only }: Listed, after = ''): string {
  const query = { ...asked(sheet.month, sheet.township), ...only, figure, limit: perPage };
  return findPath(query, after);
}

/** The rows of a list. A figure that counts verdicts has a row for each, since an incident may have several. */
export function rowsOf({ figure }: Pick<Listed, 'figure'>, incidents: HistoryIncident[]): HistoryIncident[] {
  if (figure !== 'rated' && figure !== 'satisfied') return incidents;
  const counted = figure === 'rated' ? (['satisfied', 'partly', 'unsatisfied'] as const) : (['satisfied'] as const);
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
const share = (n: number, all: number): number | undefined => (all > 0 ? Math.round((100 * n) / all) : undefined);

/** How many incidents were resolved at village level. */
export const inVillage = (r: Report): number => of(r, 'level', 'village')?.resolved ?? 0;

/** How many incidents the time to answer leaves out. */
export const unanswered = (r: Report): number => r.all.matters - r.all.answer.n;

const rated = ({ verdicts: v }: FigureRow): number => v.satisfied + v.partly + v.unsatisfied;

export function numbers(sheet: Sheet, now: Report, before: Report): Number[] {
  const make = (name: Number['name'], more: boolean, value: (r: Report) => number | undefined, parts: Listed[]): Number => {
    const [is, was] = [value(now), value(before)];
    return { name, more, value: is, change: is !== undefined && was !== undefined ? is - was : undefined, of: parts };
  };
  const done = (f: FigureRow | undefined): number | undefined => f && share(f.resolved, f.matters);
  const disputes = (r: Report): FigureRow | undefined => of(r, 'category', 'dispute');
  const outcomes = ['resolved', 'matters'] as const;
  return [
    make('done', true, (r) => done(r.all), outcomes.map((figure) => listed(sheet, figure, now.all[figure]))),
    make('answer', false, (r) => cell(r.all, 'answer'), [listed(sheet, 'answered', now.all.answer.n)]),
    make('disputes', true, (r) => done(disputes(r)), outcomes.map((figure) => listed(sheet, figure, disputes(now)?.[figure] ?? 0, { category: 'dispute' }, say('month.dispute')))),
    make('satisfied', true, (r) => cell(r.all, 'satisfied'), [listed(sheet, 'satisfied', now.all.verdicts.satisfied), listed(sheet, 'rated', rated(now.all))]),
  ];
}

/** A result that the county counts, with this and the previous month. */
export interface Result {
  id: string;
  name: Text;
  now: number;
  before: number;
  /** Villages without any, if they are counted. A reader who is limited to an area cannot tell. */
  none?: { name: Text; villages: string[] } | undefined;
}

export function results(tallies: Tally[], now: Report, before: Report, township: string, grids: Grids['grids']): Result[] {
  const villages = new Set(grids.filter((g) => !township || g.township === township).map((g) => g.village ?? g.name));
  const without = (id: string): string[] => [...villages].filter((v) => !of(now, 'village', v)?.tallies?.[id]);
  return tallies.map(({ id, name, none }) => ({
    id, name, now: now.all.tallies?.[id] ?? 0, before: before.all.tallies?.[id] ?? 0, none: none && !now.limited ? { name: none, villages: without(id) } : undefined,
  }));
}

/** The least increase of a category that the summary mentions. */
const worthAWord = 2;

/** The category with the largest increase, if it is worth mentioning. */
export function grown(now: Report, before: Report): { category: string; n: number; by: number } | undefined {
  const all = groups(now, 'category').map((g) => ({ category: g.key, n: g.figures.matters, by: g.figures.matters - (of(before, 'category', g.key)?.matters ?? 0) }));
  const most = all.sort((a, b) => b.by - a.by)[0];
  return before.all.matters > 0 && most && most.by >= worthAWord ? most : undefined;
}

/** A place in this and the previous month. It is uncovered if no station is near enough to hear an alert from there. */
export interface Place {
  name: string;
  /** What selects its incidents. */
  only: Only;
  now?: FigureRow | undefined;
  before?: FigureRow | undefined;
  uncovered: boolean;
}

/** The villages of a township, or the townships of the county, and the incidents that lie in none: the rows add up to the total. */
export function places(now: Report, before: Report, township: string, grids: Grids['grids'], stations: StationInfo[]): Place[] {
  const near = (g: Grids['grids'][number]): boolean => stations.some((s) => s.place && distance(s.place, g.place) <= g.radius);
  const by = township ? 'village' : 'township';
  const out = new Map<string, Place>();
  for (const g of grids) {
    if (township && g.township !== township) continue;
    const name = township ? (g.village ?? g.name) : g.township;
    out.set(name, { name, only: { [by]: name }, uncovered: !near(g) && (out.get(name)?.uncovered ?? true) });
  }
  for (const { key } of [...groups(now, by), ...groups(before, by)]) {
    if (!out.has(key)) out.set(key, { name: key || say('history.nowhere'), only: key ? { [by]: key } : { lacks: by }, uncovered: false });
  }
  return [...out]
    .map(([key, p]) => ({ ...p, now: of(now, by, key), before: of(before, by, key) }))
    .filter((p) => !now.limited || (p.now ?? p.before)) // a place outside the reader's area has no 0
    .sort(inOrder('matters', true));
}

export type Column = 'name' | 'matters' | 'resolved' | 'answer' | 'satisfied';

/** The value of a column: answers in seconds, satisfaction in %. Undefined if nothing was counted. */
export function cell(f: FigureRow | undefined, column: Exclude<Column, 'name'>): number | undefined {
  if (column === 'answer') return f?.answer.n ? Math.round(f.answer.p50) : undefined;
  if (column === 'satisfied') return f && share(f.verdicts.satisfied, rated(f));
  return f?.[column] ?? 0;
}

/** The list behind a cell of the table of places. */
export function behind(sheet: Sheet, place: Pick<Place, 'name' | 'only'>, f: FigureRow | undefined, column: Exclude<Column, 'name'>): Listed {
  const list = (figure: Figure, n = 0): Listed => listed(sheet, figure, n, place.only, place.name);
  if (column === 'answer') return list('answered', f?.answer.n);
  return column === 'satisfied' ? list('rated', f && rated(f)) : list(column, f?.[column]);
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

/** A CSV file for spreadsheets. Text is escaped so that no cell becomes a formula. */
export function csv(rows: (string | number | undefined)[][]): Blob {
  const text = (c: string | number | undefined): string => {
    if (typeof c !== 'string') return String(c ?? '');
    return `"${c.replace(/^(?=[=+\-@\t\r\n＝＋－＠])/, "'").replace(/"/g, '""')}"`;
  };
  const mark = '\ufeff'; // spreadsheets need the byte order mark to detect UTF-8
  return new Blob([mark, ...rows.map((r) => `${r.map(text).join(',')}\r\n`)], { type: 'text/csv;charset=utf-8' });
}
