import type { WarningView } from '../../../lib/api/api';
import { minuteWords } from '../../../words/warning';
import { say } from '../../../words/words.svelte';

/** How many villages of this desk's area have not answered, or lack the words. */
export const notGreen = ({ tally }: WarningView): number => (tally ? tally.villages - tally.answered + (tally.lacks_words ?? 0) : 0);

export function tallyWords(w: WarningView, between = ' · '): string {
  const lacking = w.tally?.lacks_words ?? 0;
  const n = notGreen(w) - lacking;
  const parts = [n && say(w.state === 'open' ? 'roll.unanswered' : 'roll.unanswered.over', { n }), lacking && say('roll.lacking', { n: lacking })];
  return parts.filter(Boolean).join(between) || (w.tally?.villages ? say('roll.all_answered', { n: w.tally.villages }) : overWords(w));
}

/** What waits for the desk beside the villages' answers. */
export const waitingWords = ({ state, need_help, unread }: WarningView): string[] => [
  ...(need_help && state === 'open' ? [say('roll.need_help', { n: need_help })] : []),
  ...(unread ? [say('roll.replies.unread', { n: unread })] : []),
];

/** When a warning was ended or has expired; empty while it is open. */
export const overWords = (w: WarningView): string =>
  w.state === 'open' ? '' : say(`roll.state.${w.state}`, { time: minuteWords(w.state === 'ended' ? w.changed_at : w.terms.until * 1000) });
