// Delays between connection attempts: 0.5 to 15 s with full jitter, without a limit on attempts.
export const shortest = 500;
export const longest = 15_000;

/**
 * The delay before attempt n (from 1), in milliseconds; random is in [0, 1). spread is the time over which the station
 * asked its clients to reconnect, because after a power cut all of them return at once.
 */
export function wait(n: number, random: number, spread = 0): number {
  const cap = Math.min(longest, Math.max(spread, shortest * 2 ** Math.min(n, 10)));
  return shortest + random * (cap - shortest);
}
