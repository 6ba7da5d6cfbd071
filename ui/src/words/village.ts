import { askedSoFar, type Asked } from '../lib/incident/village';
import type { Shown, Turn } from '../lib/api/api';
import { roleName } from './roles.svelte';
import { say } from './words.svelte';

/** Names people where the screen may know them. */
type NameOf = (person: string) => string;

/** Of the informants a turn may ask only those of one street. */
function roleWords(t: Turn, role: string, nameOf?: NameOf): string {
  if (role !== 'informant' || !t.street) return roleName(role);
  const names = nameOf && t.informants?.map((id) => nameOf(id)).join(say('village.and'));
  return say(names ? 'streets.informant.named' : 'streets.informant', { street: t.street, role: roleName(role), names: names ?? '' });
}

const listed = (t: Turn, nameOf?: NameOf): string => (t.person ? [nameOf?.(t.person), say('village.trusted')].filter(Boolean).join(' · ') : t.roles.map((r) => roleWords(t, r, nameOf)).join(say('village.and')));

/** Whom a turn asks, and who did not take the matter before. */
export function turnWords({ now, before }: Asked, nameOf?: NameOf): string {
  const who = listed(now, nameOf);
  return before ? say('village.passed', { before: listed(before, nameOf), who }) : say('village.asked', { who });
}

/** Who in the village is asked now; empty: nobody. */
export function askedWords(i: Shown, now: number, nameOf?: NameOf): string {
  const last = askedSoFar(i, now).pop();
  if (last?.now.roles.some((r) => i.mine?.passed_over?.includes(r))) return say('village.others');
  return last ? turnWords(last, nameOf) : '';
}

/** Why a matter is not for the village: one touch each. They are sent as codes, so that each screen can translate them. */
export const upReasons = ['beyond', 'department', 'parties'] as const;

/** Why a desk sends a matter back to the village. */
export const downReasons = ['again', 'prepared'] as const;

/** A reason for a change of level: stations and buttons send codes, people write theirs. */
export function levelReason(reason: string): string {
  const known = (['untaken', 'returned', 'left', 'no_mediator', 'unfixed', ...upReasons, ...downReasons] as const).find((r) => r === reason);
  return known ? say(`village.reason.${known}`) : reason;
}
