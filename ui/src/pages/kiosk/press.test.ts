import { describe, expect, it } from 'vitest';
import type { Category, Responder, Shown } from '../../lib/api/api';
import { servicesFor } from '../../lib/county/services';
import { offeredSeconds, secondLeads, withResponders } from './press';

const category = (id: string, over = {}): Category => ({ id, alarm: true, wakes: ['volunteer', 'officer'], ...over }) as unknown as Category;
const open = (over = {}): Shown => ({ alarm: { open: true }, status: 'reported', ...over }) as unknown as Shown;

describe('the question after the red button', () => {
  it('offers only what wakes the village under the rules in force', () => {
    expect(offeredSeconds([category('fire'), category('emergency')])).toEqual(['emergency', 'fire']);
    expect(offeredSeconds([category('fire')])).toEqual(['fire']);
    expect(offeredSeconds([category('fire', { wakes: ['officer'] }), category('emergency', { alarm: false })])).toEqual([]);
  });
});

describe('the receipt of two alerts', () => {
  it('is that of the second, unless only the police alarm still stands', () => {
    const [ended, mistaken] = [open({ alarm: { open: false } }), open({ mine: { cancel_reason: 'mistake' } })];
    expect([undefined, open(), ended, mistaken].map((second) => secondLeads(open(), second))).toEqual([false, true, false, false]);
    expect(secondLeads(ended, ended)).toBe(true);
  });

  it('counts everybody who comes once', () => {
    const volunteer: Responder = { role: 'volunteer', step: 'accepted' };
    const second = open({ responders: [volunteer, volunteer, { name: 'Wang', step: 'accepted' }] });
    const first = open({ responders: [{ name: 'Wang', step: 'on_scene' }, { name: 'Chen', step: 'en_route' }] });
    expect(withResponders(second, first)).toMatchObject({ coming: 4, on_scene: 1 });
    const setOff: Responder = { name: 'Wang', step: 'en_route' };
    expect(withResponders(second, open({ responders: [setOff] }))?.responders).toContain(setOff);
    const officer: Responder = { role: 'officer', step: 'accepted' };
    expect(withResponders(open({ responders: [volunteer, officer] }), open({ responders: [officer, officer] }))?.coming).toBe(3);
    expect(withResponders(second, { ...first, alarm: { open: false } })).toBe(second);
  });
});

describe('the emergency numbers', () => {
  it('fit what happened, and always include 110', () => {
    const of = (...all: Category[]): string => servicesFor(all).join(' ');
    expect(['fire', 'emergency', 'traffic', 'violence', 'missing'].map((id) => of(category(id)))).toEqual(['119 110', '120 110', '120 110', '110 120', '110']);
    expect(of(category('gas_leak', { card: { do: 'Call 119, open the windows' } }))).toBe('119 110');
    expect(servicesFor([undefined])).toEqual(['110']);
  });
});
