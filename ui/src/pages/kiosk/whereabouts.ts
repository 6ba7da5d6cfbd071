import type { Category, Shown } from '../../lib/api/api';
import { zh } from '../../words/zh';
import { wakesVillage } from './press';

// An alarm without words for its place lies at the station, and helpers would run there. The receipt asks, and the answer goes into
// the description, which they see.

/** The public question for the place. */
export const whereQuestion = 'where';
/** The words of a place that the reporter did not give. They are stored, so they are in the county's language. */
export const unplacedWords = zh['report.village.unsaid'];
/** Stands before the place in the answer to another question. */
const mark = zh['kiosk.where.mark'];
const maxAnswer = 200;

/** Rules without the question for the place lend their first public one that takes words. */
function questionOf(category: Category | undefined): string | undefined {
  const open = (category?.asks ?? []).filter((q) => q.public && !q.choices?.length).map((q) => q.id);
  return open.includes(whereQuestion) ? whereQuestion : open[0];
}

/** Whether helpers know no better place than the station. answers: the description so far. */
export function lacksPlace(i: Shown | undefined, category: Category | undefined, station: string, answers: Record<string, string>): boolean {
  const q = questionOf(category);
  if (!q || !i?.alarm.open || i.chase || i.mine?.merged_into || !wakesVillage(category)) return false;
  if (q === whereQuestion ? answers[q] : answers[q]?.includes(mark)) return false;
  return i.place.words === station || Boolean(i.place.words?.endsWith(unplacedWords));
}

/** The answers that add the place to a description. */
export function placeAnswers(category: Category | undefined, words: string, answers: Record<string, string>): Record<string, string> {
  const q = questionOf(category) ?? whereQuestion;
  return { [q]: q === whereQuestion ? words : [...[mark + words, answers[q]].filter(Boolean).join('；')].slice(0, maxAnswer).join('') };
}
