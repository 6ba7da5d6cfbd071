import { chosen, say } from '../../words/words.svelte';
import type { Tally, VillageMonth } from './types';

// The villages to choose from, and the figures of a month that count villages.

/** The filter's values for a township, or for all. A name that several townships have begins with the township, as in the figures. */
export function villageChoices(all: { name: string; township?: string | undefined }[], township: string): string[] {
  const placed = all.filter((v) => v.township);
  const last = new Map(placed.map((v) => [v.name, v.township]));
  const shared = new Set(placed.filter((v) => last.get(v.name) !== v.township).map((v) => v.name));
  return all.filter((v) => !township || v.township === township).map((v) => (v.township && shared.has(v.name) ? `${v.township} ${v.name}` : v.name));
}

/** Some villages, under the name of their figure. */
export interface VillageSet {
  title: string;
  /** How they are chosen. */
  means: string;
  villages: VillageMonth[];
}

/** A share of villages, with those that it sets apart or that have work to do. */
export interface VillageShare {
  name: string;
  part: VillageSet;
  whole: VillageSet;
  rest: VillageSet;
}

const recorded = (v: VillageMonth): boolean => v.matters > (v.unvisited ?? 0);

export function villageShares(all: VillageMonth[], tallies: Tally[]): VillageShare[] {
  const set = (title: string, means: string, is: (v: VillageMonth) => boolean): VillageSet => ({ title, means, villages: all.filter(is) });
  const without = tallies.flatMap(({ id, name, none }) => {
    if (!none) return [];
    const what = name[chosen.language];
    const means = say('month.none.means', { what });
    return {
      name: none[chosen.language],
      part: set(say('month.none', { what }), means, (v) => recorded(v) && !v.tallies?.[id]),
      whole: set(say('month.recorded'), means, recorded),
      rest: set(say('month.unrecorded'), means, (v) => !recorded(v)),
    };
  });
  const needs = say('month.built.means');
  const built = {
    name: say('month.built.rate'),
    part: set(say('month.built'), needs, (v) => v.lacks.length === 0),
    whole: set(say('month.villages.all'), needs, () => true),
    rest: set(say('month.unbuilt'), needs, (v) => v.lacks.length > 0),
  };
  return [...without, built];
}
