// What the phone's first page lists: in which group each incident stands, and the few words at the end of its row.
import { timeLeft } from '../../lib/time/clock.svelte';
import type { Category, DueView, Person, Shown } from '../../lib/api/api';
import { isOfDepartment, progressWords } from '../../lib/county/delivery';
import { agoWords } from '../../lib/desk/where';
import { isClosed } from '../../lib/incident/closed';
import { isCommitted, isOver, participationOf, redoOf, referredToMe, releasedFor } from '../../lib/incident/participation';
import { departmentNews, isAskedOf, openReferrals } from '../../lib/incident/village';
import { dayOf, daysBetween, hourOf } from '../../lib/time/times';
import { responseWords, spanWords } from '../../words/phrases';
import { askedWords } from '../../words/village';
import { say } from '../../words/words.svelte';

/** In the order of the page. */
export const groups = ['alarms', 'untaken', 'today', 'later', 'waiting', 'asked', 'village', 'ended', 'others'] as const;
export type Group = (typeof groups)[number];

export interface Standing {
  group: Group;
  words: string;
  /** Something lacks or is due. */
  presses?: boolean;
}

const [minute, hour, day] = [60_000, 3_600_000, 86_400_000];

export function lengthWords(ms: number): string {
  if (ms < hour) return say('phone.minutes', { n: Math.ceil(ms / minute) });
  return ms < day ? say('age.h', { n: Math.floor(ms / hour) }) : say('age.d', { n: Math.floor(ms / day) });
}

/** A dated task: an appointment says its time, a deadline what is left. */
export function standingOfTask(task: Pick<DueView, 'task' | 'at' | 'until'>, now: number): Standing {
  const days = daysBetween(now, task.at);
  const left = timeLeft(task.until ?? task.at, now);
  if (left === undefined) return { group: 'today', words: `${dayOf(task.at)} ${hourOf(task.at)}` };
  const group = days > 0 ? 'later' : 'today';
  if (left < 0) return { group, words: say('phone.due.over', { time: lengthWords(-left) }), presses: true };
  if (task.task === 'appointment' || task.task === 'visit' || task.task === 'wish') {
    const time = days > 1 ? spanWords(task.at, undefined, now) : `${days ? say('book.tomorrow') : ''} ${hourOf(task.at)}`.trim();
    return { group, words: say(task.task === 'wish' ? 'phone.due.wish' : 'phone.due.agreed', { time }) };
  }
  return { group, words: say('phone.due.left', { time: lengthWords(left) }), presses: !days };
}

/** The time that the reporter asks for and that waits for an answer. A court's wish is a deadline, which spans days. */
export const wishOf = (i: Shown): Shown['wish'] => (i.wish && !isClosed(i) && !daysBetween(i.wish.at, i.wish.until ?? i.wish.at) ? i.wish : undefined);

const isAlarm = (i: Shown, category: Category | undefined): boolean => i.alarm.open || (Boolean(category?.alarm) && !referredToMe(i));

function ownWords(i: Shown, who: Person | undefined): string {
  const { step, assigned } = participationOf(i, who?.id);
  return step ? responseWords(step, releasedFor(i, who?.id), i.alarm.open) : assigned ? say('phone.sent') : '';
}

function standingOfAlarm(i: Shown, who: Person | undefined, now: number): Standing {
  const lacking = i.alarm.open ? i.wanted - i.coming : 0;
  const own = ownWords(i, who);
  if (own) return { group: 'alarms', words: own, presses: !participationOf(i, who?.id).step };
  return lacking > 0 ? { group: 'alarms', words: say('phone.wanted', { n: lacking }), presses: true } : { group: 'alarms', words: agoWords(i.raised_at, now) };
}

/** Work that the person has in hand. What has no date stands under today, so that it is not forgotten. */
function standingOfOwn(i: Shown, who: Person | undefined, task: DueView | undefined, now: number): Standing {
  const news = departmentNews(i);
  const part = participationOf(i, who?.id);
  if (news) return { group: 'today', words: say(`phone.department.${news}`), presses: true };
  if (i.claimed) return { group: 'waiting', words: say('deliver.reported') };
  if (openReferrals(i).some((d) => d.step !== 'answered')) return { group: 'waiting', words: say('phone.department.has') };
  const wish = wishOf(i);
  if (wish) return { ...standingOfTask({ task: 'wish', ...wish }, now), group: 'today', presses: true };
  const dated = task && standingOfTask(task, now);
  if (dated?.group === 'today') return dated;
  if (part.assigned || part.step !== 'accepted') return { group: 'today', words: ownWords(i, who), presses: !part.step };
  if (i.mediator_asked) return { group: 'waiting', words: say('work.mediator.tag') };
  return dated ?? { group: 'today', words: agoWords(i.raised_at, now) };
}

/** task: the incident's earliest dated task that is this person's. */
export function standingOf(i: Shown, category: Category | undefined, who: Person | undefined, task: DueView | undefined, now: number): Standing {
  const referred = referredToMe(i);
  const age = agoWords(i.raised_at, now);
  if (i.mine?.raised && isOfDepartment(who) && !referred) return { group: 'asked', words: progressWords(i, category) };
  if (isClosed(i)) return { group: 'ended', words: say('phone.end.done') };
  if (isAlarm(i, category)) return standingOfAlarm(i, who, now);
  const redo = redoOf(i, who?.id);
  if (redo === 'waits') return { group: i.mine ? 'today' : 'others', words: say('redo.waits'), presses: Boolean(i.mine) };
  if (redo === 'others') return { group: 'others', words: say('redo.others') };
  if (referred?.step === 'answered') return { group: 'waiting', words: say('refer.step.answered') };
  if (referred) {
    const dated: Standing = referred.due ? standingOfTask({ task: 'department', at: referred.due }, now) : { group: 'today', words: age };
    return referred.step ? dated : { ...dated, group: 'untaken' };
  }
  const wish = wishOf(i);
  const asked = wish ? standingOfTask({ task: 'wish', ...wish }, now).words : i.mine?.street ? say('streets.yours') : age;
  if (isAskedOf(i, who, now)) return { group: 'untaken', words: i.mediator_asked ? say('phone.mediate') : asked };
  if (isCommitted(participationOf(i, who?.id)) && !isOver(i, who?.id)) return standingOfOwn(i, who, task, now);
  if (i.offered) return { group: 'village', words: i.coming || i.claimed ? say('village.taken') : askedWords(i, now) || age };
  return { group: 'others', words: ownWords(i, who) || age };
}
