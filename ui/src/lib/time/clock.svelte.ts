// The page's clock, corrected by the station's time once that is known.
class Clock {
  /** Milliseconds since 1970 by the station's clock; updated every second. */
  now = $state(Date.now());
  /** False while the station only guesses the time, as a box that has reached no post since it started. */
  known = $state(true);
  #offset = 0;

  constructor() {
    setInterval(() => this.#tick(), 1000);
  }

  /** Sets the station's time. */
  set(serverTime: string, known = true): void {
    const serverNow = Date.parse(serverTime);
    if (Number.isNaN(serverNow)) return;
    [this.#offset, this.known] = [serverNow - Date.now(), known];
    this.#tick();
  }

  /** The station's time of a moment that Date.now() gave. */
  of(deviceTime: number): number {
    return deviceTime + this.#offset;
  }

  #tick(): void {
    this.now = Date.now() + this.#offset;
  }
}

export const clock = new Clock();

export { timeOf } from './times';

/** Milliseconds from now until at, negative afterwards. Undefined while the time is not known: then a screen shows no age and no time left. */
export const timeLeft = (at: string | number, now: number): number | undefined => (clock.known ? new Date(at).getTime() - now : undefined);

/** Seconds from at until now, never negative; undefined while the time is not known. */
export function ageOf(at: string | number | undefined, now: number): number | undefined {
  const left = timeLeft(at ?? now, now);
  return left === undefined ? undefined : Math.max(0, Math.round(-left / 1000) || 0);
}
