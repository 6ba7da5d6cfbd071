import type { Category, Referral } from '../lib/api';
import type { Way } from '../lib/outcomes';
import { codedWords, spanWords } from './phrases';
import { chosen, say } from './words.svelte';

/** What a touch on an outcome does besides reporting it; empty: nothing. */
export function alongWords({ along, first }: Way, c: Category | undefined): string {
  if (first) return say('work.first', { step: first.name[chosen.language] });
  return along.length ? say('work.along', { steps: along.map((s) => codedWords(c?.steps, s.step)).join(say('village.and')) }) : '';
}

/** By when a department is to answer; empty once it has. */
export const dueWords = ({ due }: Referral, now: number): string => (due ? say(Date.parse(due) < now ? 'refer.overdue' : 'refer.due', { time: spanWords(due, undefined, now) }) : '');
