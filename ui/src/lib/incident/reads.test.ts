import { afterEach, describe, expect, it, vi } from 'vitest';
import type { Category, Shown } from '../api/api';
import { ReadQuestions } from './reads';

const sealed = { id: 'domestic_violence', sealed: true } as Category;
const incident = (more: Partial<Shown> = {}): Shown => ({ id: 'a', alarm: { open: false }, ...more }) as Shown;

afterEach(() => vi.useRealTimers());

describe('the reason of opening a sealed incident', () => {
  it('is asked for once an hour', () => {
    vi.useFakeTimers();
    const q = new ReadQuestions();
    expect(q.asks(incident(), sealed, 'li')).toBe(true);
    q.opened('a');
    expect(q.asks(incident(), sealed, 'li')).toBe(false);
    vi.advanceTimersByTime(3_600_000);
    expect(q.asks(incident(), sealed, 'li')).toBe(true);
  });

  it('is asked for although the rules no longer have its category', () => {
    expect(new ReadQuestions().asks(incident({ sealed: true }), undefined, 'li')).toBe(true);
  });

  it('never holds up an alarm, nor who was sent', () => {
    const q = new ReadQuestions();
    expect(q.asks(incident({ alarm: { open: true } }), sealed, 'li')).toBe(false);
    expect(q.asks(incident({ assigned: [{ person: 'li' }] } as Partial<Shown>), sealed, 'li')).toBe(false);
    expect(q.asks(incident(), { id: 'dispute', sealed: false } as Category, 'li')).toBe(false);
  });
});
