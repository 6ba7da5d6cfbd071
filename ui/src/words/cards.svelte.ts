import type { Category } from '../lib/api/api';
import { textWords } from './texts';
import { chosen } from './words.svelte';

/** English texts of clue cards by their Chinese original: cards are sent in Chinese only. */
let english = $state.raw(new Map<string, string>());

export function learnCards(categories: readonly Category[]): void {
  const known = new Map<string, string>();
  for (const { card, card_en: en } of categories) {
    if (!card || !en) continue; // stored by an older version
    for (const k of ['what', 'do', 'dont'] as const) if (card[k] && en[k]) known.set(card[k], en[k]);
  }
  english = known;
}

/** A line of a clue card in the screen's language; text written by a dispatcher stays as it is. */
export const cardWords = (line: string | undefined): string => (chosen.language === 'en' && english.get(line ?? '')) || textWords(line ?? '');
