import { zh } from '../../words/zh';
import type { Place, Shown } from '../api/api';
import type { County } from './county.svelte';
import { landmarksAround } from './lastseen';

// An alarm that was sent without a place lies at its station, until the desk corrects it.

/** The public question for the place. */
export const whereQuestion = 'where';
/** The words of a place that the reporter did not give. They are stored, so they are in the county's language. */
export const unplacedWords = zh['report.village.unsaid'];

export const isUnplaced = ({ words }: Place, station: string): boolean => words === station || Boolean(words?.endsWith(unplacedWords));

/** The landmark that the reporter of such an alarm chose on the receipt. */
export function namedLandmark(county: County, i: Shown): Place | undefined {
  const said = i.description?.answers?.[whereQuestion];
  if (!said || !county.homes.some((s) => isUnplaced(i.place, s.name))) return undefined;
  const named = landmarksAround(county, i.place).find((l) => l.words === said);
  return named && { lon: named.lon, lat: named.lat, words: said };
}
