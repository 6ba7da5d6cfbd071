import { expect, it } from 'vitest';
import type { Shown } from '../../lib/api/api';
import { happened } from './happened';

const shown = (more: Partial<Shown>): Shown => ({ category: 'fire', card: { what: '附近发生火情' }, ...more }) as Shown;

it('is what was reported, or the clue card for whoever may not read that', () => {
  expect(happened(shown({ note: '柴垛着了' }), undefined)).toBe('柴垛着了');
  expect(happened(shown({ mine: { note: '柴垛着了' } }), undefined)).toBe('柴垛着了');
  expect(happened(shown({}), undefined)).toBe('附近发生火情');
});

it('is never what was reported of a sealed incident', () => {
  expect(happened(shown({ note: '邻居家', sealed: true, card: { what: '警情' } }), undefined)).toBe('警情');
});
