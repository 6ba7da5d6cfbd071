import { expect, test } from 'vitest';
import type { Category } from '../lib/api';
import { learnFormer } from './former.svelte';
import { answerWords, categoryWords, cellName, codedWords, codeWords, placeWords, stationName } from './phrases';

test('a category and a grid that are gone keep their names', () => {
  const named = (id: string, name: string) => ({ id, name: { zh: name, en: name } });
  learnFormer([named('lamp', '路灯')], [named('nanshi', '南石村')]);
  expect(categoryWords(undefined, 'lamp')).toBe('路灯');
  expect(placeWords({ grid: 'nanshi', words: '村西头' }, (id) => id)).toBe('南石村 村西头');
});

test('nothing is shown by its id, also before the names have come', () => {
  learnFormer();
  expect(categoryWords(undefined, 'fire')).toBe('事件');
  expect(placeWords({ grid: 'hancun', words: '村西头' }, (id) => id)).toBe('村西头');
  expect([stationName([], 'hancun-post'), cellName([], 'yongqing'), codedWords([], 'put_out')]).toEqual(['某站点', '其他片区', '名称不详']);
});

test('what somebody typed is no id', () => {
  const name = { zh: '衣着', en: 'Clothes' };
  expect([answerWords({ id: 'wears', name }, 'red'), answerWords(undefined, '红衣'), answerWords(undefined, 'on_foot')]).toEqual(['red', '红衣', '名称不详']);
  expect([codeWords({} as Category, 'done'), codeWords(undefined, 'done')]).toEqual(['done', '名称不详']);
});
