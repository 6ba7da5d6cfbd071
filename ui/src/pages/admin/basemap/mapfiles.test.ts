import { expect, it } from 'vitest';
import { fitTogether, sizeWords, withFiles } from './mapfiles';

const file = (name: string): File => new File(['x'], name);
const names = (files: File[]): string[] => files.map((f) => f.name);

it('adds files of any format, and replaces those of the same name', () => {
  const first = withFiles([], [file('道路.geojson'), file('村界.dwg')]);
  expect(names(withFiles(first, [file('水系.zip'), file('道路.geojson')]))).toEqual(['村界.dwg', '水系.zip', '道路.geojson']);
});

it('does not combine a finished map with source files', () => {
  expect(fitTogether([file('county.pmtiles')])).toBe(true);
  expect(fitTogether([file('a.json'), file('b.geojson')])).toBe(true);
  expect(fitTogether([file('a.json'), file('county.pmtiles')])).toBe(false);
});

it('formats file sizes', () => {
  expect([12, 3_400_000, 500 * 2 ** 20].map(sizeWords)).toEqual(['1 KB', '3.2 MB', '500 MB']);
});
