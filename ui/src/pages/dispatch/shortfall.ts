import type { Candidates, Coded, Shown } from '../../lib/api/api';
import { say } from '../../words/words.svelte';
import { isPolice, needWords, pressing, type Need } from './runcard';
import { whyCameUp } from './settling';

// What an open incident lacks.

export interface Shortfall {
  /** The rows of the run card that the desk can still fill. */
  needs: Need[];
  /** The rows that nobody in reach can fill. */
  outOfReach: Need[];
  /** How many more people are wanted, whoever they are. */
  heads: number;
  /** The worker who asked for a mediator still has the matter, so nobody is missing by the numbers. */
  mediator: boolean;
}

/** A department that works on an incident needs nobody beside it. */
export const isWithDepartment = (i: Shown): boolean => (i.departments ?? []).some((d) => !d.past && d.step !== 'returned');

/** aside: it is not the desk's to find people. */
export function shortfallOf(i: Shown, candidates: Candidates | undefined, aside: boolean): Shortfall {
  const done = Boolean(i.claimed) && !closingLacks(i).length;
  const stoodDown = i.alarm.ended_by_kind === 'stood_down' && !i.round;
  const needsNobody = !i.alarm.open && (isWithDepartment(i) || done || stoodDown);
  if (aside || needsNobody) return { needs: [], outOfReach: [], heads: 0, mediator: false };
  const outOfReach = i.alarm.open ? (candidates?.out_of_reach ?? []) : [];
  const heads = Math.max(0, i.wanted - i.coming);
  const needs = pressing(i.uptake ? (i.unfilled ?? []) : (candidates?.lacks ?? []), outOfReach);
  return { needs, outOfReach, heads, mediator: !heads && whyCameUp(i) === 'no_mediator' };
}

function rowWords(need: Need, skills: readonly Coded[]): string {
  const who = needWords([{ ...need, n: 1 }], skills);
  if (!need.roles?.length) return say('desk.lacks.skill', { n: need.n, who });
  return need.roles.every(isPolice) && !need.skills?.length ? say('desk.lacks.police', { n: need.n }) : say('desk.lacks.role', { n: need.n, who });
}

/** "1 名民警，2 片没人找"; empty: nothing lacks. Those whom the run card names are among the heads. */
export function shortfallWords({ needs, heads, mediator }: Shortfall, freeSectors: number, skills: readonly Coded[]): string {
  const anybody = heads - needs.reduce((sum, need) => sum + need.n, 0);
  return [
    ...needs.map((need) => rowWords(need, skills)),
    anybody > 0 && say(needs.length ? 'desk.lacks.more' : 'desk.lacks.heads', { n: anybody }),
    mediator && say('desk.lacks.mediator'),
    freeSectors && say('desk.lacks.sectors', { n: freeSectors }),
  ].filter(Boolean).join(say('desk.comma'));
}

/** What the category requires before closing. The closing form itself asks for words. */
export const closingLacks = (i: Shown): string[] => (i.lacks ?? []).filter((m) => m !== 'evidence: words');
