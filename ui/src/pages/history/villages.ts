import { chosen, say } from '../../words/words.svelte';
import type { Tally, VillageMonth } from './types';

// The figures of a month that count villages.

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

export function villageShares(all: VillageMonth[], tallies: Tally[]): VillageShare[] {
  const set = (title: string, means: string, is: (v: VillageMonth) => boolean): VillageSet => ({ title, means, villages: all.filter(is) });
  const without = tallies.flatMap(({ id, name, none }) => {
    if (!none) return [];
    const what = name[chosen.language];
    const means = say('month.none.means', { what });
    return {
      name: none[chosen.language],
      part: set(say('month.none', { what }), means, (v) => v.matters > 0 && !v.tallies?.[id]),
      whole: set(say('month.recorded'), means, (v) => v.matters > 0),
      rest: set(say('month.unrecorded'), means, (v) => v.matters === 0),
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
