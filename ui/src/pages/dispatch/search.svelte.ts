import { untrack } from 'svelte';
import type { Shown } from '../../lib/api/api';
import type { Desk } from '../../lib/desk/desk.svelte';
import { placeWords } from '../../words/phrases';
import { isFound } from './find';

const everything = { timeline: 0 };
/** How soon pages are requested again that did not come although the link is up, in ms. */
const retryAfter = 5_000;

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
  #attempt = $state(0);

  constructor(
    private readonly desk: () => Desk,
    private readonly typed: () => string,
  ) {
    $effect(() => {
      if (!this.#asked) return;
      void this.#attempt;
      const { county, client, feed } = this.desk();
      let again = feed.state === 'up'; // otherwise the return of the link runs this again
      let timer: ReturnType<typeof setTimeout> | undefined;
      void Promise.allSettled(untrack(() => this.#lacking).map((i) => county.pages.load(client, i, everything))).then(() => {
        if (again) timer = setTimeout(() => this.#attempt++, retryAfter);
      });
      return () => {
        again = false;
        clearTimeout(timer);
      };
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
