import type { Action, Category, Evidence, Shown } from '../api/api';
import { isAllowedFor, isDone, isPossible, missingSteps, type Row } from './requiredsteps';

// Which steps and outcomes of its category a person can record for an incident. A phone offers no others.

type Stepped = Extract<Action, { kind: 'stepped' }>;
type Roles = readonly string[] | undefined;

/** What lies between an incident and an outcome. With neither `barred` nor `first`, one touch reaches it. */
export interface Way {
  /** Steps that need no input, and are recorded with the outcome. */
  along: Stepped[];
  /** A step that the person's roles cannot record. */
  barred?: Row | undefined;
  /** The step to record next, because some step on the way needs a result, a date or evidence. */
  first?: Row | undefined;
}

/** A step after the undone ones that must precede it. */
function chain(i: Pick<Shown, 'steps'>, c: Category | undefined, row: Row): Row[] {
  const before = c?.steps?.find((s) => s.id === row.after);
  return before && !isDone(i, before) ? [...chain(i, c, before), row] : [row];
}

/** The results of a step that an outcome takes. */
function resultsFor(row: Row, needs: readonly string[]): string[] {
  const wanted = needs.find((n) => n.startsWith(`${row.id}=`))?.slice(row.id.length + 1).split('|');
  return wanted ?? (row.passes?.length ? row.passes : (row.results ?? []).map((r) => r.id));
}

const stepped = (row: Row, result: string | undefined): Stepped => ({ kind: 'stepped', step: row.id, ...(result ? { result } : {}) });

/** The step as an event, if the outcome leaves nothing to ask about it. */
function implied(row: Row, needs: readonly string[]): Stepped | undefined {
  const [result, other] = resultsFor(row, needs);
  return other || row.dated || row.evidence?.length ? undefined : stepped(row, result);
}

const stepsTo = (code: string, i: Pick<Shown, 'steps'>, c: Category | undefined): Row[] => [...new Set(missingSteps(i, c, code).flatMap((row) => chain(i, c, row)))];

const needsOf = (code: string, c: Category | undefined): string[] => c?.codes?.find((k) => k.id === code)?.needs ?? [];

export function wayTo(code: string, i: Pick<Shown, 'steps'>, c: Category | undefined, roles: Roles): Way {
  const rows = stepsTo(code, i, c);
  const barred = rows.filter((row) => !isAllowedFor(row, roles)).pop();
  if (barred) return { along: [], barred };
  const along = rows.flatMap((row) => implied(row, needsOf(code, c)) ?? []);
  return along.length === rows.length ? { along } : { along: [], first: rows[0] };
}

/** A way to an outcome from a form that has words and a photo. */
export interface Ending extends Way {
  /** The step of `along` that gets the words and the photo. */
  filled?: Row;
  /** Its result, if the outcome takes several. */
  result?: string;
}

/** The form fills in one step, with an ending for each result that it may have. Further steps and dates are recorded first. */
export function endingsOf(code: string, i: Shown, c: Category | undefined, roles: Roles): Ending[] {
  const way = wayTo(code, i, c, roles);
  if (way.barred) return [];
  const [rows, needs] = [stepsTo(code, i, c), needsOf(code, c)];
  const [filled, another] = rows.filter((row) => !implied(row, needs));
  if (!filled || another) return [way];
  if (filled.dated || filled.evidence?.includes('voice')) return [way];
  const along = (result: string | undefined): Stepped[] => rows.map((row) => implied(row, needs) ?? stepped(row, result));
  const results = resultsFor(filled, needs);
  return results.length > 1 ? results.map((result) => ({ along: along(result), filled, result })) : [{ along: along(results[0]), filled }];
}

/** The steps that the person can record now. */
export const stepsFor = (i: Shown, c: Category | undefined, roles: Roles): Row[] => (c?.steps ?? []).filter((row) => isAllowedFor(row, roles) && isPossible(i, c, row));

/** The kinds of evidence that the category requires and the incident does not have yet. */
export const lackingEvidence = (i: Shown): Evidence['kind'][] => (i.lacks ?? []).filter((m) => m.startsWith('evidence: ')).map((m) => m.slice('evidence: '.length) as Evidence['kind']);

/** Whether the incident has everything that the outcome requires. */
export const isComplete = (code: string, i: Shown, c: Category | undefined): boolean => !missingSteps(i, c, code).length && !lackingEvidence(i).length;
