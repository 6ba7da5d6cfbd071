/** How long items are collected after one has passed, in ms. */
export const batchFor = 200;

/**
 * Batch passes an item on at once, and those that follow it closely all together and in order, so that the screen is drawn
 * once for them. Only an item starts the timer, never the timer itself: a hidden tab delays a chain of timers by a minute,
 * a single one by a second.
 */
export class Batch<T> {
  readonly #waiting: T[] = [];
  #collecting = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly pass: (item: T) => void) {}

  add(item: T): void {
    if (this.#collecting) return void this.#waiting.push(item);
    this.pass(item);
    this.#collecting = true;
    // After Svelte's microtask, which draws the item: on a slow machine that alone would use up the time.
    queueMicrotask(() => {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.flush(), batchFor);
    });
  }

  /** Passes on what waits. The next item does not wait either. */
  flush(): void {
    this.#collecting = false;
    for (const item of this.#waiting.splice(0)) this.pass(item);
  }
}
