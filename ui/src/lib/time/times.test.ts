import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { daysBetween, fromInput, inputTime, midnightOf, mondayOf, onDay, plusDays, slotTimes, timeOf, weekdayOf } from './times';

// A kiosk computer may run in any time zone.
describe.each(['UTC', 'Asia/Shanghai', 'America/Los_Angeles'])('a screen in the time zone %s', (zone) => {
  beforeEach(() => vi.stubEnv('TZ', zone));
  afterEach(() => vi.unstubAllEnvs());
  const early = '2026-11-23T22:30:05.000Z'; // 06:30:05 on Tuesday the 24th in the county
  const iso = (d: Date): string => d.toISOString();

  it('shows the time of the county', () => {
    expect(new Date(early).getTimezoneOffset() === -480).toBe(zone === 'Asia/Shanghai'); // the time zone has taken effect
    expect(timeOf(early, Date.parse('2026-11-24T10:00+08:00'))).toBe('06:30:05');
    expect(timeOf(early, Date.parse('2026-11-25T00:10+08:00'))).toBe('11-24 06:30:05');
    expect(timeOf('nonsense', 0)).toBe('');
    expect(slotTimes('2026-11-24T12:00:00Z', '2026-11-24T23:00:00Z')).toBe('20:00–07:00');
    expect(slotTimes('2026-11-24T12:00:00Z', '2026-11-26T00:00:00Z')).toBe('20:00–11-26 08:00');
    expect([weekdayOf(early, 'zh-CN'), weekdayOf(early, 'en')]).toEqual(['11月24日周二', 'Tue, Nov 24']);
  });

  it('reads input in the time of the county', () => {
    expect(iso(fromInput('2026-11-24T06:30'))).toBe('2026-11-23T22:30:00.000Z');
    expect(iso(fromInput('2026-11-24'))).toBe('2026-11-23T16:00:00.000Z');
    expect(inputTime(early)).toBe('2026-11-24T06:30');
    expect(fromInput('').getTime()).toBeNaN();
  });

  it('counts days of the county', () => {
    expect(iso(midnightOf(early))).toBe('2026-11-23T16:00:00.000Z');
    expect(iso(mondayOf(early))).toBe('2026-11-22T16:00:00.000Z');
    expect(iso(onDay(early, 8, 30))).toBe('2026-11-24T00:30:00.000Z');
    expect(iso(plusDays(early, 2))).toBe('2026-11-25T22:30:05.000Z');
    expect([daysBetween(early, '2026-11-24T15:59:00Z'), daysBetween(early, '2026-11-24T16:00:00Z')]).toEqual([0, 1]);
  });
});
