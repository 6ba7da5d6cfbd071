import { expect, it } from 'vitest';
import type { Shown } from '../api/api';
import { deciding } from './decisions';

const incident = (latest?: Shown['latest']) => ({ id: 'i1', latest }) as Shown;

// Without the field the station assumes that its latest decision was seen, and two dispatchers could both send somebody.
it('a decision names the earlier one that was seen, or none', () => {
  expect(deciding(incident({ grade: 'g1' }), { kind: 'graded', grade: 2 })).toMatchObject({ saw: 'g1' });
  expect(deciding(incident({ grade: 'g1' }), { kind: 'assigned', person: 'p' })).toMatchObject({ saw: '' });
  expect(deciding(incident(), { kind: 'assigned', person: 'p' })).toMatchObject({ saw: '' });
  expect(deciding(incident(), { kind: 'note', words: 'w' })).not.toHaveProperty('saw');
});
