import type { DeliveryStatus } from '../../lib/api/api';
import { isKey, say, sayName } from '../../words/words.svelte';

/** The ways to ring a telephone, in the order in which they are tried. */
const ways = ['push', 'sms', 'call', 'webhook'] as const;
type Way = (typeof ways)[number];

/** Sending proves nothing: only an answer or a page's receipt says that somebody was reached. */
export function reachOf(p: DeliveryStatus): 'reached' | 'sent' | 'missed' {
  if (p.answer) return 'reached';
  return p.state === 'unreachable' ? 'missed' : p.state === 'sent' ? 'sent' : 'reached';
}

/** How many of those reached are kiosks, not people. */
export const kiosksReached = (all: readonly DeliveryStatus[]): number => all.filter((p) => p.person.startsWith('kiosk:') && reachOf(p) === 'reached').length;

/** A release outranks the answer, and the answer outranks the delivery status. */
export function stateWords(p: DeliveryStatus): string {
  return p.answer && p.state !== 'released' ? sayName('stepped', p.answer) : sayName('delivered', p.state);
}

/** The notifier and why the person was missed, unless the bell's steps say the same. */
export function besideWords({ carrier, reason, bell }: DeliveryStatus): string[] {
  const words: string[] = [];
  if (carrier && !ways.some((way) => way === carrier && bell?.[way])) words.push(sayName('notifier', carrier));
  if (reason && !ways.some((way) => bell?.[way] === reason)) words.push(sayName('missed', reason));
  return words;
}

/** What became of each way that was tried. None says "reached": only a page's receipt or an answer proves that. */
export function bellWords({ bell, answer }: DeliveryStatus): string[] {
  return ways.flatMap((way) => {
    const outcome = bell?.[way];
    if (answer && outcome === 'waiting') return []; // the answer has taken it from the queue
    return outcome ? [say('rung.step', { how: sayName('notifier', way), what: outcomeWords(way, outcome) })] : [];
  });
}

function outcomeWords(way: Way, outcome: string): string {
  if (outcome === 'sent') return say(way === 'call' ? 'rung.picked_up' : 'rung.sent');
  if (outcome === 'waiting') return say('rung.waiting');
  // Far fewer people are called than texted.
  if (outcome === 'not_nearest' && way === 'call') return say('rung.not_first');
  const key = `missed.${outcome}`;
  return say(isKey(key) ? key : 'rung.unknown');
}
