import { expect, test } from 'vitest';
import type { WarningTerms, WarningView } from '../../../lib/api/api';
import { asksAgain, fieldsOf, isAsSent, phonesIn, searchOf, termsOf } from './draft';

const now = Date.parse('2027-07-31T02:10:00+08:00');
const terms: WarningTerms = { hazard: 'flood', level: 'red', issuer: '县防指', advice: '转移', until: now / 1000 + 3600, move: true };

test('a new warning has no kind or level until they are chosen', () => {
  const fields = fieldsOf(undefined, '县防指', now);
  expect(fields).toMatchObject({ issuer: '县防指', until: '2027-08-01T03:00' });
  expect(termsOf(fields, 0)).toBeUndefined();
});

test('a change keeps the terms and their time of issue, unless the desk sets another', () => {
  const fields = { ...fieldsOf(terms, 'another issuer', now), villages: ['b', 'c'] };
  expect(termsOf(fields, 60)).toEqual({ ...terms, issued: 60, calls: false, drill: false, villages: ['b', 'c'] });
  expect(termsOf({ ...fields, issued: '2027-07-31T02:10' }, 60)?.issued).toBe(now / 1000);
});

test('a hazard that went out as other comes back as it was chosen', () => {
  const asOther: WarningTerms = { ...terms, hazard: 'other', advice: '（道路结冰）转移\n慢行' };
  const fields = fieldsOf(asOther, '', now);
  expect(fields).toMatchObject({ hazard: 'road_ice', advice: '转移\n慢行' });
  expect(asksAgain(fields, asOther)).toBe(false);
  const made = { terms: asOther, tally: { villages: 1 } } as WarningView;
  expect((['road_ice', 'fog'] as const).map((hazard) => isAsSent(made, { ...terms, hazard, advice: fields.advice, villages: ['a'] }))).toEqual([true, false]);
  for (const own of [{ ...asOther, advice: '（洪水）转移' }, { ...asOther, hazard: 'snow' as const }]) expect(fieldsOf(own, '', now)).toMatchObject({ hazard: own.hazard, advice: own.advice });
});

test('telephone numbers are found as people type them, and dates and figures are not', () => {
  const found = (advice: string): string[] => phonesIn({ issuer: '县防指', advice });
  expect(found('打13900000002或139 0000 0003，值班０３１６－６６５０００２、6650004')).toEqual(['13900000002', '139 0000 0003', '0316-6650002', '6650004']);
  expect(found('2027-07-31 06:00前转移1200人，雨量100-250毫米，有事打110')).toEqual([]);
  expect(phonesIn({ issuer: '县防指6650002', advice: '' })).toEqual(['6650002']);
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
