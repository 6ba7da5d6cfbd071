import { expect, test } from 'vitest';
import { learnFormer } from './former.svelte';
import { categoryWords, placeWords } from './phrases';

test('a category and a grid that are gone keep their names', () => {
  const named = (id: string, name: string) => ({ id, name: { zh: name, en: name } });
  learnFormer([named('lamp', '路灯')], [named('nanshi', '南石村')]);
  expect(categoryWords(undefined, 'lamp')).toBe('路灯');
  expect(placeWords({ grid: 'nanshi', words: '村西头' }, (id) => id)).toBe('南石村 村西头');
  expect(categoryWords(undefined, 'other')).toBe('other');
});
