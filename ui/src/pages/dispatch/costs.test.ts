import { expect, test } from 'vitest';
import type { Cost, DeliveryStatus } from '../../lib/api/api';
import { againWords } from './costs';

const people = ['sent', 'sent', 'not_nearest', 'landline', 'no_number', 'day_off'].map((sms) => ({ bell: { sms } }) as DeliveryStatus);
const cost = (way: Cost['way'], allowed: number, left = 50): Cost => ({ station: 'post', way, left, spent: 0, allowed });

test('calling again costs a text for each mobile, and a call for each number that the way would ring', () => {
  expect(againWords([cost('sms', 3), cost('line', 25)], people, 1)).toEqual(['约 3 条短信，今天还剩 50 条', '约 4 个电话，今天还剩 50 个']);
  expect(againWords([cost('call', 25)], people, 1)).toEqual(['约 3 个电话，今天还剩 50 个']);
  expect(againWords([cost('sms', 25), cost('line', 25)], people, 2)[1]).toBe('约 1 个电话，今天还剩 50 个');
  expect(againWords([cost('sms', 25), cost('call', 25)], people, 2)).toHaveLength(1);
});

test('继续叫 is announced only if it would send more', () => {
  expect(againWords([cost('sms', 2)], people, 1)).toEqual(['约 3 条短信，今天还剩 50 条。先叫 2 人，再多要您点“继续叫”']);
  expect(againWords([cost('sms', 2, 2)], people, 1)).toEqual(['约 3 条短信，今天还剩 2 条']);
});
