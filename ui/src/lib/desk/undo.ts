import type { Action, Shown } from '../api/api';
import { newID } from '../browser/ids';
import type { Desk } from './desk.svelte';
import { isUnsent, sentTo, type Sent } from '../duty/ownactions';
import { slipsOf } from '../incident/undo';
import { eventOf, incidentOf, type Item } from '../outbox/item';

// Everyday steps are sent at once, and can be taken back. The station offers that for what it has;
// this file is about what is still in the outbox.

/** The data format from which on stations take these back. */
const formatTakenBack = 16;
/** What no station can take back stays on the phone for so many ms. */
const heldFor = 5_000;

/** An action and the steps that were sent with it. Their ids say so, also to a station that takes it back. */
const together = (desk: Desk, id: string): Item[] => desk.outbox.items.filter((item) => item.id.startsWith(id));

const namesPhoto = (a: Action): boolean => (a.kind === 'stepped' || a.kind === 'feedback') && Boolean(a.evidence?.some((e) => e.kind === 'photo'));

const stationTakesBack = (desk: Desk, body: Item['body']): boolean => desk.county.knows(formatTakenBack) && !('kind' in body && body.kind === 'returned');

/** Sends actions in their order, as one thing to take back. Resolves to the item of the last. */
export async function sendTogether(desk: Desk, incident: string, actions: Action[], photo?: Blob): Promise<Item> {
  const id = newID();
  const written = actions.map((a, k) => desk.do(incident, a, namesPhoto(a) ? photo : undefined, undefined, k < actions.length - 1 ? `${id}.${k}` : id));
  const items = together(desk, id);
  const last = items[items.length - 1] as Item;
  if (!stationTakesBack(desk, last.body)) desk.outbox.hold(items, heldFor);
  await Promise.all(written);
  return last;
}

const slipKinds = ['feedback', 'replied', 'referred', 'returned', 'assigned', 'resolved', 'cancelled', 'stood_down'] as const;

export function isSlip({ body }: Sent<(typeof slipKinds)[number]>): boolean {
  if (body.kind === 'feedback') return Boolean(body.done);
  if (body.kind === 'replied') return body.step === 'answered';
  return body.kind !== 'returned' || body.reason === 'unfixed';
}

/** The latest of these that no station has answered. incident is an id, or incidentOf an alert. */
export function unsentSlip(desk: Desk, incident: string): Item | undefined {
  const actions = sentTo(desk, incident, slipKinds).filter(isSlip);
  return [...desk.outbox.items.filter((item) => incidentOf(item.id) === incident), ...actions].filter(isUnsent).pop();
}

export const mayTakeBack = (desk: Desk, item: Item): boolean => !item.left || stationTakesBack(desk, item.body);

/** Drops an unsent item. If a station may have it after all, it is sent and then taken back. */
export function takeBack(desk: Desk, incident: string, item: Item): void {
  if (item.left) void desk.do(incident, { kind: 'taken_back', event: eventOf(item.id) });
  else for (const one of together(desk, item.id).filter((x) => !x.left)) desk.outbox.drop(one.id);
}

/** Whether the person has pressed 按错了, and no station has answered yet. */
export const isTakingBack = (desk: Desk, incident: string): boolean => sentTo(desk, incident, ['taken_back']).some(isUnsent);

/** Whether an item was neither dropped, refused nor taken back. */
export function stands(desk: Desk, item: Item): boolean {
  const undoes = ({ body, state }: Item): boolean => state === 'taken' && 'kind' in body && body.kind === 'taken_back' && body.event === item.event;
  return item.state !== 'refused' && desk.outbox.items.includes(item) && !desk.outbox.items.some(undoes);
}

/** Whether the station still offers to take something back, or is about to open the incident again. */
export const isUndoable = (i: Shown, now: number): boolean => Boolean(i.undoing) || slipsOf(i, now).length > 0;
