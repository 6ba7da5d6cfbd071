import { expect, it } from 'vitest';
import { choices } from './pairchoices';

const village = (id: string, township: string, name: string) => ({ id, township, name });
const vacant = [village('a', '韩村镇', '东王庄'), village('b', '刘街乡', '王庄')];
const boxed = [village('c', '韩村镇', '王庄')];
const listed = (search: string): string[] => choices(vacant, boxed, search).map((c) => c.village.id + (c.hasBox ? ' has a box' : ''));

it('lists exact names first, and a namesake that has a box', () => {
  expect(listed('王庄')).toEqual(['c has a box', 'b', 'a']);
  expect(listed('韩村镇 王庄')).toEqual(['c has a box', 'a']);
});

it('lists only villages without a box before anything is typed', () => {
  expect(listed(' ')).toEqual(['a', 'b']);
});
