import type { Person, StationInfo } from '../api/api';
import { device, readJSON, writeJSON } from '../browser/storage';

/** What a page needs to know of a station before it sends credentials there. */
export interface KnownStation {
  id: string;
  name: string;
  kind: string;
  /** The origin of its pages and API. */
  base: string;
  alive: boolean;
  township: string;
}

export const trustedKinds = ['police_post', 'township_centre', 'county_centre'];

/** Whether stations of this kind are posts or centres: only those check passwords and accept each other's tokens. */
export const isTrusted = (kind: string | undefined): boolean => trustedKinds.includes(kind ?? '');

const key = 'hive.known';

/**
 * StationDirectory holds the county's list of stations as the page's own station sent it, and from no other source:
 * whoever can declare a station a police post receives dispatchers' tokens.
 */
export class StationDirectory {
  #own: string;
  #list: KnownStation[];

  constructor(private readonly origin = window.location.origin) {
    const kept = readJSON<{ own: string; list: KnownStation[] }>(device, key, { own: '', list: [] });
    this.#own = kept.own;
    this.#list = kept.list;
  }

  /** The id of the page's own station; empty until it is known. */
  get own(): string {
    return this.#own;
  }

  /** Stores a list that came from base; lists from other stations are ignored. */
  learn(base: string, stations: StationInfo[]): void {
    if (base !== this.origin || stations.length === 0) return;
    this.#own = stations.find((s) => s.self)?.id ?? this.#own;
    this.#list = stations
      .filter((s) => s.url)
      .map((s) => ({ id: s.id, name: s.name, kind: s.kind, base: originOf(s.url), alive: s.alive, township: s.township }));
    writeJSON(device, key, { own: this.#own, list: this.#list });
  }

  /** The id that the station at base must have; empty if unknown. */
  idAt(base: string): string {
    if (base === this.origin) return this.#own;
    return this.#at(base)?.id ?? '';
  }

  trusted(base: string): boolean {
    const id = this.idAt(base);
    return isTrusted(this.#list.find((s) => s.id === id)?.kind);
  }

  /**
   * Other stations to try when the page's own is unreachable: the person's home station, then posts and centres, then the
   * villages, which a phone on the mobile network cannot reach. Those last seen alive come first, and among equals those of
   * the same township. An https page can use https stations only.
   */
  others(person: Person | undefined, onlyTrusted: boolean): string[] {
    const home = person?.home ?? '';
    const township = this.#list.find((s) => s.id === (home || this.#own))?.township;
    const rank = (s: KnownStation): number => (s.township === township ? 0 : 1) + (isTrusted(s.kind) ? 0 : 2) + (s.alive ? 0 : 4);
    const scheme = this.origin.startsWith('https:') ? 'https:' : 'http';
    return this.#list
      .filter((s) => s.id !== this.#own && s.base !== this.origin && s.base.startsWith(scheme) && (!onlyTrusted || isTrusted(s.kind)))
      .sort((a, b) => Number(b.id === home) - Number(a.id === home) || rank(a) - rank(b))
      .map((s) => s.base);
  }

  /** The https address of a person's home station, unless that is a post or centre; empty if there is none. */
  villageOf(person: Person | undefined): string {
    const home = this.#list.find((s) => s.id === person?.home);
    return home && !isTrusted(home.kind) && home.base.startsWith('https:') ? home.base : '';
  }

  /** Posts and centres, for people who have to sign in there. */
  posts(): KnownStation[] {
    return this.#list.filter((s) => isTrusted(s.kind));
  }

  #at(base: string): KnownStation | undefined {
    return this.#list.find((s) => s.base === base);
  }
}

function originOf(url: string): string {
  try {
    return new URL(url).origin;
  } catch {
    return url;
  }
}
