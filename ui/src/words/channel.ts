import type { Message } from '../lib/api/api';
import { roleName } from './roles.svelte';
import { say } from './words.svelte';

/** Who said a message: "民警 王强". */
export function speakerWords(m: Message, me: string | undefined): string {
  if (!m.by) return say('channel.somebody');
  if (m.by === me) return say('channel.you');
  return [m.role && roleName(m.role), m.name].filter(Boolean).join(' ') || say('name.person');
}
