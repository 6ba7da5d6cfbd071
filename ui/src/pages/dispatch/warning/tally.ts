import type { WarningView } from '../../../lib/api/api';
import { minuteWords } from '../../../words/warning';
import { say } from '../../../words/words.svelte';

/** How many villages of this desk's area have not answered. */
export const unanswered = ({ tally }: WarningView): number => (tally ? tally.villages - tally.answered : 0);

export function tallyWords(w: WarningView): string {
  const n = unanswered(w);
  if (n === 0) return say('roll.all_answered', { n: w.tally?.villages ?? 0 });
  return say(w.state === 'open' ? 'roll.unanswered' : 'roll.unanswered.over', { n });
}

/** When a warning was ended or has expired; empty while it is open. */
export const overWords = (w: WarningView): string =>
  w.state === 'open' ? '' : say(`roll.state.${w.state}`, { time: minuteWords(w.state === 'ended' ? w.changed_at : w.terms.until * 1000) });
