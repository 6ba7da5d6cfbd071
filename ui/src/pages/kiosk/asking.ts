import type { Category } from '../../lib/api/api';
import { asksLastSeen, withoutLastSeen } from '../../lib/county/lastseen';
import { whereQuestion } from '../../lib/county/unplaced';
import { chosen, say } from '../../words/words.svelte';
import type { Reported } from './reported.svelte';
import { stepOf, type Step } from './steps';
import { lacksPlace } from './whereabouts';

// The receipt asks one question at a time, first what decides where helpers go.

export type Question = NonNullable<Category['asks']>[number];

/** What is opened from the receipt's list of other things. */
const errands = ['more', 'found', 'fine', 'mistake', 'photo', 'ring', 'called', 'move', 'cancel', 'address'] as const;
export type Errand = (typeof errands)[number];

export const isErrand = (view: Step | Errand): view is Errand => errands.some((e) => e === view);

/** The shipped rules' questions for whom to look for, and for how they left. */
const [soughtQuestion, travelQuestion] = ['person', 'walks'];

/** Whether this is the shipped question for vehicle, colour and way, of which the buttons have left only the vehicle's looks. */
export const asksLooksOnly = (r: Reported, q: Question): boolean => q.name[chosen.language] === say('receipt.vehicle.shipped') && Boolean(r.way.travel);

/** The category's questions that the reporter may answer here. A kiosk does not change what she has answered on her phone. */
export function questionsOf(r: Reported): Question[] {
  if (r.category?.books || r.category?.id === 'errand') return []; // their forms have asked
  const asks = withoutLastSeen(r.category, asksLastSeen(r.incident), r.answers)?.asks ?? [];
  const doubled = (q: Question): boolean => !r.answers[q.id] && (q.id === travelQuestion ? r.may('way_given') : asksLooksOnly(r, q) && r.way.travel === 'foot');
  const own = asks.filter((q) => !q.chooses && !q.post?.length && !doubled(q) && r.may(q.public ? 'described' : 'asked'));
  return [...own.filter((q) => q.id === soughtQuestion), ...own.filter((q) => q.id !== soughtQuestion)];
}

/** The questions that have no answer yet, in their order. */
export function openSteps(r: Reported): Step[] {
  const i = r.incident;
  if (!i || r.closed || r.askedToEnd || (r.alarm && !r.ringing)) return [];
  const { county } = r.desk;
  const gave = (kind: string): boolean => r.sent.some((b) => b.kind === kind);
  const unplaced = lacksPlace(i, r.category, county.stationOf(r.visit.station)?.name ?? r.visit.station, r.answers);
  const seen = Boolean(i.last_seen) || gave('last_seen');
  // A witness who has named the place saw it there. Whoever only misses somebody knows a way only after the time and place.
  const witness = Boolean(i.chase?.witnessed);
  const asksSeen = r.may('last_seen') && !seen && (unplaced || !witness);
  const asksWay = r.may('way_given') && (witness || seen);
  const writes = r.may('note') && !r.talks;
  const steps: [Step, boolean][] = [
    ['where', unplaced && !i.chase && i.category !== 'panic' && writes],
    ['seen', asksSeen],
    ['heading', asksWay && !r.way.heading],
    ['travel', asksWay && !r.way.travel],
    ...questionsOf(r).map((q): [Step, boolean] => [stepOf(q.id), !r.answers[q.id] && !(q.id === whereQuestion && r.alarm)]),
    ['words', writes && r.alarm],
    ['phone', writes && r.may('caller_given') && !gave('caller_given')],
  ];
  return steps.filter(([, open]) => open).map(([step]) => step);
}
