import { expect, test } from 'vitest';
import { learnNumber, linkedNumber, shortNumber } from './number';

const idOf = (number: number): string => `${number.toString(16).padStart(8, '0')}-0000-5000-8000-000000000000`;

test('incidents whose numbers end alike are shown with their whole numbers', () => {
  const [first, second, other] = [idOf(11111614), idOf(22221614), idOf(33330042)];
  for (const id of [first, other, first]) learnNumber(id);
  expect([first, second, other].map(shortNumber)).toEqual(['1614', '2222 1614', '0042']);
  learnNumber(second);
  expect([first, second, other].map(shortNumber)).toEqual(['1111 1614', '2222 1614', '0042']);
});

test('a link names eight digits, also if the messaging app takes the next word into it', () => {
  expect(['#00345678', '#12345678%E5%9B%9E1', '#1234567', '#123456789', '#for=xinzhuang', ''].map(linkedNumber)).toEqual(['00345678', '12345678', '', '', '', '']);
});
