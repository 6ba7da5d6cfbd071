import type { WarningConflict, WarningView } from '../../../lib/api/api';
import { adviceWords, minuteWords, warningTitle } from '../../../words/warning';
import { say } from '../../../words/words.svelte';

/** A change that has lost across a cut, in three lines: whose it was, what it said, and what this desk can do. */
export function conflictWords(w: WarningView, { by, terms, ended, won_by, won_at, added, heard }: WarningConflict): string[] {
  const named = (key: `roll.conflict.${'heard' | 'added' | 'never'}`, names: string[] = []): string => (names.length ? say(key, { names: names.join(say('roll.and')) }) : '');
  const mend = w.may_change ? (ended ? 'ask_again' : 'update') : 'tell';
  const steps = w.state === 'open'
    ? [named('roll.conflict.heard', heard), named('roll.conflict.added', added), say(`roll.conflict.${mend}`)]
    : [say('roll.conflict.over'), w.state === 'ended' ? named('roll.conflict.never', added) : ''];
  return [
    say('roll.conflict.lost', { by, winner: won_by, time: minuteWords(won_at) }),
    ended ? say('roll.conflict.end') : say('roll.conflict.change', { title: warningTitle(terms), time: minuteWords(terms.until * 1000), advice: adviceWords(terms) }),
    steps.join(' ').trim(),
  ];
}
