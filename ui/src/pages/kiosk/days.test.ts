import { describe, expect, it } from 'vitest';
import { dayOf } from '../../lib/time/times';
import { ahead, days, parts, wishFor } from './days';

const [morning, afternoon] = parts as [(typeof parts)[0], (typeof parts)[0]];

describe('the days that can be chosen', () => {
  it('start today while the office is open, else tomorrow', () => {
    const noon = Date.parse('2026-03-02T12:30+08:00');
    const evening = Date.parse('2026-03-02T20:00+08:00');
    const dates = (now: number): number[] => days(now).map((d) => Number(dayOf(d).slice(-2)));
    expect(dates(noon)).toEqual([2, 3, 4, 5, 6, 7]);
    expect(dates(evening)).toEqual([3, 4, 5, 6, 7, 8]);
    const today = days(noon)[0] as Date;
    expect([ahead(today, morning, noon), ahead(today, afternoon, noon)]).toEqual([false, true]);
  });

  it('are sent as a start and an end', () => {
    const w = wishFor(new Date('2026-03-03T00:00+08:00'), afternoon);
    expect(w).toEqual({ at: '2026-03-03T06:00:00.000Z', until: '2026-03-03T09:30:00.000Z' });
  });
});
