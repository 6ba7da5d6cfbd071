import { describe, expect, it } from 'vitest';
import type { StationInfo } from '../api/api';
import { codeURL, placeOfCode, stationOfCode } from './placecode';

const hashOf = (url: string): string => new URL(url).hash;
const base = 'https://xinzhuang.yongqing.example';
const box = { id: 'xinzhuang', name: '辛屯村站', url: base, place: { lon: 116.5, lat: 39.32 } } as StationInfo;
const post = { id: 'post', url: 'https://post.example', format: 14 } as StationInfo;

describe('a code for reporting', () => {
  it('carries its place where no server sees it', () => {
    const url = codeURL(box, box, { words: '辛屯村 3 组 12 号', lon: 116.4955912, lat: 39.32036 });
    expect(new URL(url).pathname).toBe('/report');
    expect(new URL(url).search).toBe('');
    expect(placeOfCode(hashOf(url))).toEqual({ words: '辛屯村 3 组 12 号', lon: 116.49559, lat: 39.32036 });
    expect(placeOfCode(hashOf(codeURL(box, box, { words: '村委会' })))).toEqual({ words: '村委会' });
    expect(codeURL(box, box)).toBe(`${base}/report`);
  });

  it('leaves out what is no place', () => {
    for (const hash of ['', '#', '#at=1', '#at=x,y', '#at=999,39', '#at=116.5,95', '#at=1e3,2', '#foo=1']) expect(placeOfCode(hash), hash).toBeUndefined();
    expect(placeOfCode('#at=nonsense&in=村口')).toEqual({ words: '村口' });
    expect(placeOfCode(`#in=${'a'.repeat(500)}`)?.words).toHaveLength(60);
  });
});

describe("a village's code at a post", () => {
  it('carries the village', () => {
    expect(codeURL(post, box)).toBe('https://post.example/report#for=xinzhuang');
    expect(stationOfCode(hashOf(codeURL(post, box, { words: '村口' })))).toBe('xinzhuang');
    for (const hash of ['', '#in=村口', '#for=', '#for=a/b']) expect(stationOfCode(hash), hash).toBe('');
  });

  it("gives an older post the village's place, unless it has one of its own", () => {
    const older = { ...post, format: 13 };
    expect(placeOfCode(hashOf(codeURL(older, box, { words: '' })))).toEqual({ words: '辛屯村站', lon: 116.5, lat: 39.32 });
    expect(placeOfCode(hashOf(codeURL(older, box, { words: '村口' })))).toEqual({ words: '村口', lon: 116.5, lat: 39.32 });
    expect(placeOfCode(hashOf(codeURL(older, box, { words: '村口', lon: 116.4, lat: 39.3 })))).toEqual({ words: '村口', lon: 116.4, lat: 39.3 });
  });
});
