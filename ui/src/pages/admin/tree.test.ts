import { expect, it } from 'vitest';
import type { StationInfo } from '../../lib/api/api';
import { branches, entries } from './tree';

const tree = branches([
  { id: 'one', name: '第一网格', kind: 'grid', parent: 'v:east' },
  { id: 'county', name: '联合县', kind: 'county' },
  { id: 'town', name: '联合镇', kind: 'township', parent: 'county' },
  { id: 'west', name: '西村', kind: 'village', parent: 'town', border: true },
  { id: 'whole', name: '西村', kind: 'grid', parent: 'west', border: true },
  { id: 'v:east', name: '东村', kind: 'village', parent: 'town', stations: ['east', 'shop'] },
  { id: 'front', name: '前街', kind: 'street', parent: 'one' },
  { id: 'grounds', name: '派出所', kind: 'grid', parent: 'town', border: true },
]);

it('names each area so that a list tells them apart', () => {
  expect(tree.map((a) => a.label)).toEqual(['联合镇', '东村', '东村第一网格', '东村前街', '派出所', '西村', '西村（网格）']);
});

it('has one row for each village, and loses no station', () => {
  const stations = [['post', '派出所'], ['east', '东村'], ['shop', '东村小卖部']].map(([id, name]) => ({ id, name, township: '联合镇' }) as StationInfo);
  expect(entries(tree, stations).map((e) => [e.name, e.station?.id, e.parts.map((a) => a.id)])).toEqual([
    ['东村', 'east', ['one', 'front']],
    ['派出所', 'post', []],
    ['西村', undefined, ['whole']],
    ['东村小卖部', 'shop', []],
  ]);
});
