import type { Desk } from '../../lib/desk/desk.svelte';
import { isUnderWay } from '../../lib/incident/participation';
import { has, policeRoles } from '../../lib/session/session.svelte';
import { say } from '../../words/words.svelte';

/** A shorter interruption changes no words, in ms. */
const offlineAfter = 5_000;

export const isOffline = ({ feed }: Desk): boolean => feed.state !== 'idle' && feed.downSince > 0 && Date.now() - feed.downSince > offlineAfter;

/** Who sees this person's position now, by the station's rule (node/web/internal/disclose/sight.go). */
export function sharedWords(desk: Desk): string {
  const under = isUnderWay(desk.county.incidents.values(), desk.session.person?.id);
  if (!under && !desk.own.duty) return say('phone.shared.off');
  if (!under && !has(desk.session.person, policeRoles)) return say('phone.shared.idle');
  if (!desk.own.at) return say('phone.shared.unknown');
  if ([...desk.county.incidents.values()].some((i) => i.team?.leader && i.team.leader.person === desk.session.person?.id)) return say('phone.shared.leads');
  return say(under ? 'phone.shared.under' : 'phone.shared.duty');
}
