import type { Category, Question, Shown } from '../../lib/api/api';
import { villageReads } from '../../lib/county/categories';
import type { County } from '../../lib/county/county.svelte';
import { questionAsAnswered } from '../../words/former.svelte';
import { answerWords, codedWords } from '../../words/phrases';
import { chosen, type Key } from '../../words/words.svelte';

/** The description that helpers see, one answer per line, in the order of the questions. */
export function descriptionOf(i: Shown, c: Category | undefined): string[] {
  const answers = { ...i.told, ...i.description?.answers };
  return publicAsks(c)
    .map((q) => (answers[q.id] ? answerWords(questionAsAnswered(c, q.id, answers[q.id] ?? ''), answers[q.id] ?? '') : ''))
    .filter(Boolean);
}

/**
 * The answers that leave an incident to the police post, also those of reports merged into it, in words. telling: the answer
 * says something without its question.
 */
export function forPostOf(i: Shown, county: Pick<County, 'category'>): { question: string; answer: string; telling: boolean }[] {
  const all = (i.for_post ?? []).flatMap((a) => {
    const q = county.category(a.category)?.asks?.find((x) => x.id === a.question);
    return q ? [{ question: q.name[chosen.language], answer: codedWords(q.choices, a.answer), telling: a.answer !== 'unknown' }] : [];
  });
  return all.filter((a, k) => all.findIndex((b) => b.answer === a.answer) === k);
}

/** The words of a sealed incident wait until it is opened, which is recorded. */
export const hidesWords = (i: Shown, c: Category | undefined): boolean => Boolean(i.sealed || c?.sealed) && !i.alarm?.open && !i.drill;

/** What was reported, to tell one incident from another in a list. */
export const reportOf = (i: Shown, c: Category | undefined): string => (hidesWords(i, c) ? '' : i.note || descriptionOf(i, c).join(' · '));

/** Who will read what the desk writes down of a new report. */
export function readersOf(c: Category, answers: Record<string, string>): Key {
  if (c.alarm || c.police_only) return 'seen.police';
  if (villageReads(c, answers)) return 'desk.seen.village';
  // A department does not read what is kept from the village; see alerts.tellsDepartment.
  return c.sealed || c.village ? 'desk.seen.handlers' : 'desk.seen.sent';
}

export const publicAsks = (c: Category | undefined): Question[] => (c?.asks ?? []).filter((q) => q.public);

/** The outcomes that mean that the person was found; empty if the category is no search. */
export const foundCodes = (c: Category | undefined): NonNullable<Category['codes']> => (c?.codes ?? []).filter((k) => k.id.startsWith('found'));
