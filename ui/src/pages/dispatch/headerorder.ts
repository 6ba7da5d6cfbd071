import type { Ringing } from '../../lib/duty/alarms.svelte';
import type { Shown } from '../../lib/api/api';

/** Since when the incident is the alarm that it is now, in ms: a correction may have made it one. */
export const alarmedAt = (i: Pick<Shown, 'raised_at' | 'corrected_at'> | undefined): number | undefined => i && Date.parse(i.corrected_at ?? i.raised_at);

/**
 * The order in which the header names what rings: a call for support, the newest alarm, then the others by severity and
 * the newer first; drills after all that is real. The first `least` of them are named however narrow the header is. raised returns a time in ms.
 */
export function headerOrder(all: readonly Ringing[], raised: (r: Ringing) => number): { order: Ringing[]; least: number } {
  const [real, drills] = [all.filter((r) => !r.frame.drill), all.filter((r) => r.frame.drill)];
  if (real.length && drills.length) {
    const { order, least } = headerOrder(real, raised);
    return { order: [...order, ...headerOrder(drills, raised).order], least };
  }
  const calls = all.filter((r) => r.frame.support);
  const alarms = all.filter((r) => !r.frame.support).sort((a, b) => raised(b) - raised(a));
  const first = [...calls.slice(0, 1), ...alarms.slice(0, 1)];
  return { order: [...first, ...calls.slice(1), ...alarms.slice(1).sort((a, b) => a.frame.grade - b.frame.grade)], least: first.length };
}
