import { expect, it } from 'vitest';
import type { Grids, StationInfo } from '../api/api';
import { destinations } from './delivery';

it('a document can be sent to a village without borders', () => {
  const [east, west] = [{ lon: 116.5, lat: 39.3 }, { lon: 116.4, lat: 39.3 }];
  const territory = { grids: [{ id: 'one', name: '第一网格', village: '东村', township: '韩村镇', place: east }] } as Grids;
  const homes = [{ name: '东村', kind: 'village', place: east }, { name: '西村', kind: 'village', place: west }, { name: '派出所', kind: 'police_post', place: west }] as StationInfo[];
  expect(destinations(homes, territory).map((d) => [d.name, d.place])).toEqual([['东村第一网格', { grid: 'one' }], ['西村', west]]);
});
