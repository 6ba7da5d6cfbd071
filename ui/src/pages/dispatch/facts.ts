import type { Category, Question, Shown } from '../../lib/api';
import { answerWords } from '../../words/phrases';

/** The description that helpers see, one answer per line, in the order of the questions. */
export function descriptionOf(i: Shown, c: Category | undefined): string[] {
  const answers = { ...i.told, ...i.description?.answers };
  return publicAsks(c)
    .map((q) => (answers[q.id] ? answerWords(q, answers[q.id] ?? '') : ''))
    .filter(Boolean);
}

export const publicAsks = (c: Category | undefined): Question[] => (c?.asks ?? []).filter((q) => q.public);

/** The outcomes that mean that the person was found; empty if the category is no search. */
export const foundCodes = (c: Category | undefined): NonNullable<Category['codes']> => (c?.codes ?? []).filter((k) => k.id.startsWith('found'));
