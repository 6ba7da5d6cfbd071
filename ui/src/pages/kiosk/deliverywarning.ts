import type { Shown } from '../../lib/api/api';
import type { Item } from '../../lib/outbox/item';
import { isKept, lateAfter } from '../../lib/outbox/outbox.svelte';
import { whyWords } from '../../words/phrases';
import { say } from '../../words/words.svelte';
import { isSettled } from './press';

/** Whether no station has accepted the item within the usual time. */
export const isLate = (item: Item, now: number): boolean => (item.state === 'writing' || item.state === 'saved') && now - item.made > lateAfter;

/**
 * Warns if a report or action is not stored safely yet; empty once it is, during the first seconds, and when the matter is over.
 * Words that a post or centre has taken have arrived: it may be the only one, and then no other station ever has them.
 */
export function deliveryWarning(item: Item | undefined, now: number, { atPost = false, over = false } = {}): string {
  if (!item || (over && item.state === 'taken')) return '';
  const { kept, problem } = item;
  if (item.state === 'refused') return say('kept.refused', { why: whyWords(problem) });
  if (!item.durable && item.state !== 'taken') return say('kept.memory');
  if (now - item.made <= lateAfter) return '';
  if (isKept(kept) && (kept?.recorded || kept?.near)) return kept.texts_here_only && !atPost ? say('kept.texts') : '';
  if (item.state !== 'taken') return say('kept.late');
  return kept?.here ? say('kept.only') : say('kept.nothere', { n: item.sent ?? 0 });
}

/** Says why the village is not being called although the red button's question was answered; empty if it is, or soon will be. */
export function secondWarning(item: Item | undefined, second: Shown | undefined, first: Shown | undefined, now: number): string {
  if (item?.state === 'refused') return say('press.refused');
  if (item && isLate(item, now)) return say('press.unsent');
  return isSettled(second) && !isSettled(first) ? say('press.stands') : '';
}
