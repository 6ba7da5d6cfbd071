import type { Landmark } from '../../lib/api/api';
import { maxAddress } from '../../lib/geo/placecode';

/** One code of the sheet. Without coordinates the receiving station's place counts. */
export interface Address {
  words: string;
  lon?: number;
  lat?: number;
}

/** How many codes one sheet has: a browser lays out some hundred pages. */
export const maxCodes = 500;

/**
 * The addresses of a list with one a line: words, then longitude and latitude if known, separated by commas or, as copied
 * from a spreadsheet, tabs. A landmark's name brings its own place.
 */
export function addressesIn(text: string, landmarks: Landmark[]): Address[] {
  const places = new Map(landmarks.map((l) => [l.name, l.place]));
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)
    .map((line) => {
      const [, words, lon, lat] = /^(.*?)[\s,，\t]+(\d{2,3}\.\d+)[\s,，\t]+(\d{1,2}\.\d+)$/.exec(line) ?? [];
      if (words && Number(lon) <= 180 && Number(lat) <= 90) return { words: words.slice(0, maxAddress), lon: Number(lon), lat: Number(lat) };
      return { words: line.slice(0, maxAddress), ...places.get(line) };
    });
}
