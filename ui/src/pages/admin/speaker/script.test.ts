import { expect, test } from 'vitest';
import type { Phrase } from '../../../lib/api/api';
import { groupOf, scriptOf, wordsOf } from './script';

test('what only calls say is listed only for the line, the needed words first', () => {
  const phrase = (id: string, more: Partial<Phrase> = {}): Phrase => ({ id, name: id, part: 'category', state: 'missing', ...more });
  const list = {
    seconds: 8,
    phrases: [phrase('fire'), phrase('village', { part: 'place' })],
    calls: [phrase('theft'), phrase('keys', { word: 'keys', needed: true }), phrase('drill', { word: 'drill' })],
  };
  expect(scriptOf(list, 'loudspeaker')).toEqual(list.phrases);
  expect(scriptOf(list, 'line').map((p) => `${groupOf(p)} ${p.id}`)).toEqual(['needed keys', 'optional drill', 'category fire', 'category theft', 'place village']);
});

test('the words of warnings have a list of their own, with the text to read aloud', () => {
  const word = (w: NonNullable<Phrase['word']>, needed = false): Phrase => ({ id: w, name: '', part: 'category', state: 'missing', word: w, needed });
  const list = {
    seconds: 8,
    phrases: [],
    calls: [word('keys', true), word('drill')],
    warnings: [word('warning_flash_flood'), word('warning_move'), word('warning_red', true), word('warning_keys', true)],
  };
  expect(scriptOf(list, 'warning').map((p) => `${groupOf(p)} ${wordsOf(p)}`)).toEqual([
    'warning_needed 红色预警',
    'warning_needed 收到请按 1，不在村里请按 2。',
    'optional 请马上组织群众转移。',
    'optional 这是演练，不是真的报警。',
    'hazard 山洪',
  ]);
  expect(scriptOf(list, 'line').map((p) => p.word)).toEqual(['keys', 'drill']);
});
