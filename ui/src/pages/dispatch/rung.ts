import type { Action, DeliveryStatus, Shown } from '../../lib/api/api';
import { lastOf } from '../../lib/browser/last';
import { isKey, say, sayName } from '../../words/words.svelte';

/** The ways to ring a telephone, in the order in which they are tried. */
const ways = ['push', 'sms', 'call', 'webhook'] as const;
type Way = (typeof ways)[number];

/** Sending proves nothing: only an answer or a page's receipt says that somebody was reached. */
export function reachOf(p: DeliveryStatus): 'reached' | 'sent' | 'missed' {
  if (p.answer) return 'reached';
  return p.state === 'unreachable' ? 'missed' : p.state === 'sent' ? 'sent' : 'reached';
}

/** Whether a person was called and has not answered. A kiosk never does. */
export const isSilent = (p: DeliveryStatus): boolean => !p.answer && !p.person.startsWith('kiosk:');

/** A wave names at most so many people, as alerts.maxTo. */
const mostNamed = 20;

/** The waves that call these people by name: their devices sound once more. */
export function callsByName({ waves }: Pick<Shown, 'waves'>, people: string[]): Action[] {
  const [ring, first] = [lastOf(waves)?.ring ?? 0, Math.max(0, ...waves.map((w) => w.number)) + 1];
  return Array.from({ length: Math.ceil(people.length / mostNamed) }, (_, k) => ({ kind: 'wave', ring, wave: first + k, to: people.slice(k * mostNamed, (k + 1) * mostNamed) }));
}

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
