import { expect, it } from 'vitest';
import type { Shown } from '../api/api';
import { standingCalls } from './support';

const at = (minute: number): string => new Date(minute * 60_000).toISOString();
const byHand = { event: 'hand', by: 'lin', at: at(1) };
const missed = { event: 'missed', by: 'lin', at: at(2), missed: true };
const ended = { open: false, ended_at: at(3) };

it.each<[string, object, number, string[]]>([
  ['an unanswered call stands', { support: [byHand] }, 90, ['hand']],
  ['an answered one for half an hour', { support: [{ ...byHand, responders: [{}] }] }, 90, []],
  ['the end of the alarm ends a call by hand', { support: [byHand], alarm: ended }, 5, []],
  ['but not a missed check-in', { support: [missed], alarm: ended, check_ins: [{ person: 'lin', missed: true }] }, 90, ['missed']],
  ['a check-in does not hide a call by hand', { support: [byHand, { ...missed, fine: at(4) }] }, 5, ['hand']],
  ['a closed incident has none', { support: [byHand], status: 'resolved' }, 5, []],
])('%s', (_, more, minute, want) => {
  const i = { status: 'handling', alarm: { open: true }, ...more } as Shown;
  expect(standingCalls(i, minute * 60_000).map((s) => s.event)).toEqual(want);
});
