import { expect, it } from 'vitest';
import { byArrival } from './eta';
import { arrivalWords } from '../../words/positions';

const now = Date.parse('2026-12-22T07:00:00Z');

it.each([
  ['en_route', '2026-12-22T07:02:10Z', '3 分钟'],
  ['en_route', '2026-12-22T06:59:40Z', '1 分钟'],
  ['en_route', '2026-12-22T06:58:00Z', '比预计的晚，还没到'],
  ['en_route', undefined, '在路上，位置不明'],
  ['accepted', '2026-12-22T07:00:10Z', '答应去，还没出发'],
])('says of somebody who is %s and due at %s: %s', (step, due, words) => expect(arrivalWords({ step, due }, now)).toBe(words));

it('sorts people on the scene first, and those who have not set off last', () => {
  const [accepted, late, soon, there] = [
    { step: 'accepted', due: '2026-12-22T07:01:00Z' },
    { step: 'en_route', due: '2026-12-22T06:50:00Z' },
    { step: 'en_route', due: '2026-12-22T07:05:00Z' },
    { step: 'on_scene' },
  ];
  expect(byArrival([accepted, late, soon, there], now)).toEqual([there, soon, late, accepted]);
});
