import { SvelteMap } from 'svelte/reactivity';
import type { InputChange, InputChanged, InputList, InputSettings, InputView } from '../../../lib/api/api';
import { type Client, Unreachable } from '../../../lib/api/client';
import { clock } from '../../../lib/time/clock.svelte';
import { reasonOf } from '../../../words/reason';
import { say } from '../../../words/words.svelte';
import { inForce, modeAt } from './inputstatus';

const path = '/v1/inputs';

// Each reading makes the station ask others, over links that are paid by the byte. All times are in ms.
const listEvery = 60_000;
/** For the station of the open input: while it is tested, and while its last change is on the way. */
const [testEvery, changeEvery] = [3_000, 10_000];
/** A page that nobody has touched for so long reads no more. It is longer than a test. */
const idleAfter = 15 * 60_000;

/** Why a change failed. One without an answer may still have been made. */
export const refusalOf = (e: unknown): string => (e instanceof Unreachable ? say('inputs.unsure') : reasonOf(e));

/** The county's inputs as this station knows them, and the admin's changes to them. */
export class Inputs {
  all = $state.raw<InputView[]>([]);
  older = $state.raw<string[]>([]);
  /** When the whole list, or that of the station in the filter, was last read; empty: never. */
  readAt = $state('');
  /** Why it could not be read. */
  trouble = $state('');
  /** The station that the list is narrowed to. */
  station = $state('');
  /** The empty id stands for a new input. */
  chosenID = $state<string>();
  readonly chosen = $derived(this.all.find((v) => v.id === this.chosenID));
  /** The answers with new URLs, by input. They hold secrets, and are never stored. */
  readonly addresses = new SvelteMap<string, InputChanged>();
  /** When each station, or ("") all, was last asked. */
  readonly #asked = new Map<string, number>();
  #touched = Date.now();
  #reading = 0;
  /** Counts the changes: a list that was requested before one would undo it on the screen. */
  #changes = 0;

  constructor(private readonly client: Client) {}

  /** Reads the inputs of one station, or ("") of all. */
  async load(station = this.station): Promise<void> {
    const changes = this.#changes;
    this.#asked.set(station, Date.now());
    this.#reading++;
    try {
      const list = await this.client.search<InputList>(station ? `${path}?station=${encodeURIComponent(station)}` : path);
      if (changes === this.#changes) await this.#take(list, station);
    } catch (e) {
      this.trouble = reasonOf(e);
    } finally {
      this.#reading--;
    }
  }

  async #take({ at, inputs, older = [] }: InputList, station: string): Promise<void> {
    const ids = new Set(inputs.map((v) => v.id));
    const others = station ? this.all.filter((v) => !ids.has(v.id)) : [];
    if (others.some((v) => v.station === station)) return this.load(''); // it was revoked, or moved to another station
    clock.set(at); // an office computer's own clock may be wrong
    [this.all, this.older, this.trouble] = [[...others, ...inputs], older, ''];
    if (!station || station === this.station) this.readAt = at;
  }

  /** Somebody is at the page. */
  touch(): void {
    this.#touched = Date.now();
  }

  /** Reads what is due. Call it every second while the page is visible. */
  poll(): void {
    const now = Date.now();
    if (this.#reading || now - this.#touched > idleAfter) return;
    const due = (station: string, every: number): boolean => now - (this.#asked.get(station) ?? 0) >= every;
    const v = this.chosen;
    const testing = v && modeAt(v, clock.now) === 'testing';
    if (v && due(v.station, testing ? testEvery : inForce(v) ? listEvery : changeEvery)) void this.load(v.station);
    else if (!testing && due(this.station, listEvery)) void this.load();
  }

  add(settings: InputSettings): Promise<InputChanged> {
    return this.#send(path, settings, settings.station);
  }

  /** The change is refused unless the input still has the version that it names, or else the one that is shown. */
  change(v: InputView, change: InputChange): Promise<InputChanged> {
    return this.#send(`${path}/${v.id}`, { version: v.version, ...change }, v.station);
  }

  async #send(to: string, body: InputSettings | InputChange, station: string): Promise<InputChanged> {
    try {
      const changed = await this.client.change<InputChanged>(to, body);
      this.#changes++;
      this.all = [...this.all.filter((v) => v.id !== changed.id), ...(changed.mode === 'revoked' ? [] : [changed])];
      if (changed.url) this.addresses.set(changed.id, changed);
      return changed;
    } catch (e) {
      await this.load(station); // somebody else may have changed it, or only the answer was lost
      throw e;
    }
  }
}
