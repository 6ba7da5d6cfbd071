import type { Action, Category, Place, Shown } from '../../lib/api/api';
import { isUnplaced, whereQuestion } from '../../lib/county/unplaced';
import { bearing, distance, pointOf } from '../../lib/geo/geo';
import { knownLandmarks, type Gazetteer } from '../../words/spot';
import { zh } from '../../words/zh';
import { wakesVillage } from './press';

// An alarm without words for its place lies at the station, and helpers would run there. The receipt asks, and the answer goes into
// the description, which they see.

/** Stands before the place in the answer to another question. */
const mark = zh['kiosk.where.mark'];
const maxAnswer = 200;

/** Rules without the question for the place lend their first public one that takes words. */
export function placeQuestion(category: Category | undefined): string | undefined {
  if (!wakesVillage(category)) return undefined;
  const open = (category?.asks ?? []).filter((q) => q.public && !q.choices?.length).map((q) => q.id);
  return open.includes(whereQuestion) ? whereQuestion : open[0];
}

/** Whether helpers know no better place than the station. answers: the description so far. */
export function lacksPlace(i: Shown | undefined, category: Category | undefined, station: string, answers: Record<string, string>): boolean {
  const q = placeQuestion(category);
  if (!i?.alarm.open || i.mine?.merged_into || category?.alarm === false) return false;
  if (q && (q === whereQuestion ? answers[q] : answers[q]?.includes(mark))) return false;
  return isUnplaced(i.place, station);
}

/** Adds the place to the description, or without a public question tells it to the police. */
export function placeAction(category: Category | undefined, words: string, answers: Record<string, string>): Action {
  const q = placeQuestion(category);
  if (!q) return { kind: 'note', words: mark + words };
  return { kind: 'described', answers: { [q]: q === whereQuestion ? words : [...[mark + words, answers[q]].filter(Boolean).join('；')].slice(0, maxAnswer).join('') } };
}

export const quarters = ['n', 'e', 's', 'w'] as const;
/** A place tells a direction if it lies between these distances, in metres. */
const [tooNear, tooFar] = [400, 6_000];

/** The nearest village or landmark in each direction from a place. */
export function placesAround(county: Gazetteer, place: Place): Partial<Record<(typeof quarters)[number], string>> {
  const from = pointOf(place);
  if (!from) return {};
  const villages = county.grids.grids.map((g) => ({ name: g.village ?? g.name, place: g.place }));
  const known = [...villages, ...knownLandmarks(county).filter((l) => l.kind !== 'pond')].flatMap(({ name, place: at }) => {
    const to = pointOf(at);
    return to && name ? [{ name, metres: distance(from, to), quarter: quarters[Math.round(bearing(from, to) / 90) % 4] }] : [];
  });
  const telling = known.filter(({ metres }) => metres > tooNear && metres < tooFar).sort((a, b) => a.metres - b.metres);
  return Object.fromEntries(quarters.map((q) => [q, telling.find(({ quarter }) => quarter === q)?.name]));
}
