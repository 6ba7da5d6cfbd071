import { getContext, setContext } from 'svelte';

/** What a bar can be about, the most urgent first. */
const ranks = ['support', 'checkin', 'order', 'silent', 'news', 'cut', 'nearby', 'note'] as const;
export type Rank = (typeof ranks)[number];

/** These wait for a touch, and nothing pushes them aside meanwhile. */
const holding: Rank[] = ['support', 'checkin', 'order'];

export interface Waiting {
  rank: Rank;
}

/** The bars that want the one place, and whose turn it is. */
export class Bars {
  /** By rank, and within a rank the newest first. */
  all = $state.raw<Waiting[]>([]);
  #turn = $state.raw<Waiting>();
  /** Not reactive: an effect's teardown reads state as it was before the update, and would bring back a bar that has just left. */
  readonly #joined = new Set<Waiting>();

  get shown(): Waiting | undefined {
    return this.#turn ?? this.all[0];
  }

  /** Whether the most urgent bar keeps the place until it is answered. */
  get held(): boolean {
    return this.all.some((bar) => holding.includes(bar.rank));
  }

  /** Adds a bar, and returns what removes it. Either way the most urgent is shown next. */
  join(bar: Waiting): () => void {
    this.#joined.add(bar);
    this.#line();
    return () => {
      this.#joined.delete(bar);
      this.#line();
    };
  }

  #line(): void {
    this.all = [...this.#joined].reverse().sort((a, b) => ranks.indexOf(a.rank) - ranks.indexOf(b.rank));
    this.#turn = undefined;
  }

  next(): void {
    this.#turn = this.all[this.all.findIndex((bar) => bar === this.shown) + 1];
  }

  /** A bar's time is up. */
  pass(): void {
    if (this.held) this.#turn = undefined;
    else this.next();
  }
}

export const shareBars = (): Bars => setContext(Bars, new Bars());
/** Undefined outside OneBar, where every bar is drawn. */
export const sharedBars = (): Bars | undefined => getContext(Bars);
