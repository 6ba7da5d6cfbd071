import type { Action, DeliveryStatus, Shown } from '../../lib/api/api';
import { lastOf } from '../../lib/browser/last';
import type { County } from '../../lib/county/county.svelte';
import { releasedFor } from '../../lib/incident/participation';
import { dispatchRoles, has } from '../../lib/session/session.svelte';
import { responseWords } from '../../words/phrases';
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

/** Whether a person's telephone is ringing, or about to. */
const isBeingCalled = (p: DeliveryStatus): boolean => ['waiting', 'ringing'].includes(outcomeOf(p, 'call') ?? '');

/** Whether a person may not know that the alarm is over. Somebody who has declined need not. */
export const isUnconfirmed = (p: DeliveryStatus): boolean => reachOf(p) !== 'missed' && p.state !== 'released' && p.answer !== 'declined';

/** Counts those who have not answered: being called, silent, and not reached. */
export function silentCounts(people: DeliveryStatus[]): string[] {
  const kindOf = (p: DeliveryStatus): string => (isBeingCalled(p) ? 'calling' : reachOf(p) === 'missed' ? 'missed' : 'silent');
  return (['calling', 'silent', 'missed'] as const).flatMap((kind) => {
    const n = people.filter((p) => kindOf(p) === kind).length;
    return n ? [say(`desk.reach.${kind}`, { n })] : [];
  });
}

/** A station refuses a whole wave that names somebody who has left, or whom the category does not call. */
export function mayBeNamed(county: County, i: Shown, id: string): boolean {
  const [person, wakes] = [county.person(id), county.category(i.category)?.wakes];
  if (!person) return county.people.name(id, []) === undefined; // not loaded yet
  return !wakes || has(person, [...wakes, ...dispatchRoles]);
}

/** Those who were called and have not answered. A desk hears every alarm, and is not asked to come. */
export const silentOf = (county: County, i: Shown): DeliveryStatus[] =>
  (county.deliveryStatuses.get(i.id)?.people ?? []).filter((p) => isSilent(p) && !has(county.person(p.person), dispatchRoles));

/** Who was sent or called, has not answered, and can be called by name. */
export function toCallAgain(county: County, i: Shown): string[] {
  const sent = (i.assigned ?? []).filter((a) => !i.answers?.some((b) => b.person === a.person));
  return [...new Set([...sent, ...silentOf(county, i)].map((p) => p.person))].filter((id) => mayBeNamed(county, i, id));
}

/** A wave names at most so many people, as alerts.maxTo. */
export const mostNamed = 20;

/** The waves that call these people by name: their devices sound once more. */
export function callsByName({ waves }: Pick<Shown, 'waves'>, people: string[]): Extract<Action, { kind: 'wave' }>[] {
  const [ring, first] = [lastOf(waves)?.ring ?? 0, Math.max(0, ...waves.map((w) => w.number)) + 1];
  return Array.from({ length: Math.ceil(people.length / mostNamed) }, (_, k) => ({ kind: 'wave', ring, wave: first + k, to: people.slice(k * mostNamed, (k + 1) * mostNamed) }));
}

/** A release outranks the answer, and the answer outranks the delivery status. */
export function stateWords(p: DeliveryStatus, i?: Shown): string {
  return p.answer && p.state !== 'released' ? responseWords(p.answer, i && releasedFor(i, p.person), Boolean(i?.alarm.open)) : sayName('delivered', p.state);
}

/** The notifier and why the person was missed, unless the bell's steps say the same. */
export function besideWords({ carrier, reason, bell }: DeliveryStatus): string[] {
  const words: string[] = [];
  if (carrier && !ways.some((way) => way === carrier && bell?.[way])) words.push(sayName('notifier', carrier));
  if (reason && !ways.some((way) => bell?.[way] === reason)) words.push(sayName('missed', reason));
  return words;
}

/** What became of each way that was tried. None says "reached": only a page's receipt or an answer proves that. */
export function bellWords(p: DeliveryStatus, of: readonly Way[] = ways): string[] {
  return of.flatMap((way) => {
    const outcome = outcomeOf(p, way);
    return outcome ? [say('rung.step', { how: sayName('notifier', way), what: outcomeWords(way, outcome) })] : [];
  });
}

/** How a call that was made or queued can stand, those under way first. */
const callOutcomes = ['waiting', 'ringing', 'sent', 'key_pressed', 'heard_out', 'hung_up', 'no_answer', 'busy', 'wrong_number', 'carrier_failed', 'stopped', 'unknown'];

/** Whether a call to a person was made or queued. */
export const hasCall = (p: DeliveryStatus): boolean => callOutcomes.includes(outcomeOf(p, 'call') ?? '');

/** How many calls have each outcome. */
export function callCounts(people: DeliveryStatus[]): string[] {
  return callOutcomes.flatMap((outcome) => {
    const n = people.filter((p) => outcomeOf(p, 'call') === outcome).length;
    return n ? [say('rung.count', { what: outcomeWords('call', outcome), n })] : [];
  });
}

function outcomeOf({ bell, answer }: DeliveryStatus, way: Way): string | undefined {
  const outcome = bell?.[way];
  return answer && (outcome === 'waiting' || outcome === 'ringing') ? undefined : outcome; // the answer ends both
}

function outcomeWords(way: Way, outcome: string): string {
  return say([`rung.${way}.${outcome}`, `rung.${outcome}`, `missed.${outcome}`].find(isKey) ?? 'rung.unknown');
}
