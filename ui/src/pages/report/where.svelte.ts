import type { Place } from '../../lib/api/api';
import { clock } from '../../lib/time/clock.svelte';
import { placeOfCode, stationOfCode } from '../../lib/geo/placecode';
import { readJSON, tab, writeJSON } from '../../lib/browser/storage';

const key = 'hive.where';
/** How long the phone may look for its position, in ms. */
const locatedWithin = 15_000;
/** How long the phone's position is offered for the report that is being written, in ms. */
const holdsFor = 10 * 60_000;

interface Kept {
  hash: string;
  words: string;
  grid?: string;
  found?: Found;
}

/** The phone's position, and when it was found by the phone's clock. */
interface Found {
  place: Place;
  time: number;
}

/**
 * Where is the place of a report: the one in the code that was scanned, unless the person corrects it in words, or lets the
 * phone say where it is. Without any of them it is the station's own place.
 */
export class Where {
  code = $state<Place>();
  /** The station that the code is for; empty if it is that of the page. */
  station = $state('');
  #found = $state.raw<Found>();
  /** The place in the person's own words. */
  words = $state('');
  /** The grid that the person chose. */
  grid = $state('');
  asking = $state(false);
  failed = $state(false);
  /** Browsers give no position on plain HTTP. */
  readonly locates = window.isSecureContext && 'geolocation' in navigator;

  constructor() {
    this.scan();
  }

  /** Another code was scanned, or the page opened again with the same one: then a correction still holds. */
  scan = (): void => {
    const { hash } = window.location;
    this.code = placeOfCode(hash);
    this.station = stationOfCode(hash);
    const kept = readJSON<Kept | null>(tab, key, null);
    const same = kept?.hash === hash;
    this.#found = same ? kept.found : undefined;
    this.words = same ? kept.words : '';
    this.grid = same ? (kept.grid ?? '') : '';
  };

  save(): void {
    writeJSON(tab, key, { hash: window.location.hash, words: this.words, grid: this.grid, ...(this.#found ? { found: this.#found } : {}) } satisfies Kept);
  }

  /** The phone's position, if the person has asked for it for this report and not long ago. */
  get own(): Place | undefined {
    void clock.now;
    return this.#found && Math.abs(Date.now() - this.#found.time) <= holdsFor ? this.#found.place : undefined;
  }

  /** Drops the correction. It holds for one report: the next may be made somewhere else. */
  reset(): void {
    this.#found = undefined;
    this.words = '';
    this.grid = '';
  }

  /** The words of the place, also if they are the code's. */
  get said(): string {
    return this.words || (this.code?.words ?? '');
  }

  set said(words: string) {
    this.words = words === this.code?.words ? '' : words;
  }

  /** What the report says; undefined: the station's own place. Other words than the code's are not at the code's point. */
  get place(): Place | undefined {
    const words = this.words.trim();
    if (this.own) return { ...this.own, ...(words ? { words } : {}) };
    if (this.grid) return { grid: this.grid, ...(words ? { words } : {}) };
    if (this.code?.words && words.endsWith(` ${this.code.words}`)) return { ...this.code, words }; // its street was added
    if (words && words !== this.code?.words) return { words };
    return this.code;
  }

  locate(): void {
    this.asking = true;
    this.failed = false;
    navigator.geolocation.getCurrentPosition(
      ({ coords }) => {
        this.asking = false;
        this.#found = { place: { lon: coords.longitude, lat: coords.latitude, radius: Math.round(coords.accuracy || 0) }, time: Date.now() };
      },
      () => {
        this.asking = false;
        this.failed = true;
      },
      { enableHighAccuracy: true, timeout: locatedWithin, maximumAge: 10_000 },
    );
  }
}
