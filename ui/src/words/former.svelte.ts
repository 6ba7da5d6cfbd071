import type { Category, Coded, Line, Question, Shown } from '../lib/api/api';
import { factsOf } from '../lib/api/earlier';
import { chosen } from './words.svelte';

/** Categories and areas that the rules and the territory no longer have. Incidents from before still name them. */
const former = $state<Record<'category' | 'area', readonly Coded[]>>({ category: [], area: [] });

export function learnFormer(categories: readonly Coded[] = [], areas: readonly Coded[] = []): void {
  [former.category, former.area] = [categories, areas];
}

/** The last name that a category or area had; undefined if none is known. */
export const formerWords = (what: 'category' | 'area', id: string): string | undefined => former[what].find((c) => c.id === id)?.name[chosen.language];

/**
 * A category for reading what an incident stored at some time, or else now. Its lists have every wording that a row ever had,
 * first the one of that time: they are searched, and never offered.
 */
export function wordedAt(c: Category | undefined, at?: string): Category | undefined {
  if (!c?.former) return c;
  const then = c.former.filter((w) => at !== undefined && Date.parse(w.until) > Date.parse(at));
  const all = [...then, c, ...c.former.filter((w) => !then.includes(w)).reverse()];
  return { ...c, asks: all.flatMap((w) => w.asks ?? []), steps: all.flatMap((w) => w.steps ?? []), codes: all.flatMap((w) => w.codes ?? []) };
}

/** The first wording of a row that has this choice or result, or else its first. */
function rowWith<Row extends Coded>(rows: Row[] = [], id: string, has: (row: Row) => boolean | undefined): Row | undefined {
  return rows.find((r) => r.id === id && has(r)) ?? rows.find((r) => r.id === id);
}

/** A step as it was worded when it was done. */
export const stepAsDone = (c: Category | undefined, s: { step: string; result?: string | undefined; at: string }): NonNullable<Category['steps']>[number] | undefined =>
  rowWith(wordedAt(c, s.at)?.steps, s.step, (row) => !s.result || row.results?.some((r) => r.id === s.result));

/** When an incident last got an event with such a body: answers or a proposed outcome. Who sees no timeline goes by the report. */
export const timeOfLast = (i: Shown, is: (body: Line['body']) => unknown): string => factsOf(i).filter((l) => l.verdict === 'accepted' && is(l.body ?? {})).pop()?.at ?? i.raised_at;

/** A question as it was worded when it got this answer; without an incident, as it was worded last. */
export function questionAsAnswered(c: Category | undefined, id: string, answer: string, i?: Shown): Question | undefined {
  const at = i && timeOfLast(i, (body) => (body['answers'] as Record<string, string> | undefined)?.[id]);
  return rowWith(wordedAt(c, at)?.asks, id, (q) => q.choices?.some((x) => x.id === answer));
}
