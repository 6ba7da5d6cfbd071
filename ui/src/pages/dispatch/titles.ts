import type { Shown } from '../../lib/api/api';
import type { Desk } from '../../lib/desk/desk.svelte';
import { finderWords, findsOf } from '../../lib/talk/endrequests';
import { shortNumber } from '../../lib/incident/number';
import { categoryWords, gridWords, placeWords, stationWords } from '../../words/phrases';
import { say } from '../../words/words.svelte';

/** The title of dialogs about an incident: category, place and number. */
export function titleWords(desk: Desk, i: Shown): string {
  return `${categoryWords(desk.county.category(i.category), i.category)} · ${placeWords(i.place, desk.county.gridName)} #${shortNumber(i.id)}`;
}

/** The shortest description of the place: its village, or else its words. */
export function whereWords(desk: Desk, i: Pick<Shown, 'place'>): string {
  return (i.place.grid && gridWords(i.place.grid, desk.county.gridName)) || placeWords(i.place, desk.county.gridName) || stationWords(i.place, desk.county.homes);
}

/** Who says that the person was found. */
export function foundWords(desk: Desk, i: Shown): string {
  const who = findsOf(i).map((q) => finderWords(desk.county, i, q));
  return [...new Set(who)].join(' · ') || say('desk.found.said');
}
