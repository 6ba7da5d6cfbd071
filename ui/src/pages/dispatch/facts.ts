import type { Category, Line, Question, Shown } from '../../lib/api/api';
import { factsOf } from '../../lib/api/earlier';
import { villageReads } from '../../lib/county/categories';
import type { County } from '../../lib/county/county.svelte';
import { descriptionLines } from '../../lib/county/description';
import { lastOf } from '../../lib/browser/last';
import { isClosed } from '../../lib/incident/closed';
import { isFromDevice } from '../../lib/incident/devices';
import { codedWords } from '../../words/phrases';
import { chosen, type Key } from '../../words/words.svelte';
import { allMergedInto } from './merged';
import { isWithDepartment } from './shortfall';

/** The description that helpers see, one answer per line, in the order of the questions. */
export function descriptionOf(i: Shown, c: Category | undefined): string[] {
  const answers = { ...i.told, ...(i.description ?? i.kept_description)?.answers };
  return descriptionLines(c, Object.fromEntries(publicAsks(c).map((q) => [q.id, answers[q.id] ?? ''])));
}

/**
 * The answers that leave an incident to the police post, also those of reports merged into it, in words. telling: the answer
 * says something without its question.
 */
export function forPostOf(i: Shown, county: Pick<County, 'category'>): { question: string; answer: string; telling: boolean }[] {
  const all = (i.for_post ?? []).flatMap((a) => {
    const q = county.category(a.category)?.asks?.find((x) => x.id === a.question);
    return q ? [{ question: q.name[chosen.language], answer: codedWords(q.choices, a.answer), telling: a.answer !== 'unknown' }] : [];
  });
  return all.filter((a, k) => all.findIndex((b) => b.answer === a.answer) === k);
}

/** Whether the latest answer says that somebody is hurt. A change of category drops the answers, and the timeline keeps them. */
export function isHurt(i: Shown): boolean {
  const answer = i.description?.answers?.['hurt'] ?? i.told?.['hurt'];
  const said = ({ body = {} }: Line): unknown => body['hurt'] ?? Object.values(body['answers'] ?? {}).includes('hurt');
  return answer ? answer === 'yes' : factsOf(i).some(said);
}

/** The reports merged into an incident that have somebody to call back or to ask. */
export const otherReports = (i: Shown, county: County): Shown[] => allMergedInto(i.id, [...county.incidents.values()]).filter((o) => o.caller ?? !isFromDevice(o));

/** Whether a reporter has the last word while nobody has the incident in hand. */
export function awaitsReply(i: Shown): boolean {
  if (isClosed(i) || i.coming || isWithDepartment(i)) return false;
  return (i.conversations ?? []).map((c) => lastOf(c.messages)).some((m) => m && !m.from && (m.words ?? m.photo ?? m.voice));
}

/** The words of a sealed incident wait until it is opened, which is recorded. */
export const hidesWords = (i: Shown, c: Category | undefined): boolean => Boolean(i.sealed || c?.sealed) && !i.alarm?.open && !i.drill;

/** What was reported, to tell one incident from another in a list. */
export const reportOf = (i: Shown, c: Category | undefined): string => (hidesWords(i, c) ? '' : i.note || descriptionOf(i, c).join(' · '));

/** Who will read what the desk writes down of a new report. */
export function readersOf(c: Category, answers: Record<string, string>): Key {
  if (c.alarm) return 'seen.police';
  if (villageReads(c, answers)) return 'desk.seen.village';
  // A department does not read what is kept from the village; see alerts.tellsDepartment.
  return c.sealed || c.village ? 'desk.seen.handlers' : 'desk.seen.sent';
}

export const publicAsks = (c: Category | undefined): Question[] => (c?.asks ?? []).filter((q) => q.public);
