// The page's clock, corrected by the station's time once that is known.
class Clock {
  /** Milliseconds since 1970 by the station's clock; updated every second. */
  now = $state(Date.now());
  #offset = 0;

  constructor() {
    setInterval(() => this.#tick(), 1000);
  }

  /** Sets the station's time. */
  set(serverTime: string): void {
    const serverNow = Date.parse(serverTime);
    if (Number.isNaN(serverNow)) return;
    this.#offset = serverNow - Date.now();
    this.#tick();
  }

  #tick(): void {
    this.now = Date.now() + this.#offset;
  }
}

export const clock = new Clock();

export { timeOf, inputTime } from './times';

/** Seconds from at until now, never negative. */
export function ageOf(at: string | number | undefined, now: number): number {
  if (at === undefined) return 0;
  const t = new Date(at).getTime();
  return Number.isNaN(t) ? 0 : Math.max(0, Math.round((now - t) / 1000));
}
