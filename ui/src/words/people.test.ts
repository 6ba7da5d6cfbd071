import { expect, test } from 'vitest';
import type { StationInfo } from '../lib/api/api';
import { isSpelled, namesOf } from './people';

const stations = [{ id: 'post', name: '韩村镇派出所' }, { id: 'village', name: '辛屯村站' }] as StationInfo[];
const wang = (id: string, role: string, home: string, phone = '') => ({ id, name: '王强', roles: [role], home, phone });

test('people of one name are told apart by role and home, then by telephone, then by a count', () => {
  const people = [
    wang('a', 'officer', 'post', '13000000111'),
    wang('b', 'volunteer', 'village', '13000000321'),
    wang('d', 'volunteer', 'village', '13900000654'),
    wang('c', 'volunteer', 'village', '13000000654'),
    { id: 'e', name: '王 强', home: 'post' },
    { id: 'f', name: '李静', roles: ['dispatcher'] },
    { id: 'g', name: '', roles: ['officer'] },
  ];
  expect(Object.fromEntries(namesOf(people, stations))).toEqual({
    a: '王强（民警·韩村镇派出所）',
    b: '王强（志愿者·辛屯村站·尾号0321）',
    c: '王强（志愿者·辛屯村站·第2位）',
    d: '王强（志愿者·辛屯村站·第3位）',
    e: '王 强（不在岗·韩村镇派出所）',
    f: '李静',
    g: '民警',
  });
});

test('knows whose whole name a search has', () => {
  const spelled = (name: string, search: string): boolean => isSpelled({ id: '1', name }, search);
  expect([spelled('王强', '民警 王强'), spelled('王强', '王 强'), spelled('王强伟', '王强'), spelled('', '')]).toEqual([true, true, false, false]);
});
