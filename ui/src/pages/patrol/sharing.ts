import type { Desk } from '../../lib/desk.svelte';
import { isUnderWay } from '../../lib/participation';
import { has, policeRoles } from '../../lib/session.svelte';
import { say } from '../../words/words.svelte';

/** Who sees this person's position now, by the station's rule (node/web/presence.go). */
export function sharedWords(desk: Desk): string {
  if (isUnderWay(desk.county.incidents.values(), desk.session.person?.id)) return say('phone.shared.under');
  if (!desk.own.duty) return say('phone.shared.off');
  return say(has(desk.session.person, policeRoles) ? 'phone.shared.duty' : 'phone.shared.idle');
}
