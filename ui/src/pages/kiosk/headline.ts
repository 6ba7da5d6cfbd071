import type { Category, Coded, Progress, Referral, Responder, Shown, Status } from '../../lib/api/api';
import { isAppointment } from '../../lib/county/categories';
import { agreedTime, ownConversation } from '../../lib/talk/conversation.svelte';
import { isClosed } from '../../lib/incident/closed';
import type { Item } from '../../lib/outbox/item';
import { daysBetween } from '../../lib/time/times';
import { deadlineWords, handlerWords } from '../../words/conversation';
import { sayAge, spanWords, whyWords } from '../../words/phrases';
import { roleName } from '../../words/roles.svelte';
import { chosen, say } from '../../words/words.svelte';
import { byArrival } from '../../lib/geo/eta';
import { isUntaken } from '../../lib/incident/uptake';
import { isPolice, nameOf, nearestWords, officerWords, villagerWords } from './coming';
import { isLate } from './deliverywarning';
import { wakesVillage } from './press';

export interface Headline {
  title: string;
  more: string;
  /** No station has it yet: the receipt shows the emergency numbers first. */
  unsent?: boolean;
  tone?: 'trouble' | 'fine';
  /** The officer of whom more speaks. */
  officer?: string;
  /** Who else comes to an open alarm, and when the first of them arrives. */
  coming?: string;
  nearest?: string;
}

interface Known {
  /** The incident that this one was merged into, if it is loaded. */
  into?: Shown | undefined;
  /** No police post can be reached. */
  policeCut?: boolean;
  /** Somebody has been on the scene. */
  attended?: boolean | undefined;
}

/** The receipt's headline: whether the police have an alarm and who is coming, or else what happens next. cut: no station is reachable. */
export function headlineOf(i: Shown | undefined, item: Item | undefined, category: Category | undefined, cut: boolean, now: number, known: Known = {}): Headline {
  const { into } = known;
  if (item?.state === 'refused')
    return { title: say('kiosk.receipt.refused'), more: whyWords(item.problem), unsent: true, tone: 'trouble' };
  if (item && (isLate(item, Date.now()) || (cut && item.state === 'saved' && item.tries > 1))) return { title: say('kiosk.unsent'), more: say('kiosk.unsent.more'), unsent: true, tone: 'trouble' };
  if (item && item.state !== 'taken') return { title: say('kiosk.receipt.sending'), more: '' };
  const cancelled = i?.goes_on?.status === 'cancelled' || i?.goes_on?.status === 'void';
  if (i?.mine?.merged_into && category?.alarm !== false && !cancelled && (isOver(i) || hasEnded(into) || i.goes_on?.outcome)) return ended(i.goes_on?.outcome, category);
  if (i?.mine?.merged_into && i.goes_on && (category?.alarm === false || cancelled)) {
    const { title, more } = everyday(i, category, now);
    if (isOver(i)) return { title, more };
    if (courseWords(i, i.goes_on.progress, now).length) return { title, more: [more, say('similar.ended')].filter(Boolean).join(' · ') };
  }
  if (i?.mine?.merged_into) return into?.alarm.open ? { ...alarm(into, category, now, known), more: say('similar.ended'), officer: '' } : { title: say('similar.ended'), more: '' };
  if (category?.sealed && category.alarm && callsNobody(i, item) && !i?.coming) return { title: say('receipt.uncalled'), more: say('receipt.uncalled.more') };
  return category?.alarm === false ? everyday(i, category, now) : alarm(i, category, now, known);
}

/** The headline of an alarm that is over. The station names only an outcome that the public may know. */
function ended(outcome: string | undefined, category: Category | undefined): Headline {
  if (outcome === 'found_safe') return { title: say('ending.safe'), more: '', tone: 'fine' };
  if (outcome === 'found') return { title: say('phone.end.found'), more: say('ending.ask.post') };
  return { title: say('kiosk.ended'), more: category?.codes?.find((c) => c.id === outcome)?.name[chosen.language] ?? '' };
}

/** Whether a report is open and has sounded no alarm, as one of something that is over. */
export function callsNobody(i: Shown | undefined, item: Item | undefined): boolean {
  if (!i) return Boolean(item && 'over' in item.body && item.body.over);
  return i.waves?.length === 0 && !isClosed(i);
}

const hasEnded = (i: Shown | undefined): boolean => i?.alarm.open === false && Boolean(i.alarm.ended_at);

/** How a report has ended, in words that passers-by may read; empty while it is open. into: what it was merged into. */
export function overWords(i: Shown | undefined, into: Shown | undefined, category: Category | undefined): string {
  if (!i || !(isOver(i) || hasEnded(i.mine?.merged_into ? into : i))) return '';
  return category?.alarm === false ? say('receipt.over') : ended(i.goes_on?.outcome ?? i.mine?.outcome, category).title;
}

/** Whether the work has ended: for a merged report, that on the incident which it went into. */
export function isOver(i: Shown): boolean {
  if (!i.mine?.merged_into) return isClosed(i);
  return i.goes_on !== undefined && isClosed({ ...i, status: i.goes_on.status });
}

/** How many search, are there, have set off, lead from where they are, and have only answered; the furthest step first. */
export function comingWords(i: Shown): string[] {
  const count = (is: (p: Responder) => boolean | undefined): number => i.responders?.filter(is).length ?? 0;
  const searching = count((p) => p.searches);
  const there = i.on_scene - count((p) => p.searches && p.step === 'on_scene');
  const moving = count((p) => !p.searches && p.step === 'en_route');
  const leading = count((p) => !p.searches && p.leads && p.step === 'accepted');
  const answered = i.coming - searching - there - moving - leading;
  const counts = [['kiosk.searching', searching], ['kiosk.onscene', there], ['kiosk.coming', moving], ['kiosk.leading', leading], ['kiosk.answered', answered]] as const;
  return counts.filter(([, n]) => n > 0).map(([key, n]) => say(key, { n }));
}

function alarm(i: Shown | undefined, category: Category | undefined, now: number, { policeCut, attended }: Known): Headline {
  if (hasEnded(i)) return ended(i?.mine?.outcome, category);
  if (attended && i && !i.coming) return { title: say('kiosk.attended'), more: say('kiosk.attended.more') };
  const people = byArrival(i?.responders ?? [], now);
  const [officer, villagers] = [people.find(isPolice), people.filter((p) => !isPolice(p))];
  const village = wakesVillage(category);
  // After several counts, the minutes would read as those of the last.
  const together = villagers.every((p) => p.step === 'en_route');
  const who = { coming: villagerWords(villagers) || (village && !officer ? say('receipt.nobody') : ''), nearest: together ? nearestWords(villagers, now) : '' };
  if (officer) return { ...who, title: say('receipt.taken'), officer: nameOf(officer), more: officerWords(officer, now), tone: 'fine' };
  if (i?.uptake === 'taken') return { ...who, title: say('receipt.taken'), more: i.grade <= 2 ? say('receipt.police.none') : '', tone: 'fine' };
  if (policeCut) return { ...who, title: say('receipt.cut'), more: say(village ? 'receipt.cut.village' : 'receipt.cut.more'), tone: 'trouble' };
  // Lesser alarms do not wait for the post.
  if (!i || !isUntaken(i)) return { ...who, title: say('receipt.sent'), more: i?.coming ? '' : say(village ? 'kiosk.coming.none' : 'kiosk.coming.police') };
  return { ...who, title: say('receipt.waiting'), more: sayAge('receipt.waited', i.raised_at, now) || say('receipt.calling'), tone: 'trouble' };
}

function everyday(i: Shown | undefined, category: Category | undefined, now: number): Headline {
  const progress = (i?.goes_on ?? i)?.progress;
  if (i && isOver(i)) return { title: endWords(i.goes_on?.status ?? i.status, category?.codes?.find((c) => c.id === progress?.outcome)), more: progress?.written ? say('talk.written') : '' };
  const wish = i?.goes_on ? undefined : i?.mine?.wish;
  const [title, ...rest] = courseWords(i, progress, now);
  const untaken = progress?.village ? 'receipt.village' : 'kiosk.coming.office';
  const waits = say(isAppointment(category) && !progress?.village ? 'book.waiting' : title ? 'talk.working' : i?.coming ? 'kiosk.taken' : untaken);
  const settled = title && (rest.length > 0 || !progress?.with?.length);
  const more = [...rest, settled ? '' : waits, wish ? say('book.wish', { time: wish.words || spanWords(wish.at, wish.until, now) }) : ''];
  return { title: title ?? say('book.receipt'), more: more.filter(Boolean).join(' · ') };
}

function endWords(status: Status, outcome: Pick<Coded, 'name'> | undefined): string {
  if (status === 'void' || status === 'cancelled') return say('book.dropped');
  return outcome ? say('talk.outcome', { outcome: outcome.name[chosen.language] }) : say('book.over');
}

/** Who has a small matter and what happens next, the most telling first; empty: nobody has it yet. */
function courseWords(i: Shown | undefined, progress: Progress | undefined, now: number): string[] {
  const handlers = [...new Set(progress?.with?.map(handlerWords))];
  const agreed = agreedTime(i);
  const appointment = agreed && daysBetween(now, agreed.at) >= 0 ? agreed : undefined;
  return [
    appointment && say('book.appointed', { time: spanWords(appointment.at, appointment.until, now) }),
    appointment?.words,
    ...departmentWords((i?.goes_on ?? i)?.departments?.find((d) => d.leads && !d.past), now),
    handlers.length > 0 && say('talk.taken', { who: handlers.join(say('village.and')) }),
    appointment && ownConversation(i)?.visit && say('book.unsuitable'),
    progress?.mediator_asked && say('talk.mediator'),
    progress?.reopened && say('talk.reopened'),
    progress?.township && say('talk.township'),
  ].flatMap((words) => (words ? [words] : []));
}

function departmentWords(d: Referral | undefined, now: number): string[] {
  if (!d) return [];
  const department = roleName(d.department);
  if (d.step === 'answered') return [say('kiosk.department.answered', { department })];
  const due = d.due ? say('talk.answers.by', { time: deadlineWords(d.due, now) }) : '';
  return [say('kiosk.department', { department }), d.step ? '' : say('kiosk.department.asked', { department }), due];
}
