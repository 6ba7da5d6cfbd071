import { untrack } from 'svelte';
import type { WarningList, WarningView } from '../api/api';
import { Problem } from '../api/client';
import type { Tone } from '../sound/sound.svelte';
import { wait } from '../time/backoff';
import { clock, timeLeft } from '../time/clock.svelte';
import { poll } from '../time/poll';
import type { Desk } from './desk.svelte';

/** How often a page that follows answers and numbers asks again, in ms. They send no frame. */
export const warningsEvery = 5_000;

const isPast = (w: WarningView): boolean => w.state === 'open' && (timeLeft(w.terms.until * 1000, clock.now) ?? 1) <= 0;

/** For so many ms after its end, phones and kiosks still show a warning. */
const endShownFor = 3_600_000;

/** Whether it is open or has just ended. A page may have lost its link since, and a desk's person is sent older ones, too. */
export const isCurrent = (w: WarningView): boolean =>
  w.state === 'open' || (timeLeft(w.state === 'ended' ? w.changed_at : w.terms.until * 1000, clock.now) ?? 0) > -endShownFor;

/** Whether the page would not hear that a desk has changed, extended or ended it. */
export const isInDoubt = (w: WarningView, { feed, county }: Desk): boolean => w.state !== 'ended' && (feed.state !== 'up' || county.policeCutOff);

/** One tone for each open warning, and another when it calls the person. It does not repeat, so it is never taken for an alarm's. */
export const warningChimes = (list: WarningView[]): [string, Tone][] =>
  list.filter((w) => w.state === 'open' && !w.held).map((w) => [`warning/${w.id}/${w.asked}/${Boolean(w.mine)}`, 'announced']);

/**
 * Warnings keeps the warnings (预警) that a person may see up to date. It keeps them when the link is lost, and is empty at an older
 * station. Create it while a component initialises.
 */
export class Warnings {
  #loaded = $state.raw<WarningList>({ warnings: [] });
  #asked = 0;
  #failures = 0;
  #retry: ReturnType<typeof setTimeout> | undefined;

  /** A string, so that the list does not change with every tick of the clock. */
  readonly #past = $derived(this.#loaded.warnings.filter(isPast).map((w) => w.id).join());
  /** Open ones first, the gravest first. A warning expires on time also while no station answers. */
  readonly list: WarningView[] = $derived.by(() => {
    const all = this.#loaded.warnings.map((w) => (this.#past.includes(w.id) ? { ...w, state: 'expired' as const, may_change: false } : w));
    return [...all.filter((w) => w.state === 'open'), ...all.filter((w) => w.state !== 'open')];
  });

  /** stored: what to show until a station answers. home: the station of the village whose code a resident has scanned. */
  constructor(
    private readonly desk: () => Desk,
    stored: WarningView[] = [],
    private readonly home: () => string = () => '',
  ) {
    this.#loaded = { warnings: stored };
    const up = $derived(desk().feed.state === 'up');
    const village = $derived(home());
    const follows = $derived(up && this.list.some((w) => w.state === 'open' && (w.mine ?? w.tally)));
    $effect(() => {
      void [desk().warningFrames, village];
      if (up) untrack(() => void this.load());
      return () => {
        this.#asked++;
        clearTimeout(this.#retry);
      };
    });
    $effect(() => {
      if (follows) return poll(() => this.load(), warningsEvery, warningsEvery);
    });
  }

  get maySend(): boolean {
    return this.#loaded.may_send ?? false;
  }

  /** A station is too old for a recording, a time of issue, or taking villages out. */
  get plain(): boolean {
    return this.#loaded.plain ?? false;
  }

  /** The stations whose release is too old for warnings. */
  get older(): string[] {
    return this.#loaded.older ?? [];
  }

  /** Never fails: it tries again by itself, also in a hidden tab, where a warning must still ring. */
  async load(): Promise<void> {
    const turn = ++this.#asked;
    clearTimeout(this.#retry);
    const list = await this.#read();
    if (turn !== this.#asked) return;
    if (list) [this.#loaded, this.#failures] = [list, 0];
    else if (this.desk().feed.state === 'up') this.#retry = setTimeout(() => void this.load(), wait(++this.#failures, Math.random()));
  }

  /** Shows what a station has answered to a change. A reading that began before it must not undo it, so it reads anew. */
  take(view: WarningView): void {
    const { warnings } = this.#loaded;
    const listed = warnings.some((w) => w.id === view.id);
    this.#loaded = { ...this.#loaded, warnings: listed ? warnings.map((w) => (w.id === view.id ? view : w)) : [view, ...warnings] };
    void this.load();
  }

  async #read(): Promise<WarningList | undefined> {
    try {
      const home = this.home();
      const list = await this.desk().client.get<WarningList>(`/v1/warnings${home && `?home=${encodeURIComponent(home)}`}`);
      return { ...list, warnings: list.warnings ?? [] };
    } catch (e) {
      return e instanceof Problem && [403, 404].includes(e.status) ? { warnings: [] } : undefined;
    }
  }
}
