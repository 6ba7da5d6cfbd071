import { SvelteMap } from 'svelte/reactivity';
import { Problem } from './client';

/** How many keys a station takes in one request. */
const maxKeys = 100;
/** How soon a request that got no answer is repeated, in ms. */
const retryAfter = 5_000;
/** How long a screen waits for values before it shows without them, in ms. */
const patience = 500;

/** Lookup holds the values that a page has read, and requests the others from the station, many at a time. */
export class Lookup<T> {
  /** null: the station has none, or does not tell. */
  readonly #values = new SvelteMap<string, T | null>();
  /** The keys that were requested since the last refresh, and those of them that are not sent yet. */
  readonly #requested = new Set<string>();
  readonly #queue = new Set<string>();
  #refreshes = $state(0);
  #sending: Promise<void> | undefined;
  #retry: ReturnType<typeof setTimeout> | undefined;

  /** request may return more than it is asked for. */
  constructor(private readonly request: (keys: string[]) => Promise<Map<string, T>>) {}

  /** The value; undefined until the station has answered, and then whoever read it runs again. */
  get(key: string): T | null | undefined {
    void this.#refreshes;
    this.#want(key);
    return this.#values.get(key);
  }

  /** Requests values that will be read soon. Resolves when they are here, or when the screen should wait no longer. */
  async prepare(keys: readonly string[]): Promise<void> {
    const lacking = keys.filter((key) => !this.#values.has(key));
    if (lacking.length === 0) return;
    for (const key of lacking) this.#want(key);
    await Promise.race([this.#sending, new Promise((resolve) => setTimeout(resolve, patience))]);
  }

  /** Requests again what is shown now, and the rest when it is next read. The old values stay until then. */
  refresh(): void {
    this.#requested.clear();
    this.#refreshes++;
  }

  /** Replaces every value. */
  change(to: (value: T) => T): void {
    for (const [key, value] of this.#values) if (value) this.#values.set(key, to(value));
  }

  #want(key: string): void {
    if (this.#requested.has(key)) return;
    this.#requested.add(key);
    this.#queue.add(key);
    this.#sending ??= this.#sendQueue();
  }

  async #sendQueue(): Promise<void> {
    await new Promise((resolve) => setTimeout(resolve)); // the rest of the screen adds its keys
    while (this.#queue.size > 0) {
      const keys = [...this.#queue].slice(0, maxKeys);
      for (const key of keys) this.#queue.delete(key);
      await this.#send(keys);
    }
    this.#sending = undefined;
  }

  async #send(keys: string[]): Promise<void> {
    let found = new Map<string, T>();
    try {
      found = await this.request(keys);
    } catch (e) {
      if (!isRefusal(e)) {
        this.#queue.clear();
        clearTimeout(this.#retry);
        this.#retry = setTimeout(() => this.refresh(), retryAfter);
        return;
      }
    }
    for (const key of keys) if (!found.has(key)) this.#values.set(key, null);
    for (const [key, value] of found) {
      this.#values.set(key, value);
      if (keys.includes(key)) continue;
      this.#requested.add(key);
      this.#queue.delete(key);
    }
  }
}

/** Whether asking again would get the same answer. */
const isRefusal = (e: unknown): boolean => e instanceof Problem && e.status < 500 && e.status !== 429;
