import type { Responder } from '../../lib/api/api';
import { byArrival, minutesLeft } from '../../lib/geo/eta';
import { policeRoles } from '../../lib/session/session.svelte';
import { roleName } from '../../words/roles.svelte';
import { say } from '../../words/words.svelte';

// Who is coming, in the reporter's words. Whoever has only agreed to go is not on the way.

/** The furthest step first. */
const states = ['searches', 'there', 'coming', 'leads', 'agreed'] as const;

function stateOf(p: Responder): (typeof states)[number] {
  if (p.searches) return 'searches';
  if (p.step === 'on_scene') return 'there';
  if (p.step === 'en_route') return 'coming';
  return p.leads ? 'leads' : 'agreed';
}

export const isPolice = (p: Responder): boolean => policeRoles.includes(p.role ?? '');

/** The station names only those in office. Police are called by their office as well. */
export const nameOf = (p: Responder): string => [isPolice(p) || !p.name ? roleName(p.role ?? 'volunteer') : '', p.name].filter(Boolean).join(' ');

/** "，约 4 分钟到" for the first of these people to arrive; empty if that is not known, or somebody is there already. */
export function nearestWords(people: Responder[], now: number): string {
  const [first] = byArrival(people, now);
  const n = first && !people.some((p) => p.searches) && minutesLeft(first, now);
  return n ? say('receipt.comma') + say('receipt.minutes', { n }) : '';
}

/** What an officer is doing, to follow his name. */
export function officerWords(p: Responder, now: number): string {
  const state = stateOf(p);
  return say(`receipt.state.${state}`, { who: '' }).trim() + (state === 'agreed' ? say('receipt.comma') + say('receipt.not_left') : nearestWords([p], now));
}

/** "1 位村民在路上，2 位答应去". */
export function villagerWords(people: Responder[]): string {
  const counts = states.map((state) => ({ state, n: people.filter((p) => stateOf(p) === state).length })).filter(({ n }) => n > 0);
  const who = (n: number, first: boolean): string => say(!first ? 'receipt.others' : n === 1 ? 'receipt.one' : 'receipt.villagers', { n });
  const parts = counts.map(({ state, n }, k) => say(`receipt.state.${state}`, { who: who(n, k === 0) }));
  return [...parts, ...(counts[0]?.state === 'agreed' ? [say('receipt.not_left')] : [])].join(say('receipt.comma'));
}
