import { isOfDepartment } from '../../lib/county/delivery';
import { hearsNoAlarm } from '../../lib/county/groups';
import type { Desk } from '../../lib/desk/desk.svelte';
import { has } from '../../lib/session/session.svelte';

/** What can be open above the first page. */
export type Opened = 'device' | 'bulletin' | 'deliver' | 'urgent' | 'village';

/** Whether no alarm is meant for the person, whose phone then has no duty, no sound test and no position. */
export function isNeverRung({ session: { person, reportsOnly }, county: { categories } }: Desk): boolean {
  return reportsOnly || hearsNoAlarm(person, categories) || (isOfDepartment(person) && !categories.some((c) => has(person, c.wakes)));
}

/** A station that is behind may refuse somebody whom the next one lets in. */
export const isShutOut = (desk: Desk): boolean => desk.session.refused === 'access_ended' && desk.feed.state !== 'up';
