import type { CoveredGround } from '../api/api';
import { Problem } from '../api/client';
import type { Desk } from './desk.svelte';
import { decode, noGround, united, type Ground } from '../geo/ground';
import { Walks } from '../duty/walks.svelte';
import { poll } from '../time/poll';

/** How often covered ground is requested at a desk and on a phone, in ms. */
export const readEvery = { desk: 5_000, phone: 15_000 };
/** The same after a reading has started from the beginning: the station is then fetching ground from the others. */
const readSoon = 3_000;

/** Coverage is a page's copy of the ground that all searchers of one alarm have walked. */
export class Coverage {
  ground = $state.raw<Ground>(noGround);
  /** The station keeps no further ground for this alarm. */
  full = $state(false);
  #cursor = '';

  constructor(
    readonly incident: string,
    private readonly get: (path: string) => Promise<CoveredGround>,
  ) {}

  /** Reads what is new every so many ms, until the returned function is called. */
  follow(every: number): () => void {
    return poll(() => this.#read(), (page) => (page?.more ? 0 : page?.anew ? readSoon : every));
  }

  async #read(): Promise<CoveredGround | undefined> {
    const after = this.#cursor;
    try {
      const page = await this.get(`/v1/incidents/${this.incident}/covered${after && `?after=${after}`}`);
      if (after !== this.#cursor) return undefined; // overtaken by a later request
      this.ground = united(page.anew ? noGround : this.ground, decode(page.blocks ?? ''));
      [this.#cursor, this.full] = [page.cursor, page.full ?? false];
      return page;
    } catch (e) {
      // Without a link the map keeps what it has, but not once the station refuses.
      if (e instanceof Problem && [403, 404, 409].includes(e.status)) [this.ground, this.#cursor, this.full] = [noGround, '', false];
      return undefined;
    }
  }
}

const walks = new WeakMap<Desk, Walks>();
const coverages = new WeakMap<Desk, Coverage>();

/** The walks of the person at a phone's desk. */
export function walksOf(desk: Desk): Walks {
  const made =
    walks.get(desk) ??
    new Walks({ person: desk.session.person?.id ?? '', incident: (id) => desk.county.incidents.get(id), post: (path, body) => desk.client.post(path, body) });
  walks.set(desk, made);
  return made;
}

/** The coverage of an incident. The latest is kept, so that a phone does not read it all whenever its screen is opened. */
export function coverageOf(desk: Desk, incident: string): Coverage {
  const last = coverages.get(desk);
  const made = last?.incident === incident ? last : new Coverage(incident, (path) => desk.client.get(path));
  coverages.set(desk, made);
  return made;
}

/** Deletes the kept coverage once its alarm has ended. */
export function reviewCoverage(desk: Desk): void {
  const last = coverages.get(desk);
  if (last && !desk.county.incidents.get(last.incident)?.alarm?.open) coverages.delete(desk);
}
