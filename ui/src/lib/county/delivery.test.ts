import { expect, it } from 'vitest';
import type { Grids, NamedArea } from '../api/api';
import { destinations } from './delivery';

it('a document is sent to a village, also to one without a border or position', () => {
  const territory = { grids: [{ id: 'one', name: '第一网格', village: '东村', township: '韩村镇' }] } as Grids;
  const tree: NamedArea[] = [
    { id: 't', name: '韩村镇', kind: 'township' },
    { id: 'east', name: '东村', kind: 'village', parent: 't', border: true },
    { id: 'one', name: '第一网格', kind: 'grid', parent: 'east', border: true },
    { id: 'v:west', name: '西村', kind: 'village', parent: 't' },
  ];
  expect(destinations(tree, territory)).toEqual([{ id: 'east', name: '东村', township: '韩村镇' }, { id: 'v:west', name: '西村', township: '韩村镇' }]);
  expect(destinations([], territory)).toEqual([{ id: 'one', name: '东村第一网格', township: '韩村镇' }]);
});
