import type { Action, Conversation, Shown } from '../api/api';
import type { Item } from '../outbox/item';
import { device, readJSON, writeJSON } from '../browser/storage';
import { onDay, plusDays } from '../time/times';

// What the reporter of a small matter and whoever has it in hand write to each other.

/** The format from which every station reads messages and the village's other work. */
export const formatAffairs = 14;

export type Messaged = Extract<Action, { kind: 'messaged' }>;
export type Outgoing = Item & { body: Messaged };

/** The reporter's own conversation. */
export const ownConversation = (i: Shown | undefined): Conversation | undefined => i?.conversations?.find((c) => c.report === i.id);

export const mayMessage = (i: Shown | undefined): boolean => i?.may?.includes('messaged') ?? false;

/** A message to or from the reporter of c, which is sent to incident i. */
export const messageIn = (i: Shown, c: Conversation, body: Omit<Messaged, 'kind'>): Messaged => ({ kind: 'messaged', ...body, ...(c.report === i.id ? {} : { to: c.report }) });

/** What this page has written in a conversation that the station does not show yet, or has refused. */
export function outgoing(items: Item[], c: Conversation): Outgoing[] {
  const isMessage = (x: Item): x is Outgoing => 'kind' in x.body && x.body.kind === 'messaged';
  return items.filter(isMessage).filter((x) => (x.body.to ? x.body.to === c.report : x.path.includes(`/${c.report}/`)) && !c.messages?.some((m) => m.event === x.event));
}

/** The conversation as it will be once the outgoing messages have arrived. */
export function withOutgoing(c: Conversation, waiting: Outgoing[]): Conversation {
  const next = { ...c };
  for (const { body } of waiting.filter((x) => x.state !== 'refused')) {
    if (body.address) next.asks_address = false;
    if (body.may_ring !== undefined) next.may_ring = body.may_ring;
  }
  return next;
}

/** The time that was agreed with the reporter. An older station names a worker's only in the conversation. */
export function agreedTime(i: Shown | undefined): Shown['appointment'] {
  const at = ownConversation(i)?.visit;
  return i?.goes_on ? i.goes_on.appointment : (i?.appointment ?? i?.mine?.appointment ?? (at ? { at } : undefined));
}

/** The hours at which people are usually visited, how many such times are offered, and how far ahead the first is at least, in ms. */
const [visitHours, offeredTimes, leastNotice] = [[9, 15, 19], 4, 15 * 60_000];

/** The next usual times for a visit. */
export function visitTimes(now: number): Date[] {
  const all = [0, 1, 2].flatMap((days) => visitHours.map((hour) => onDay(plusDays(now, days), hour)));
  return all.filter((at) => at.getTime() >= now + leastNotice).slice(0, offeredTimes);
}

/** Who reads: a worker's id, or undefined for the reporter. */
type Reader = string | undefined;

const readKey = 'hive.conversations';
/** How many conversations are remembered; the newest win. */
const maxRead = 300;

/** How many messages of the other side each reader has seen. It stays on this device: nobody learns who read what. */
let read = $state.raw<Record<string, number>>(readJSON(device, readKey, {}));

const keyOf = (report: string, reader: Reader): string => `${reader ?? ''}/${report}`;
const received = (c: Conversation, reader: Reader): number => c.messages?.filter((m) => Boolean(m.from) === (reader === undefined)).length ?? 0;

function store(key: string, n: number): void {
  if ((read[key] ?? 0) === n) return;
  const others = Object.entries(read).filter(([k]) => k !== key);
  read = Object.fromEntries((n ? [...others, [key, n] as const] : others).slice(-maxRead));
  writeJSON(device, readKey, read);
}

/** The reader has the conversation on the screen. */
export const markRead = (c: Conversation, reader: Reader): void => store(keyOf(c.report, reader), received(c, reader));

/** Leaves no trace of a report on its reporter's phone. */
export const forgetRead = (report: string): void => store(keyOf(report, undefined), 0);

/** How many messages of the other side the reader has not had on the screen. */
export const unread = (i: Shown | undefined, reader: Reader): number =>
  (i?.conversations ?? []).reduce((sum, c) => sum + Math.max(0, received(c, reader) - (read[keyOf(c.report, reader)] ?? 0)), 0);

/** The same for somebody who oversees the work: only while nobody has the incident in hand, and nobody has answered. */
export function unattended(i: Shown, reader: string): number {
  if (i.coming || i.departments?.some((d) => !d.past && d.step !== 'returned')) return 0;
  return unread({ ...i, conversations: (i.conversations ?? []).filter((c) => !c.messages?.[c.messages.length - 1]?.from) }, reader);
}
