import type { Conclusion, Line, Shown } from '../../lib/api/api';
import { factsOf } from '../../lib/api/earlier';
import type { County } from '../../lib/county/county.svelte';
import { whereQuestion } from '../../lib/county/unplaced';
import { isClosed } from '../../lib/incident/closed';
import { questionAsAnswered } from '../../words/former.svelte';
import { spotWords } from '../../words/lastseen';
import { answerWords, categoryWords } from '../../words/phrases';
import { chosen, say } from '../../words/words.svelte';

// What the answers of a report call for, and what a station has done upon them.

/** A post signs a change within so many ms of the answer. Until then the desk is not asked: its touch would overrule later answers. */
const signedWithin = 4_000;
/** For so many ms it is news that a station has followed an answer. */
const newsFor = 5 * 60_000;

const lineOf = (i: Shown, event: string): Line | undefined => factsOf(i).find((l) => l.event === event);

/** The conclusions that wait for the desk. */
export function openConclusions(i: Shown, now: number): Conclusion[] {
  const isFresh = (c: Conclusion): boolean => Math.abs(now - Date.parse(lineOf(i, c.upon)?.at ?? '')) < signedWithin;
  return (i.conclusions ?? []).filter((c) => !((c.grade ?? c.category ?? c.place) && isFresh(c)));
}

/** Whether the reporter's words name no place that a station knows. */
export const lacksPlace = (c: Conclusion): boolean => c.question === whereQuestion && !c.place;

/** The answer with its question; empty if there is none. */
export function saidWords(c: Conclusion, county: County): string {
  if (!c.question || !c.answer) return '';
  const q = questionAsAnswered(county.category(c.of), c.question, c.answer);
  return q ? say('desk.answered', { question: q.name[chosen.language], answer: answerWords(q, c.answer) }) : c.answer;
}

/** What the desk is to do, in a few words. */
export function stepWords(c: Conclusion, county: County): string {
  if (c.category) return say('answer.category', { what: categoryWords(county.category(c.category), c.category) });
  if (c.grade) return say('answer.grade', { grade: say(`grade.${c.grade}`) });
  if (c.place) return say('answer.place', { place: spotWords(c.place, county.gridName) });
  if (lacksPlace(c)) return say('answer.unplaced');
  if (c.ambulance) return say('answer.ambulance');
  return say(c.over ? 'answer.over' : 'answer.heed');
}

/** An answer that the desk has to hear of. */
export interface Heard {
  event: string;
  incident: Shown;
  /** Who gave it, if the incident still has its line. */
  by: string | undefined;
  /** Absent if a station has followed the answer. */
  open?: Conclusion;
}

/** The answers of an incident that wait for the desk, then those that a station has just followed; each once. */
export function answersToHear(i: Shown, now: number): Heard[] {
  if (isClosed(i)) return [];
  const heard = (event: string): Heard => ({ event, incident: i, by: lineOf(i, event)?.by });
  const counts = (l: Line): boolean => l.kind === 'concluded' && (l.verdict === 'accepted' || Boolean(l.provisional)) && now - Date.parse(l.at) < newsFor;
  const followed = (i.timeline ?? []).filter(counts).flatMap((l) => (typeof l.body?.['upon'] === 'string' ? heard(l.body['upon']) : []));
  const all = [...openConclusions(i, now).map((open) => ({ ...heard(open.upon), open })), ...followed];
  return all.filter((a, k) => all.findIndex((b) => b.event === a.event) === k);
}
