import { afterEach, expect, it } from 'vitest';
import type { Category } from '../lib/api/api';
import { cardWords, learnCards } from './cards.svelte';
import { chosen } from './words.svelte';

afterEach(() => (chosen.language = 'zh'));

it('translates clue cards, except text written by a dispatcher', () => {
  learnCards([{ card: { what: '附近发生火情', do: '拨打119' }, card_en: { what: 'A fire nearby', do: 'Call 119' } } as Category, { id: 'kept' } as Category]);
  const lines = ['附近发生火情', '拨打119', '东门已开', undefined];
  expect(lines.map(cardWords)).toEqual(['附近发生火情', '拨打119', '东门已开', '']);
  chosen.language = 'en';
  expect(lines.map(cardWords)).toEqual(['A fire nearby', 'Call 119', '东门已开', '']);
});
