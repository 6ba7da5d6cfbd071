import type { Desk } from '../desk/desk.svelte';
import type { Tone } from '../sound/sound.svelte';
import { attentionOf } from './channel.svelte';
import { ringingFinds } from './endrequests';

/** The tones of the finds that nobody at a desk has looked at. */
export function findTones(desk: Desk): [string, Tone][] {
  const finds = desk.page === 'dispatch' ? [...desk.county.incidents.values()].flatMap(ringingFinds) : [];
  return finds.length ? attentionOf(desk).unread(finds).map((q) => [`found/${q.event}`, 'assigned']) : [];
}
