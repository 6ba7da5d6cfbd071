import { untrack } from 'svelte';
import type { Shown } from '../api/api';
import type { Desk } from './desk.svelte';
import { digestsOf, pagedLists, type PagedList } from '../api/earlier';
import type { From } from '../api/pages.svelte';

/** How many pages one touch adds. */
const pagesPerTouch = 3;

/**
 * Reader is how far back one part of a screen shows an incident's lists. At first that is what the incident has itself.
 * Make it while a component is initialised.
 */
export class Reader {
  #wanted = $state.raw<{ incident: string; from: From }>();
  #attempt = $state(0);
  failed = $state(false);

  readonly #from = $derived.by((): From => (this.#wanted?.incident === this.incident().id ? this.#wanted.from : {}));
  /** The lists as far as they are shown, and how many pages each lacks. */
  readonly shown = $derived.by(() => this.desk().county.pages.extend(this.incident(), this.#from));
  readonly #missing = $derived.by(() => {
    const [i, { pages }] = [this.incident(), this.desk().county];
    return this.lists.flatMap((list) => pages.missing(i, list, this.#from).map((page) => digestsOf(i, list)[page])).join();
  });
  readonly loading = $derived(Boolean(this.#missing) && !this.failed);

  constructor(
    private readonly desk: () => Pick<Desk, 'county' | 'client'>,
    private readonly incident: () => Shown,
    private readonly lists: readonly PagedList[] = pagedLists,
  ) {
    $effect(() => {
      void this.#attempt;
      this.failed = false;
      if (this.#missing) return untrack(() => this.#load());
    });
  }

  /** Whether there are pages before what is shown. */
  get hasMore(): boolean {
    return this.lists.some((list) => this.shown.lacks[list] > 0);
  }

  /** Shows some more pages; with 0 it keeps what is shown now, however much is added. */
  more(pages = pagesPerTouch): void {
    if (!pages && this.#wanted?.incident === this.incident().id) return;
    const from = (list: PagedList): number => Math.min(this.#from[list] ?? Infinity, Math.max(0, this.shown.lacks[list] - pages));
    this.#wanted = { incident: this.incident().id, from: Object.fromEntries(this.lists.map((list) => [list, from(list)])) };
    this.desk().county.pages.watch(this.#wanted.incident);
    if (pages) this.#attempt++;
  }

  #load(): () => void {
    const [{ county, client }, i] = [this.desk(), this.incident()];
    let wanted = true;
    county.pages.load(client, i, this.#from).catch(async () => {
      // The page may hold the incident from another station, and this one may be too old to have pages.
      if (wanted) await county.loadIncident(client, i.id).catch(() => undefined);
      if (wanted) this.failed = true;
    });
    return () => (wanted = false);
  }
}
