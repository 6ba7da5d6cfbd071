import { expect, test } from 'vitest';
import type { Phrase } from '../../lib/api/api';
import { groupOf, scriptOf } from './script';

test('what only calls say is listed only for the line, the needed words first', () => {
  const phrase = (id: string, more: Partial<Phrase> = {}): Phrase => ({ id, name: id, part: 'category', state: 'missing', ...more });
  const list = {
    seconds: 8,
    phrases: [phrase('fire'), phrase('village', { part: 'place' })],
    calls: [phrase('theft'), phrase('keys', { word: 'keys', needed: true }), phrase('drill', { word: 'drill' })],
  };
  expect(scriptOf(list, false)).toEqual(list.phrases);
  expect(scriptOf(list, true).map((p) => `${groupOf(p)} ${p.id}`)).toEqual(['needed keys', 'optional drill', 'category fire', 'category theft', 'place village']);
});
