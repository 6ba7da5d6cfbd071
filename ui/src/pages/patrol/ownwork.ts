// Whoever settles a village's small matters can take or close one on the form with which she reports it.
import type { Action, Category } from '../../lib/api/api';
import { villageReads } from '../../lib/county/categories';
import { wayTo } from '../../lib/incident/outcomes';
import { codeWords } from '../../words/phrases';

/** The outcomes that mean "done" without a further choice. */
const plainOutcomes = ['agreed', 'served', 'repaired'];

export interface OwnWork {
  /** The form's answers. To take the matter answers who should look at it first. */
  answers: Record<string, string>;
  /** Absent: it cannot be closed from the form, or not without words. */
  done?: { code: string; actions: Action[] };
}

/** Undefined if the matter is not for this person, or not known to be the village's yet. */
export function ownWork(c: Category | undefined, given: Record<string, string>, note: string, roles: string[]): OwnWork | undefined {
  if (!c?.villagers?.some((r) => roles.includes(r)) || c.alarm || c.id === 'proposal' || c.refers?.some((r) => !r.question)) return undefined;
  const answers = { ...given, first: given['first'] || 'village' };
  if (!villageReads(c, answers) || c.asks?.some((q) => q.chooses && given[q.id])) return undefined;
  const code = c.codes?.find((k) => plainOutcomes.includes(k.id))?.id;
  if (!code || c.evidence?.some((kind) => kind !== 'words' || !note)) return { answers };
  const way = wayTo(code, {}, c, roles);
  if (way.barred ?? way.first) return { answers };
  const evidence = c.evidence?.length ? { evidence: [{ kind: 'words' as const, words: note }] } : {};
  return { answers, done: { code, actions: [...way.along, { kind: 'feedback', words: codeWords(c, code), done: code, ...evidence }] } };
}
