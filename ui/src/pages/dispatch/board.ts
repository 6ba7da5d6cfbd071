import type { Unit } from '../../lib/api/api';

/** Groups people by post, in the station's order. */
export function byPost(units: Unit[]): [string, Unit[]][] {
  const posts = new Map<string, Unit[]>();
  for (const u of units) posts.set(u.post, [...(posts.get(u.post) ?? []), u]);
  return [...posts];
}

export const countUnits = (units: Unit[], ...states: Unit['state'][]): number => units.filter((u) => states.includes(u.state)).length;

/** The dialogs that are not about one incident. */
export type DutyDialog = 'handover' | 'roster' | 'silence' | 'held' | 'bulletin' | 'units' | 'stations' | 'keys' | 'warn' | 'warnings';
