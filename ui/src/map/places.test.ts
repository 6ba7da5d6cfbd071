import { describe, expect, it } from 'vitest';
import type { Grids, StationInfo } from '../lib/api/api';
import { offset } from '../lib/geo/geo';
import { gridAt } from '../lib/geo/gridat';
import { certain, completed, fitted, matches, namedPlaces, nameWords, positionOf, positionWords, textOf, withWords } from './places';

const xintun = { lon: 116.5, lat: 39.32 };
const grids: Grids = {
  version: 1,
  note: '',
  outlines: [],
  grids: [
    { id: 'xintun', name: '辛屯村', township: '韩村镇', place: xintun, radius: 450 },
    { id: 'hancun', name: '韩村村', township: '韩村镇', place: { lon: 116.52323, lat: 39.32811 }, radius: 600 },
    { id: 'dong1', name: '东庄村', township: '韩村镇', place: { lon: 116.55, lat: 39.35 }, radius: 400 },
    { id: 'dong2', name: '东庄村', township: '曹家务乡', place: { lon: 116.6, lat: 39.3 }, radius: 400 },
  ],
  landmarks: [
    { name: '韩村集市', place: { lon: 116.52091, lat: 39.32631 } },
    { name: '辛屯小学', place: { lon: 116.50256, lat: 39.31856 } },
    { name: '辛屯南桥', place: { lon: 116.5007, lat: 39.31441 } },
  ],
};
const all = namedPlaces(grids, [{ name: '辛屯村站', place: xintun }, { name: '新站' }] as StationInfo[]);
const listed = (text: string): string[] => matches(text, all, grids).map((n) => nameWords(n, grids));
const placed = (text: string) => withWords(positionOf(certain(text, all, grids) ?? xintun, grids), text, all);

describe('a typed place', () => {
  it('may be a village without a box, which stands once if the territory has it too', () => {
    const planned = [
      { name: '辛屯村', township: '韩村镇', place: offset(xintun, 200, 0) },
      { name: '韩村村', township: '刘街乡', place: { lon: 116.7, lat: 39.2 } },
      { name: '远方村', township: '刘街乡', place: { lon: 116.9, lat: 39.32 } },
    ] as StationInfo[];
    const places = namedPlaces(grids, [], planned);
    const found = (text: string): string[] => matches(text, places, grids).map((n) => nameWords(n, grids));
    expect(certain('远方村东头', places, grids)?.place.lon).toBe(116.9);
    expect(found('辛屯村')).toEqual(['辛屯村 · 韩村镇']);
    expect(found('韩村村')).toEqual(['韩村村 · 韩村镇', '韩村村 · 刘街乡']);
    expect(certain('韩村村', places, grids)).toBeUndefined();
  });

  it('stands once if its box has the name of its village', () => {
    const box = { name: '辛屯村', kind: 'village', township: '韩村镇', place: xintun } as StationInfo;
    expect(namedPlaces(grids, [box]).filter((n) => n.name === '辛屯村')).toHaveLength(1);
  });

  it('is not put into the grid beside it if it is a village without a border', () => {
    const places = namedPlaces(grids, [], [{ name: '鑫苑社区', township: '韩村镇', place: offset(xintun, 700, 0) }] as StationInfo[]);
    expect(matches('鑫苑', places, grids).map((n) => positionOf(n, grids).grid)).toEqual([undefined]);
  });

  it.each([
    ['韩村集市', '韩村集市'],
    ['在韩村 集市东边第二家', '韩村集市'],
    ['辛屯村小学门口', '辛屯小学'],
    ['辛屯村站', '辛屯村站'],
    ['辛屯村北边麦地', '辛屯村'],
    ['东庄村', undefined],
    ['辛屯村往韩村村的路上', undefined],
    ['辛屯村往韩村集市的路上', undefined],
    ['韩村镇李家庄', undefined],
  ])('%s is certainly %s', (text, name) => expect(certain(text, all, grids)?.name).toBe(name));

  it('is matched by a part, by a short name and by initials', () => {
    expect(listed('集市')).toEqual(['韩村集市 · 韩村村']);
    expect(listed('辛屯北边')).toEqual(['辛屯村 · 韩村镇']);
    expect(listed('ＨＣＪＳ')).toEqual(['韩村集市 · 韩村村']);
    expect(listed('东庄')).toEqual(['东庄村 · 韩村镇', '东庄村 · 曹家务乡']);
    expect(listed(' ')).toEqual([]);
  });

  it('is completed by a pick, which loses no words', () => {
    const [market] = matches('集市', all, grids);
    expect(['hcjs', '集市', '韩村集市东边'].map((text) => market && completed(text, market))).toEqual(['韩村集市', '韩村集市', '韩村集市东边']);
  });

  it('does not repeat its village, and reads the same after a reload', () => {
    const place = placed('辛屯村 北边麦地');
    expect(place).toEqual({ ...xintun, grid: 'xintun', radius: 450, words: '北边麦地' });
    expect(textOf(place, all)).toBe('辛屯村 北边麦地');
    expect(positionWords(place, all, grids)).toBe('辛屯村 · 韩村镇（只知道在这个村）');
    expect(positionWords(placed('辛屯村站'), all, grids)).toBe('辛屯村站 · 辛屯村');
  });

  it('belongs to the village among whose fields it lies', () => expect(placed('辛屯南桥')).toMatchObject({ grid: 'xintun', radius: 150, words: '辛屯南桥' }));
});

describe('a pin', () => {
  it('is described from its village', () => expect(positionWords(positionOf(offset(xintun, 212, 212), grids), all, grids)).toBe('距辛屯村 300 米 东北'));

  it.each([
    ['辛屯村站', 100, '辛屯村站'],
    ['辛屯村站', 250, ''],
    ['辛屯村站后面的麦地', 250, '辛屯村站后面的麦地'],
    ['辛屯村站 红铁门', 800, '红铁门'],
    ['韩村集市', 0, ''],
    ['辛屯村', 100, ''],
    ['辛屯村 老王家', 300, '辛屯村 老王家'],
    ['辛屯村 老王家', 3000, '老王家'],
  ])('leaves of %s, %i m west of the station, "%s"', (text, west, left) => expect(fitted(text, offset(xintun, -west, 0), all, grids)).toBe(left));

  it('has no village far from all of them', () => expect(positionOf(offset(xintun, -3000, 0), grids).grid).toBeUndefined());

  it('follows an outline rather than the nearest centre', () => {
    const rings: [number, number][][] = [[[116.501, 39.31], [116.53, 39.31], [116.53, 39.34], [116.501, 39.34]]];
    const drawn: Grids = { ...grids, outlines: [{ id: 'hancun', name: '韩村村', kind: 'grid', rings }] };
    expect([200, -200].map((east) => gridAt(offset(xintun, east, 0), drawn)?.id)).toEqual(['hancun', 'xintun']);
  });
});
