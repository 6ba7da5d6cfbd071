import type { Key } from '../../words/words.svelte';
import type { Category } from '../api/api';

/** The categories that have a button somewhere. */
export const offered = (all: Category[]): Category[] => all.filter((c) => c.id !== 'panic' && !c.test);

/** The category to which these answers lead; undefined if it stays. Mirrors alerts.RaisedAs. */
export const ledTo = (c: Category | undefined, answers: Record<string, string> = {}): string | undefined =>
  c?.raises?.find((row) => row.category && answers[row.question] === row.answer)?.category;

/** Whether people of the village will read what is reported, by what was answered so far. */
export const villageReads = (c: Category | undefined, answers: Record<string, string>): boolean =>
  Boolean(c?.village) && (c?.asks ?? []).every((q) => !q.post?.length || Boolean(answers[q.id] && !q.post.includes(answers[q.id] ?? '')));

/** Whether an answer keeps a small matter from its village. */
export const bypassesVillage = (c: Category | undefined, answers: Record<string, string>): boolean =>
  Boolean(c?.village && !c.alarm && c.asks?.some((q) => q.post?.includes(answers[q.id] ?? '')));

/** Whether it is still open who is told first. Sent now, a small matter would bypass its village without anybody having asked for that. */
export const isUnrouted = (c: Category | undefined, answers: Record<string, string>): boolean =>
  Boolean(c?.village && !c.alarm) && !villageReads(c, answers) && !bypassesVillage(c, answers);

/** The hint on who will read a report. The desk may send somebody of the village to a small matter that was kept from it. */
export function readersHint(c: Category | undefined, answers: Record<string, string>): Key {
  if (villageReads(c, answers)) return 'seen.village';
  return c?.village ? 'desk.seen.handlers' : 'seen.police';
}

/** The questions whose answer says which department is responsible. What is broken always does, also where a person refers it. */
export const routingQuestions = (c: Category | undefined): NonNullable<Category['asks']> =>
  (c?.asks ?? []).filter((q) => q.choices?.length && !q.post?.length && (c?.refers?.some((r) => r.question === q.id) || (c?.id === 'public_facility' && q.id === 'about')));

/** Helpers must find the very house. In other alarms a house number would tell the whole village whom they concern. */
const atTheHouse = ['emergency', 'fire'];

/** The hint beside the place of a report: who will read it, and what to write. */
export function placeHint(c: Category | undefined, answers: Record<string, string>): Key {
  if (c?.wakes.includes('kiosk')) return atTheHouse.includes(c.id) ? 'seen.helpers.house' : 'seen.helpers';
  return readersHint(c, answers);
}

/** Whether a report asks for an appointment. A hazard is reported page by page as well, but nobody has to be there for it. */
export const isAppointment = (c: Category | undefined): boolean => Boolean(c?.books && !c.id.endsWith('_hazard'));
