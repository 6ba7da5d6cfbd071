import type { Shown } from '../../lib/api/api';
import type { Key } from '../../words/words.svelte';
import { isComplainedOf } from './queue';

/** So many incidents are checked at once: the outbox follows no more to the record. */
export const mostChecks = 50;

/** Why an incident cannot be checked together with others; undefined if it can. */
export function whyApart(i: Shown): Key | undefined {
  if (isComplainedOf(i)) return 'checks.unsatisfied';
  if (i.waiting !== 'verify') return 'checks.gone';
  if (i.sealed || i.silent) return 'checks.sealed';
  return i.round ? 'checks.reopened' : undefined;
}
