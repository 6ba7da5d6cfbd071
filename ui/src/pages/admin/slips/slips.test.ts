import { expect, test } from 'vitest';
import type { NotJoinedVillage } from '../../../lib/api/api';
import { lastDay, narrowed, pagesOf } from './slips';

test('villages of one name are told apart by township, and people are found by name or number', () => {
  const village = (id: string, township: string, name: string, phone: string): NotJoinedVillage => ({ id, name: 'east', township, public: true, people: [{ id: name, name, roles: [], phone }] });
  const all = [village('a', 'north', 'han mei', '13900001111'), village('b', 'south', 'gao', '13900002222')];
  const ids = (township: string, search: string): string[] => narrowed(all, { township, village: '', search }).map((v) => v.id);
  expect([ids('', ''), ids('south', ''), ids('', 'hanmei'), ids('', '0000 2222'), ids('north', 'gao')]).toEqual([['a', 'b'], ['b'], ['a'], ['b'], []]);
});

test('no page has slips of two villages', () => {
  const village = (id: string, n: number) => ({ id, name: id, township: '', slips: Array.from({ length: n }, (_, k) => ({ person: `${k}`, name: '', link: '' })) });
  const pages = pagesOf({ villages: [village('a', 9), village('b', 8)], until: '', county: '', unsure: [] });
  expect(pages.map((p) => `${p.village.id} ${p.n}/${p.of} ${p.slips.length}`)).toEqual(['a 1/2 8', 'a 2/2 1', 'b 1/1 8']);
});

test('the last day is the one before the midnight at which a slip ends, in the county', () => {
  expect(lastDay('2027-01-10T16:00:00.000Z')).toMatch(/^2027\D1\D10\D$/);
});
