import type { Grids, Place } from '../api/api';
import { pointOf } from './geo';
import { gridAt } from './gridat';

// A report names its street in the words of its place, where helpers read it and the station finds it.

export type Street = NonNullable<Grids['streets']>[number];

/** The streets of the village in which a place lies. */
export function streetsAt(territory: Grids | undefined, place: Place): Street[] {
  if (!territory?.streets) return [];
  const point = pointOf(place);
  const grid = place.grid ?? (point && gridAt(point, territory)?.id) ?? '';
  return territory.streets.filter((s) => s.grids.includes(grid));
}

/** The names that tell one street: two streets of one name are none. */
export const distinctNames = (streets: Street[]): string[] => streets.map((s) => s.name).filter((name, _, all) => all.indexOf(name) === all.lastIndexOf(name));

/** The street that words name, if only one. 小东街 does not name 东街 as well. */
export function streetIn(words: string, names: string[]): string | undefined {
  const without = (name: string): string => names.reduce((text, n) => (n !== name && n.includes(name) ? text.split(n).join(' ') : text), words);
  const found = names.filter((name) => without(name).includes(name));
  return found.length === 1 ? found[0] : undefined;
}

/** The words after a street's button was touched: it replaces the street that they named, or is taken out again. */
export function withStreet(words: string, name: string, names: string[]): string {
  const before = streetIn(words, names);
  const rest = before ? words.replace(before, '') : words;
  return `${before === name ? '' : name} ${rest.trim()}`.trim();
}

/** How many streets a phone's form shows as buttons of their own. */
export const streetsOnPhone = 6;
