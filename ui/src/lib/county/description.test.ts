import { expect, it } from 'vitest';
import type { Category } from '../api/api';
import { descriptionLines } from './description';

const yes = [{ id: 'yes', name: { zh: '有', en: 'Yes' } }];
const missing = { asks: [{ id: 'person', name: { zh: '走失的人', en: 'Who' } }, { id: 'last', name: { zh: '最后见到', en: 'Last seen' } }] } as unknown as Category;
const fire = { asks: [{ id: 'inside', name: { zh: '里面有没有人', en: 'Is anybody inside' }, choices: yes }] } as unknown as Category;

it('describes the person in the order of the questions, whatever was answered first', () => {
  expect(descriptionLines(missing, { last: '村东头', person: '82 岁奶奶' })).toEqual(['82 岁奶奶', '村东头']);
  expect(descriptionLines(missing)).toEqual([]);
});

it('never shows a yes without its question', () => {
  expect(descriptionLines(fire, { inside: 'yes' }, false)).toEqual(['里面有没有人：有']);
});
