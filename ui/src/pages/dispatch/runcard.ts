import type { Category, Coded, Shown } from '../../lib/api/api';
import { servicesFor, type Service } from '../../lib/county/services';
import { policeRoles } from '../../lib/session/session.svelte';
import { codedWords } from '../../words/phrases';
import { roleName } from '../../words/roles.svelte';
import { say } from '../../words/words.svelte';

// What an alarm's run card lacks, in the desk's words.

export type Need = NonNullable<Shown['unfilled']>[number];

export const isPolice = (role: string | undefined): boolean => policeRoles.includes(role ?? '');

const ofPolice = (n: Need): boolean => !n.skills?.length && (n.roles ?? []).every(isPolice);

export const lacksPolice = (i: Shown): boolean => Boolean(i.unfilled?.some(ofPolice));

const whoWords = (n: Need, skills: readonly Coded[]): string =>
  [...(n.roles ?? []).map((r) => roleName(r)), ...(n.skills ?? []).map((s) => codedWords(skills, s))].join(' / ');

/** The roles and skills of these rows, with their numbers. */
export const needWords = (needs: Need[], skills: readonly Coded[]): string =>
  needs.map((n) => (n.n > 1 ? `${whoWords(n, skills)} ${n.n}` : whoWords(n, skills))).join(' · ');

/** What lacks, for a row or a heading; empty: nothing. */
export function lackWords(i: Shown, needs: Need[], skills: readonly Coded[]): string {
  const noPolice = needs.some(ofPolice) && !i.responders?.some((p) => isPolice(p.role));
  const rest = needs.filter((n) => !(noPolice && ofPolice(n)));
  return [noPolice && say('runcard.no_police'), rest.length && say('runcard.lacks', { who: needWords(rest, skills) })].filter(Boolean).join(' · ');
}

const bySkill: Record<string, Service> = { firefighting: '119', first_aid: '120' };

/** One line for the rows that nobody in reach can fill, each with the number to ring. */
export function outOfReachWords(needs: Need[], skills: readonly Coded[], category: Category | undefined): string {
  const numberFor = (n: Need): string => n.skills?.map((s) => bySkill[s]).find(Boolean) ?? servicesFor(ofPolice(n) ? [] : [category])[0] ?? '';
  return say('runcard.nobody', { rows: needs.map((n) => say('runcard.ring', { who: whoWords(n, skills), number: numberFor(n) })).join(' · ') });
}

/** The rows that the desk can still do something about. Lacking police always count. */
export const pressing = (needs: Need[], outOfReach: Need[]): Need[] =>
  needs.filter((n) => ofPolice(n) || !outOfReach.some((o) => JSON.stringify(o) === JSON.stringify(n)));
