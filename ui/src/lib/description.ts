import { answerWords } from '../words/phrases';
import { chosen } from '../words/words.svelte';
import type { Category } from './api';

/**
 * The description of the person or thing searched for, in the order of the category's questions. In a search, free-text
 * answers stand alone; all others are prefixed with their question.
 */
export function descriptionLines(category: Category | undefined, answers: Record<string, string> = {}, sought = true): string[] {
  const asks = category?.asks ?? [];
  const known = asks.flatMap((q) => {
    const answer = answers[q.id];
    if (!answer) return [];
    return sought && !q.choices?.length ? [answer] : [`${q.name[chosen.language]}${chosen.language === 'zh' ? '：' : ': '}${answerWords(q, answer)}`];
  });
  return [...known, ...Object.keys(answers).flatMap((id) => (answers[id] && !asks.some((q) => q.id === id) ? [answerWords(undefined, answers[id] ?? '')] : []))];
}
