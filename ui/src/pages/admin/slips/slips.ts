import type { NotJoinedPerson, NotJoinedVillage, SlipsResponse } from '../../../lib/api/api';
import { dayOf } from '../../../lib/time/times';
import { say } from '../../../words/words.svelte';

/** How many slips a station makes at once, as api.MaxSlipsAtOnce. */
export const maxSlips = 5000;
const perPage = 8;

export interface Filter {
  township: string;
  village: string;
  search: string;
}

/** The villages and people that a filter leaves, in the station's order. */
export function narrowed(villages: NotJoinedVillage[], { township, village, search }: Filter): NotJoinedVillage[] {
  const word = search.replace(/\s/g, '');
  const matches = (p: NotJoinedPerson): boolean => p.name.replace(/\s/g, '').includes(word) || (p.phone ?? '').includes(word);
  return villages
    .filter((v) => (!township || v.township === township) && (!village || v.id === village))
    .map((v) => ({ ...v, people: v.people.filter(matches) }))
    .filter((v) => v.people.length > 0);
}

/** Each village begins a new page, so that its pages can be handed over uncut. */
export function pagesOf(made: SlipsResponse) {
  return made.villages.flatMap((village) => {
    const of = Math.ceil(village.slips.length / perPage);
    return Array.from({ length: of }, (_, k) => ({ village, n: k + 1, of, slips: village.slips.slice(k * perPage, (k + 1) * perPage) }));
  });
}

export function dayWords(at: Date | number): string {
  const [year = 0, month = 0, day = 0] = dayOf(at).split('-').map(Number);
  return say('slips.day', { year, month, day });
}

/** The last day of a slip that ends at midnight. */
export const lastDay = (until: string): string => dayWords(Date.parse(until) - 1);

/** The first names of a list that may be long. */
export const someOf = (names: string[], most = 12): string => names.slice(0, most).join(say('slips.comma')) + (names.length > most ? '…' : '');
