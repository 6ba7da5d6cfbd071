import { expect, test } from 'vitest';
import type { WarningTerms, WarningView } from '../../../lib/api/api';
import { asksAgain, fieldsOf, isAsSent, searchOf, termsOf } from './draft';

const now = Date.parse('2027-07-31T02:10:00+08:00');
const terms: WarningTerms = { hazard: 'flood', level: 'red', issuer: '县防指', advice: '转移', until: now / 1000 + 3600, move: true };

test('a new warning has no kind or level until they are chosen', () => {
  const fields = fieldsOf(undefined, '县防指', now);
  expect(fields).toMatchObject({ issuer: '县防指', until: '2027-08-01T03:00' });
  expect(termsOf(fields, [])).toBeUndefined();
});

test('a change keeps the terms and every village that is warned', () => {
  const fields = { ...fieldsOf(terms, 'another issuer', now), villages: ['b', 'c'] };
  expect(termsOf(fields, ['a', 'b'])).toEqual({ ...terms, calls: false, drill: false, villages: ['a', 'b', 'c'] });
});

test('new advice to villages that are moving asks them again, unless the desk says otherwise', () => {
  const same = fieldsOf(terms, '', now);
  const changed = { ...same, advice: '改到中学' };
  expect([same, changed, { ...changed, askAgain: false }].map((fields) => asksAgain(fields, terms))).toEqual([false, true, false]);
  expect(asksAgain(changed, { ...terms, move: false })).toBe(false);
});

test('a retry notices that the first attempt was sent with other terms', () => {
  const made = { terms, tally: { villages: 1 } } as WarningView;
  expect(isAsSent(made, { ...terms, calls: false, villages: ['a'] })).toBe(true);
  expect(isAsSent(made, { ...terms, level: 'orange', villages: ['a'] })).toBe(false);
  expect(isAsSent(made, { ...terms, villages: ['a', 'b'] })).toBe(false);
});

test('villages are found by a pasted list, by township and by initials', () => {
  const search = searchOf([
    { id: 'a', name: '西堤村', township: '柳河乡' },
    { id: 'b', name: '东堤村', township: '柳河乡' },
    { id: 'c', name: '小韩庄', township: '双桥镇' },
  ]);
  expect(['西堤、小韩庄', '柳河', 'XHZ', ' '].map((typed) => search(typed).map((v) => v.id).join(''))).toEqual(['ac', 'ab', 'c', 'abc']);
});
