import { SvelteMap } from 'svelte/reactivity';
import type { Shown } from './api';
import type { PagesResponse } from './api.gen';
import { digestsOf, pagedLists, pageLines, type PagedList } from './earlier';

/** As api.MaxPages. */
const pagesAtOnce = 50;

interface Getter {
  get<T>(path: string): Promise<T>;
}

interface Page {
  items: unknown[];
  /** It is made of the lines that the incident had before, and shown until the station's arrives. */
  guessed?: boolean;
}

/** By list, the first page that is wanted. */
export type From = Partial<Record<PagedList, number>>;

/**
 * Pages holds the earlier pages that were requested, by their digests. A page is used only while its incident names that
 * digest, so none is shown after its texts were erased or the person may see less.
 */
export class Pages {
  readonly #held = new SvelteMap<string, Readonly<Record<string, Page>>>();
  #turn: Promise<unknown> = Promise.resolve();

  /** The incident's lists with the wanted pages, as far as they are here without a gap, and how many pages each still lacks. */
  extend(i: Shown, from: From): Pick<Shown, PagedList> & { lacks: Record<PagedList, number> } {
    const lacks = { timeline: 0, thread: 0 };
    const lists: Record<string, unknown[]> = {};
    for (const list of pagedLists) {
      const [digests, held] = [digestsOf(i, list), this.#held.get(i.id) ?? {}];
      let first = digests.length;
      while (first > (from[list] ?? first) && held[digests[first - 1] ?? '']) first--;
      lacks[list] = first;
      if (i[list]) lists[list] = [...digests.slice(first).flatMap((d) => held[d]?.items ?? []), ...i[list]];
    }
    return { ...lists, lacks };
  }

  /** The wanted pages that the station has not sent yet, by number. */
  missing(i: Shown, list: PagedList, from: From): number[] {
    const [digests, held] = [digestsOf(i, list), this.#held.get(i.id) ?? {}];
    const first = from[list] ?? digests.length;
    return digests.slice(first).flatMap((d, k) => (held[d] && !held[d].guessed ? [] : [first + k]));
  }

  /** Requests the missing pages, one request at a time. It fails if the station has others than the incident names. */
  load(station: Getter, i: Shown, from: From): Promise<void> {
    const done = this.#turn.then(async () => {
      for (const list of pagedLists) while (await this.#loadNewest(station, i, list, from));
    });
    this.#turn = done.catch(() => this.#keep(i.id, (_, page) => !page.guessed));
    return done;
  }

  /** Requests the newest run of missing pages; false if none is missing. */
  async #loadNewest(station: Getter, i: Shown, list: PagedList, from: From): Promise<boolean> {
    const missing = this.missing(i, list, from).slice(-pagesAtOnce).reverse();
    const run = missing.filter((page, k) => page === (missing[0] ?? 0) - k).reverse();
    if (run[0] === undefined) return false;
    const { pages } = await station.get<PagesResponse>(`/v1/incidents/${i.id}/earlier?list=${list}&from=${run[0]}&pages=${run.length}`);
    const held = { ...this.#held.get(i.id) };
    for (const [k, number] of run.entries()) {
      const page = pages[k];
      if (!page || page.digest !== digestsOf(i, list)[number]) throw new Error('the incident has changed');
      held[page.digest] = { items: page[list] ?? [] };
    }
    this.#held.set(i.id, held);
    return true;
  }

  /** From now on, lines that become a page stay at hand: somebody reads them. */
  watch(incident: string): void {
    if (!this.#held.has(incident)) this.#held.set(incident, {});
  }

  /** An incident has a new state: drops the pages that it no longer names. */
  follow(before: Shown | undefined, now: Shown): void {
    if (!this.#held.has(now.id) || before?.earlier === now.earlier) return;
    const held = { ...this.#held.get(now.id) };
    for (const list of pagedLists) {
      const [next, items] = [digestsOf(now, list)[digestsOf(before, list).length], before?.[list] ?? []];
      const grown = items[pageLines]?.event === now[list]?.[0]?.event; // by one page; after any other change lines might stand twice
      if (next && grown) held[next] ??= { items: items.slice(0, pageLines), guessed: true };
    }
    this.#held.set(now.id, held);
    const named = new Set(pagedLists.flatMap((list) => digestsOf(now, list)));
    this.#keep(now.id, (digest) => named.has(digest));
  }

  forget(incident: string): void {
    this.#held.delete(incident);
  }

  #keep(incident: string, wanted: (digest: string, page: Page) => boolean): void {
    const held = Object.entries(this.#held.get(incident) ?? {});
    const kept = held.filter(([digest, page]) => wanted(digest, page));
    if (kept.length < held.length) this.#held.set(incident, Object.fromEntries(kept));
  }
}
