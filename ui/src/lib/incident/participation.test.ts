import { describe, expect, it } from 'vitest';
import type { Shown } from '../api/api';
import { isCommitted, isOver, participationOf } from './participation';

const shown = (more: Partial<Shown>): Shown => ({ id: 'i1', ...more }) as Shown;

describe('participation', () => {
  // If an officer's own answer were not found among everybody's, the button would start again after each step.
  it('is read from `mine` on the public side', () => {
    expect(participationOf(shown({ mine: { step: 'en_route', at: '' } }), 'wang')).toEqual({ step: 'en_route', assigned: false });
    expect(participationOf(shown({ mine: { assigned: true } }), 'wang')).toEqual({ assigned: true, order: 'first' });
    expect(participationOf(shown({ mine: { raised: true } }), 'wang')).toEqual({ assigned: false });
  });

  it('is found among the answers and assignments by those who see all of them', () => {
    const i = shown({
      answers: [{ person: 'li', step: 'on_scene', at: '' }],
      assigned: [{ person: 'zhao', by: 'chen', at: '' }],
    });
    expect(participationOf(i, 'li')).toEqual({ step: 'on_scene', assigned: false });
    expect(participationOf(i, 'zhao')).toEqual({ assigned: true, order: 'first' });
    expect(participationOf(i, 'wang')).toEqual({ assigned: false });
  });

  it('starts again for somebody who is sent after declining', () => {
    expect(participationOf(shown({ mine: { assigned: true, step: 'declined', order: 'o2' } }), 'wang')).toEqual({ assigned: true, order: 'o2' });
  });

  it('commits a person from the assignment or the own answer until declined or released', () => {
    expect(isCommitted({ assigned: false })).toBe(false);
    expect(isCommitted({ assigned: true })).toBe(true);
    expect(isCommitted({ step: 'accepted', assigned: false })).toBe(true);
    expect(isCommitted({ step: 'declined', assigned: true })).toBe(false);
    expect(isCommitted({ step: 'released', assigned: false })).toBe(false);
  });

  it('of a department goes on after the alarm', () => {
    const at = '2026-03-01T08:00:00.000Z';
    const after = (mine: boolean): Shown =>
      shown({ status: 'dispatched', alarm: { open: false, ended_at: at }, departments: [{ department: 'power', at, mine }] });
    expect(isOver(after(false), 'wang')).toBe(true);
    expect(isOver(after(true), 'wang')).toBe(false);
    expect(isOver({ ...after(true), status: 'resolved' }, 'wang')).toBe(true);
  });
});
