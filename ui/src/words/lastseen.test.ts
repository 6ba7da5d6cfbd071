import { expect, it } from 'vitest';
import type { Category, Place, Shown } from '../lib/api/api';
import { offset } from '../lib/geo/geo';
import { hoursOf, withoutLastSeen } from '../lib/county/lastseen';
import { lastSeenWords, newestWords, ringStartWords, sinceWords } from './lastseen';
import type { Gazetteer } from './spot';

const now = Date.parse('2026-05-02T13:00:00+08:00');
const at = '2026-05-02T08:00:00+08:00';
const village = (): string => '辛屯村';
const search = (place: Place, chase = {}): Shown => ({ last_seen: { event: 'a', at, place }, chase: { event: 'a', at, ...chase } }) as Shown;

it('names time and place, and does not call it the last sighting once there is a later one', () => {
  const bridge = { lon: 116.5, lat: 39.3, grid: 'xz', words: '辛屯南桥' };
  expect(lastSeenWords(search(bridge), village, now)).toBe('最后看到 08:00 辛屯南桥');
  const later = search(bridge, { event: 'b', at: '2026-05-02T12:00:00+08:00' });
  expect([lastSeenWords(later, village, now), ringStartWords(later, village, now)]).toEqual(['此前看到 08:00 辛屯南桥', '']);
});

it('says where the ring starts after a sighting, from the nearest landmark that people know', () => {
  const school = { lon: 116.5, lat: 39.3 };
  const landmarks = [{ name: '辛屯小学', place: school }, { name: '消火栓', kind: 'hydrant', place: offset(school, 200, 0) }];
  const county = { gridName: village, grids: { landmarks, grids: [{ name: '辛屯村', place: offset(school, 500, 0) }] } } as unknown as Gazetteer;
  const said = [10, 200, 500, 3000].map((east) => newestWords(search({}, { event: 'b', from: offset(school, east, 0) }), county, now));
  expect(said).toEqual(['辛屯小学附近', '辛屯小学往东 200 米', '辛屯村', '（位置见地图）'].map((place) => `最后看到 08:00 ${place}`));
  expect(newestWords(search({}), county, now)).toBe('');
});

it('shows a later sighting that is not on the map, with the place before it for whoever has no words', () => {
  const [county, unplaced] = [{ gridName: village } as unknown as Gazetteer, '2026-05-02T12:00:00+08:00'];
  const told = (words?: string): Shown => ({ ...search({ words: '地头' }, { unplaced }), team: { channel: words ? [{ seen_at: unplaced, place: { words } }] : [] } }) as Shown;
  expect(newestWords(told('老槐树下'), county, now)).toBe('最后看到 12:00 老槐树下（地图上没标）');
  for (const words of [undefined, '位置不明']) expect(newestWords(told(words), county, now)).toBe('最后看到 12:00（地图上没标），此前 08:00 地头');
  expect(lastSeenWords(told(), village, now)).toBe('此前看到 08:00 地头');
});

it('does not write a place without a position on the map', () => {
  expect(ringStartWords(search({ words: '地头' }), village, now)).toBe('08:00 起，从上报处算');
});

it('offers only hours that are past, by the county’s days', () => {
  const early = Date.parse('2026-05-02T06:30:00+08:00');
  expect(hoursOf('morning', early).map((h) => sinceWords(h, early))).toEqual(['05:00', '06:00']);
  expect(sinceWords(hoursOf('yesterday', early).pop() ?? 0, early)).toBe('昨天 21:00');
});

it('keeps the question in words where last_seen is not taken, or it was answered', () => {
  const missing = { asks: [{ id: 'person' }, { id: 'last_seen' }] } as Category;
  const asked = [withoutLastSeen(missing, true), withoutLastSeen(missing, false), withoutLastSeen(missing, true, { last_seen: '早上' })];
  expect(asked.map((c) => c?.asks?.length)).toEqual([1, 2, 2]);
});
