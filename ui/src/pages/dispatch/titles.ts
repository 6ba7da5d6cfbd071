import type { Shown } from '../../lib/api';
import type { Desk } from '../../lib/desk.svelte';
import { shortNumber } from '../../lib/number';
import { categoryWords, gridWords, placeWords, stationWords } from '../../words/phrases';

/** The title of dialogs about an incident: category, place and number. */
export function titleWords(desk: Desk, i: Shown): string {
  const grid = (id: string): string => desk.county.grids.grids.find((g) => g.id === id)?.name ?? id;
  return `${categoryWords(desk.county.category(i.category), i.category)} · ${placeWords(i.place, grid)} #${shortNumber(i.id)}`;
}

/** The shortest description of the place: its village, or else its words. */
export function whereWords(desk: Desk, i: Pick<Shown, 'place'>): string {
  const grid = (id: string): string => desk.county.grids.grids.find((g) => g.id === id)?.name ?? id;
  return (i.place.grid && gridWords(i.place.grid, grid)) || placeWords(i.place, grid) || stationWords(i.place, desk.county.stations);
}
