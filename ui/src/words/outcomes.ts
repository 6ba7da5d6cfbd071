import type { Category, Referral } from '../lib/api/api';
import type { Way } from '../lib/incident/outcomes';
import { codedWords, missingWords, spanWords } from './phrases';
import { chosen, say, sayName } from './words.svelte';

/** What a touch on an outcome does besides reporting it; empty: nothing. */
export function alongWords({ along, first }: Way, c: Category | undefined): string {
  if (first) return say('work.first', { step: first.name[chosen.language] });
  return along.length ? say('work.along', { steps: along.map((s) => codedWords(c?.steps, s.step)).join(say('village.and')) }) : '';
}

/** What a worker must still do before an incident can be resolved, as a sentence. */
export function lacksWords(lacks: string[], c: Category | undefined): string {
  const tasks = lacks.map((m) => {
    const step = c?.steps?.find((s) => m === `step: ${s.id}`);
    if (step) return say('work.lacks.step', { what: step.name[chosen.language] });
    return say('work.lacks.other', { what: m.startsWith('evidence: ') ? sayName('evidence', m.slice('evidence: '.length)) : missingWords(m, c) });
  });
  return say('work.lacks', { what: tasks.join(say('list.comma')) });
}

/** By when a department is to answer; empty once it has. */
export const dueWords = ({ due }: Referral, now: number): string => (due ? say(Date.parse(due) < now ? 'refer.overdue' : 'refer.due', { time: spanWords(due, undefined, now) }) : '');
