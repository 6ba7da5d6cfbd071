import { expect, it } from 'vitest';
import { fieldsOf, restingWords, restOf } from './rest';

/** 01:30 on 2 March in the county, and still 1 March in UTC. */
const now = Date.parse('2027-03-01T17:30:00Z');

it('turns the form into the county time, and back', () => {
  const fields = { quiet: true, from: '21:45', until: '00:00', days: [0, 6], away: '2027-03-05' };
  const rest = restOf(fields, {}, now);
  expect(rest).toEqual({ quiet_from: '21:45', quiet_until: '00:00', days_off: [0, 6], away_until: '2027-03-05T16:00:00.000Z' });
  expect(fieldsOf(rest, now)).toEqual(fields);
});

it('proposes the night, but sends no quiet hours unless they are ticked', () => {
  const fields = fieldsOf({ away_until: '2027-02-01T00:00:00Z' }, now);
  expect(fields).toEqual({ quiet: false, from: '22:00', until: '06:00', days: [], away: '' });
  expect(restOf(fields, {}, now)).toEqual({ days_off: [] });
});

it('does not stretch a rest of some hours to midnight when something else is saved', () => {
  const was = { away_until: '2027-03-02T05:30:00Z' };
  expect(restOf({ ...fieldsOf(was, now), days: [1] }, was, now).away_until).toBe(was.away_until);
});

it('says until when the phone is silent', () => {
  expect(restingWords('quiet_hours', { quiet_from: '22:00', quiet_until: '06:05' }, now)).toContain('到 06:05');
  expect(restingWords('day_off', { away_until: '2027-03-02T05:30:00Z' }, now)).toContain('休息到 03-02 13:30');
  expect(restingWords('day_off', { days_off: [2], away_until: '2027-02-01T00:00:00Z' }, now)).toContain('今天休息');
});
