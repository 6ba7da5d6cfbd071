import { expect, test } from 'vitest';
import type { WarningPerson, WarningRow } from '../../../lib/api/api';
import { happened, listsOf, marksOf, nextByHand } from './roll';

const at = '2027-07-31T02:22:00+08:00';
const cadre = (more: Partial<WarningPerson> = {}): WarningPerson => ({ name: '韩守义', phone: '13900000047', role: 'village_cadre', ...more });
const row = (id: string, state: WarningRow['state'], more: Partial<WarningRow> = {}): WarningRow => ({ village: { id, name: id, place: { lon: 116, lat: 39 } }, state, box: 'none', ...more });
const help = (n: number): Partial<WarningRow> => ({ numbers: { to_move: 100, moved: 0, need_help: n, at } });

test('no village that is silent or needs help is among the folded rest', () => {
  const rows = [row('a', 'silent', help(2)), row('b', 'nobody'), row('c', 'calling'), row('d', 'answered', help(19)), row('e', 'answered', help(0)), row('f', 'answered')];
  const ids = Object.entries(listsOf(rows)).map(([name, list]) => `${name} ${list.map((r) => r.village.id).join('')}`);
  expect(ids).toEqual(['silent ab', 'calling c', 'help da', 'rest ef']);
  expect(marksOf(rows).map((m) => m.look)).toEqual(['silent', 'silent', 'calling', 'help', 'answered', 'answered']);
});

test('somebody is sent where nobody of the village can be rung', () => {
  expect(nextByHand(row('a', 'silent', { ring: cadre() }))).toBe('rang');
  expect(nextByHand(row('a', 'silent', { ring: cadre({ role: 'township_centre' }) }))).toBe('send');
  expect(nextByHand(row('a', 'silent', { ring: cadre({ last: 'no_answer' }) }))).toBe('send');
  expect(nextByHand(row('a', 'nobody'))).toBe('send');
  expect(nextByHand(row('a', 'silent', { ring: cadre(), sent_to_door: at }))).toBe('found');
});

test('a row says the most telling thing that happened', () => {
  const silent = (...people: WarningPerson[]): string => happened(row('a', 'silent', { people }));
  expect(silent(cadre({ tries: 3, last: 'no_answer' }), cadre({ tries: 1, last: 'failed' }))).toBe('叫了 3 遍，没人答复');
  expect(silent(cadre({ last: 'failed' }), cadre({ last: 'wrong_number' }))).toBe('联系不上（共 2 人）');
  expect(silent(cadre({ answer: 'away' }), cadre({ name: '孙玉兰', last: 'no_key' }))).toBe('孙玉兰：接了，没按键或没听完');
  expect(happened(row('a', 'answered', { sent_to_door: at, answer: { by: '白雪', way: 'desk', at } }))).toMatch(/^人工记的：白雪/);
});

test('a village that lacks the words is rung after the silent ones, and is never folded away', () => {
  const amber = row('a', 'answered', { lacks_words: true, sent_to_door: at });
  const lists = listsOf([row('b', 'nobody'), row('c', 'calling'), amber]);
  expect([lists.silent.map((r) => r.village.id), lists.rest]).toEqual([['b', 'a'], []]);
  expect([nextByHand(amber), marksOf([amber])[0]?.look]).toEqual(['rang', 'lacking']);
});
