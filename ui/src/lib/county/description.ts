import { questionAsAnswered } from '../../words/former.svelte';
import { answerWords } from '../../words/phrases';
import { chosen } from '../../words/words.svelte';
import type { Category } from '../api/api';

/**
 * The description of the person or thing searched for, in the order of the category's questions. In a search, free-text
 * answers stand alone; all others are prefixed with their question.
 */
export function descriptionLines(category: Category | undefined, answers: Record<string, string> = {}, sought = true): string[] {
  const ids = new Set([...(category?.asks ?? []).map((q) => q.id), ...Object.keys(answers)]);
  return [...ids].flatMap((id) => {
    const answer = answers[id];
    if (!answer) return [];
    const q = questionAsAnswered(category, id, answer);
    if (!q || (sought && !q.choices?.length)) return [answerWords(q, answer)];
    return [`${q.name[chosen.language]}${chosen.language === 'zh' ? '：' : ': '}${answerWords(q, answer)}`];
  });
}
