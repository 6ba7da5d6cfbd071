import type { Action, Shown, Step } from '../api/api';
import type { Feed } from '../api/feed.svelte';
import type { Item } from '../outbox/item';
import type { Outbox } from '../outbox/outbox.svelte';
import type { Session } from '../session/session.svelte';
import { participationOf } from '../incident/participation';
import { clock } from '../time/clock.svelte';

// What this page has sent to an incident. A screen shows it before a station does, and while no station is reachable.

export interface Sender {
  feed: Feed;
  outbox: Outbox;
  session: Session;
}

/** An item of the outbox with an action of certain kinds. */
export type Sent<K extends Action['kind']> = Item & { body: Extract<Action, { kind: K }> };

/** The actions of some kinds that were sent to an incident, oldest first, also refused ones. */
export function sentTo<K extends Action['kind']>(desk: Pick<Sender, 'outbox'>, incident: string, kinds: readonly K[]): Sent<K>[] {
  const path = `/v1/incidents/${incident}/events`;
  return desk.outbox.items.filter((item): item is Sent<K> => item.path === path && 'kind' in item.body && kinds.includes(item.body.kind as K));
}

/** Whether no station has answered yet. */
export const isUnsent = (item: Item): boolean => item.state === 'writing' || item.state === 'saved';

/** So many ms after a station was sent an action, its frames show it. */
const shownWithin = 2_000;

/** Whether the frames may not show an action yet: they can come later than the station's answer. */
export const isAhead = (desk: Sender, item: Item): boolean => isUnsent(item) || desk.feed.lastMessageAt < (item.sentAt ?? 0) + shownWithin;

type Content = Partial<Record<'words' | 'photo' | 'voice', string | undefined>>;

/**
 * Whether the writer's own messages include an unsent one. A station's frame can come before its answer, which names the event,
 * and the answer can be lost. Until it comes, the message is known by its content and its time.
 */
export function isListed(item: Item & { body: Content }, own: (Content & { at: string })[]): boolean {
  const same = (m: Content): boolean => (['words', 'photo', 'voice'] as const).every((key) => (m[key] ?? '') === (item.body[key] ?? ''));
  return isUnsent(item) && own.some((m) => same(m) && Date.parse(m.at) >= clock.of(item.made));
}

const steps = ['accepted', 'declined', 'en_route', 'on_scene', 'released'] as const;

/** The person's steps that were sent from this page and not refused, oldest first. */
export const sentSteps = (desk: Sender, i: Shown): Sent<Step>[] => sentTo(desk, i.id, steps).filter((item) => item.state !== 'refused');

/** Steps that a frame has shown. What later frames say counts at once, such as a release by the desk. */
const shownSteps = new WeakSet<Item>();

/** The person's last step: the one that this page sent until a frame shows it, and then the station's. */
export function ownStep(desk: Sender, i: Shown): Step | undefined {
  const { step } = participationOf(i, desk.session.person?.id);
  const ahead = sentSteps(desk, i).filter((item) => !shownSteps.has(item) && isAhead(desk, item));
  // Frames show them in order. An undo has the kind of an earlier step, which the station may still show.
  const [first] = ahead;
  if (first?.state === 'taken' && first.body.kind === step) shownSteps.add(first);
  return ahead.filter((item) => !shownSteps.has(item)).pop()?.body.kind ?? step;
}

export const isComing = (step: Step | undefined): boolean => step === 'accepted' || step === 'en_route' || step === 'on_scene';
