import { realFirst } from '../../lib/incident/drills';

type Alarm = Parameters<typeof realFirst>[0];

/**
 * Whether the next alarm takes the screen from the one that is shown, if any. A real alarm always takes it from a drill,
 * and a drill never from a real one. Anything else waits until the kiosk is free.
 */
export function takesScreen(next: Alarm, shown: Alarm | undefined, free: boolean): boolean {
  const order = shown ? realFirst(next, shown) : 0;
  return order ? order < 0 : free;
}
