import type { Category, Shown } from '../api/api';
import { lastOf } from '../browser/last';

export type Row = NonNullable<Category['steps']>[number];

/** Whether the step's latest result is a passing one. */
export function isDone(i: Pick<Shown, 'steps'>, row: Row, results = row.passes): boolean {
  const last = lastOf(i.steps?.filter((s) => s.step === row.id));
  return last !== undefined && (!results?.length || results.includes(last.result ?? ''));
}

/**
 * The steps that are missing before an incident can be closed with a code, as the station checks it: those required for
 * every code, and the code's own. Without a code: only the former.
 */
export function missingSteps(i: Pick<Shown, 'steps'>, c: Category | undefined, code?: string): Row[] {
  const steps = c?.steps ?? [];
  const needs = c?.codes?.find((k) => k.id === code)?.needs ?? [];
  const own = needs.flatMap((need) => {
    const [id = '', some] = need.split('=');
    const row = steps.find((s) => s.id === id);
    return row && !isDone(i, row, some?.split('|') ?? row.passes) ? [row] : [];
  });
  return [...new Set([...steps.filter((s) => s.needed && !isDone(i, s)), ...own])];
}

/** The step to do next in order to reach row: the first undone one in its chain of prerequisites. */
export function nextPossibleStep(i: Pick<Shown, 'steps'>, c: Category | undefined, row: Row): Row {
  const before = c?.steps?.find((s) => s.id === row.after);
  return before && !isDone(i, before) ? nextPossibleStep(i, c, before) : row;
}

/** Whether a step's prerequisites are done. */
export const isPossible = (i: Pick<Shown, 'steps'>, c: Category | undefined, row: Row): boolean => nextPossibleStep(i, c, row) === row;

/** Whether a person with these roles may record the step. */
export const isAllowedFor = (row: Row, roles: readonly string[] | undefined): boolean => !row.by?.length || row.by.some((r) => roles?.includes(r));
