import { SvelteMap } from 'svelte/reactivity';
import type { Action, Category, Shown } from '../../lib/api/api';
import { formatAffairs } from '../../lib/talk/conversation.svelte';
import { isComplete } from '../../lib/incident/outcomes';
import { participationOf, redoOf } from '../../lib/incident/participation';
import type { Desk } from '../../lib/desk/desk.svelte';
import { sendTogether, stands } from '../../lib/desk/undo';
import type { Item } from '../../lib/outbox/item';
import { isAhead, isUnsent, sentTo } from '../../lib/duty/ownactions';

// How a worker reports an outcome, and what her phone shows until a station has closed the matter upon it.

/** What was sent to close a matter upon a department's answer. The incident does not say whose word its outcome is. */
const confirmed = new SvelteMap<string, Item>();
const keyOf = (desk: Desk, incident: string): string => `${desk.session.person?.id ?? ''}/${incident}`;

/** Sends an outcome after the steps that it implies. The photo goes with the action that names it. */
export function sendOutcome(desk: Desk, incident: string, actions: Action[], photo?: Blob): Promise<Item> {
  const now = desk.county.incidents.get(incident);
  if (now && !now.alarm.open) desk.alarms.answered(incident); // reporting the work answers the order to do it
  const sent = sendTogether(desk, incident, actions, photo);
  if (now?.mine?.closes) void sent.then((item) => confirmed.set(keyOf(desk, incident), item));
  return sent;
}

/** The incident with the steps, the outcome and its evidence that this phone has sent and the frames may not show yet. */
export function withUnsent(desk: Desk, i: Shown): Shown {
  const ahead = (item: Item): boolean => stands(desk, item) && isAhead(desk, item);
  const steps = sentTo(desk, i.id, ['stepped']).filter(ahead).map(({ body, made }) => ({ step: body.step, result: body.result ?? '', at: new Date(made).toISOString() }));
  const feedback = sentTo(desk, i.id, ['feedback']).filter(ahead).pop()?.body;
  const evidence = sentTo(desk, i.id, ['stepped', 'feedback']).filter(ahead).flatMap(({ body }) => body.evidence ?? []);
  const lacks = (i.lacks ?? []).filter((m) => !evidence.some((e) => m === `evidence: ${e.kind}`));
  return { ...i, steps: [...(i.steps ?? []), ...steps], lacks, ...(feedback?.done ? { claimed: feedback.done } : {}) };
}

/** Whether the person referred the matter, and can close it now that the departments have answered. */
export const closesUponAnswer = (desk: Desk, i: Shown): boolean => Boolean(i.mine?.closes) && desk.county.knows(formatAffairs);

/** Whether the person has reported an outcome from this page since the departments answered. */
function hasConfirmed(desk: Desk, incident: string): boolean {
  const item = confirmed.get(keyOf(desk, incident));
  return Boolean(item && stands(desk, item) && 'done' in item.body);
}

const formatGrids = 15;

const closesAsAssignee = (desk: Desk, i: Shown): boolean => Boolean(i.assignee_closes) && participationOf(i, desk.session.person?.id).assigned && desk.county.knows(formatGrids);

/** Whether he was sent to do a small matter again. He reports it as he did the first time, and the desk closes it. */
export const redoes = (desk: Desk, i: Shown): boolean => Boolean(desk.county.category(i.category)?.village && i.mine?.assigned) && redoOf(i, desk.session.person?.id) === 'yours';

/** Whether this person's work ends with the report of a complete outcome. */
export const settles = (desk: Desk, i: Shown): boolean => Boolean(i.offered) || closesAsAssignee(desk, i) || closesUponAnswer(desk, i) || redoes(desk, i);

/** Whether an outcome is still on this phone. */
export const hasUnsentOutcome = (desk: Desk, i: Shown): boolean => sentTo(desk, i.id, ['feedback']).some((s) => isUnsent(s) && s.body.done);

/** The reported outcome with which a station is to close the matter. What a department proposes is none yet. */
export function reportedOutcome(desk: Desk, i: Shown): string | undefined {
  const counts = closesUponAnswer(desk, i) ? hasUnsentOutcome(desk, i) || hasConfirmed(desk, i.id) : settles(desk, i);
  return counts ? withUnsent(desk, i).claimed : undefined;
}

/** Whether that outcome has all that it requires, so that nothing is left for the person to do. */
export function isFinished(desk: Desk, i: Shown): boolean {
  const code = reportedOutcome(desk, i);
  return Boolean(code && isComplete(code, withUnsent(desk, i), desk.county.category(i.category)));
}

/** The outcome of a quarrel that has one button of its own. */
export const agreed = 'agreed';

export const hasAgreement = (i: Shown, c: Category | undefined): boolean => Boolean(i.offered && c?.codes?.some((k) => k.id === agreed));
