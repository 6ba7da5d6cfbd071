import { untrack } from 'svelte';
import type { Shown } from '../../lib/api';
import type { Desk } from '../../lib/desk.svelte';
import { placeWords } from '../../words/phrases';
import { isFound } from './find';

const everything = { timeline: 0 };

/**
 * Search finds incidents by what was typed. Meanwhile it requests the earlier pages of their timelines, whose words count
 * too. Make it while a component is initialised.
 */
export class Search {
  readonly #lacking = $derived.by(() => {
    const { county } = this.desk();
    return this.typed().trim() ? [...county.incidents.values()].filter((i) => county.pages.missing(i, 'timeline', everything).length > 0) : [];
  });
  readonly #asked = $derived.by(() => this.#lacking.length && `${this.typed()} ${this.#lacking.map((i) => i.earlier?.timeline).join()}`);

  constructor(
    private readonly desk: () => Desk,
    private readonly typed: () => string,
  ) {
    $effect(() => {
      if (!this.#asked) return;
      const { county, client } = this.desk();
      for (const i of untrack(() => this.#lacking)) void county.pages.load(client, i, everything).catch(() => undefined); // incomplete says so
    });
  }

  /** Whether some earlier pages have not been searched. */
  get incomplete(): boolean {
    return this.#lacking.length > 0;
  }

  finds(i: Shown): boolean {
    const { county } = this.desk();
    const whole = { ...i, timeline: county.pages.extend(i, everything).timeline ?? [] };
    return isFound(whole, this.typed(), county.category(i.category), placeWords(i.place, county.gridName));
  }
}
