import type { Shown } from '../../lib/api/api';
import type { Desk } from '../../lib/desk/desk.svelte';
import { openCalls } from '../../lib/desk/support';
import { isClosed } from '../../lib/incident/closed';
import { shortNumber } from '../../lib/incident/number';
import { isUntaken } from '../../lib/incident/uptake';
import { unattended } from '../../lib/talk/conversation.svelte';
import { latestWords } from '../../lib/talk/news';
import { seenIn, unseen } from '../../lib/talk/thread.svelte';
import { ageOf, clock } from '../../lib/time/clock.svelte';
import { stateOf } from '../../team/shapes';
import { ageWords, apartWords, spanWords } from '../../words/phrases';
import { roleName } from '../../words/roles.svelte';
import { levelReason } from '../../words/village';
import { say, sayName } from '../../words/words.svelte';
import { openConclusions, stepWords } from './conclusions';
import { descriptionOf, forPostOf, hidesWords, isHurt } from './facts';
import type { MergedIn } from './merged';
import { hasAlarm, isComplainedOf, isUnanswered, isUncalled, isWaitingAlarm, wasLeft } from './queue';
import { lackWords } from './runcard';
import { whyCameUp, type Stuck } from './settling';

// What a row of the queue says beside its title: its clock, what lacks, and who has it.

/** What the queue knows of a row beside its incident. */
export interface Context {
  merged: MergedIn | undefined;
  stuck: Stuck | undefined;
}

const said = (...words: (string | number | boolean | undefined)[]): string[] => [...new Set(words.filter((w): w is string => typeof w === 'string' && w !== ''))];

const isHidden = ({ county }: Desk, i: Shown): boolean => hidesWords(i, county.category(i.category));

const isUnclaimed = (i: Shown): boolean => i.status === 'reported' && !i.in_village && !i.coming && !i.departments?.length;

/** Who calls for support, or has missed a check-in. */
export function callsOf({ county }: Desk, i: Shown): string[] {
  const calls = i.support ? openCalls(i, clock.now) : [];
  return said(...calls.slice(0, 2).map((s) => say(s.missed ? 'checkin.missed.by' : 'dispatch.support.from', { person: county.nameOf(s.by, s.name) })));
}

/** The one most pressing lack of people. */
function lackOfPeople({ county }: Desk, i: Shown): string | undefined {
  const free = i.team?.sectors?.filter((s) => stateOf(s) === 'free').length;
  if (isUnanswered(i) && wasLeft(i)) return say('dispatch.left');
  if (isUnanswered(i)) return say(county.category(i.category)?.police_only ? 'runcard.no_police' : 'dispatch.unanswered');
  if (i.coming && i.unfilled?.length) return lackWords(i, i.unfilled, county.skills);
  if (!hasAlarm(i)) return undefined;
  if (i.coming < i.wanted) return say('queue.short', { n: i.wanted - i.coming });
  return free ? say('queue.unsearched', { n: free }) : undefined;
}

/** Why an open incident waits for the desk. */
function waitsFor(desk: Desk, i: Shown, stuck: Stuck | undefined): string | undefined {
  const why = isHidden(desk, i) || i.waves?.length ? undefined : whyCameUp(i);
  if (i.held) return say('held.tag');
  if (isUnanswered(i)) return undefined;
  if (isUncalled(i, desk.county.category(i.category))) return say('same.uncalled');
  if (stuck) return say(`desk.stuck.${stuck}`);
  if (i.claimed && i.assigned?.length && !hasAlarm(i)) return say('desk.queue.claimed');
  if (why) return say('work.came_up', { why: levelReason(why) });
  if (i.coming && isUntaken(i)) return say('desk.queue.reported');
  if (isHandedUp(i) && !handlersOf(desk, i)) return say('desk.queue.up');
  return isUnclaimed(i) ? say('desk.queue.reported') : undefined;
}

const isHandedUp = (i: Shown): boolean => i.level !== 'village' && Boolean(i.turns?.length) && !i.assigned?.length && !i.departments?.length;

const handlersOf = ({ county }: Desk, i: Shown): string => (i.responders ?? []).flatMap((r) => (r.name ? county.nameOf(r.person, r.name) : [])).join(say('village.and'));

/** What lacks or is due. A row never cuts it. Beside a call for support, the lack of people is left to the incident's head. */
export function lacksOf(desk: Desk, i: Shown, { merged, stuck }: Context): string[] {
  const open = !isClosed(i);
  const letters = open && unattended(i, desk.session.person?.id ?? '');
  const grave = open && !isHidden(desk, i) ? forPostOf(i, desk.county).filter((a) => a.telling) : [];
  return said(
    i.found_said && say(i.cancel_reason === 'found' ? 'desk.found.said' : 'kind.found_reported'),
    hasAlarm(i) && isHurt(i) && say('answer.hurt'),
    ...openConclusions(i, clock.now).map((c) => stepWords(c, desk.county)),
    open && callsOf(desk, i).length === 0 && lackOfPeople(desk, i),
    open && waitsFor(desk, i, stuck),
    ...grave.map((a) => a.answer),
    i.unconfirmed && say('unconfirmed'),
    !i.found_said && i.cancel_asked && say('kind.cancel_requested'),
    i.unattended ? say(`unattended.${i.unattended}`) : open && i.supervision && say('kind.supervised'),
    i.mediator_asked && say('work.mediator.tag'),
    isComplainedOf(i) && say('rating.unsatisfied'),
    i.reopen_asked && say('kind.reopen_asked'),
    i.words_lost && say('lost.tag'),
    letters && say('talk.new.reporter', { n: letters }),
    merged?.fresh && say('similar.fresh', { n: merged.fresh }),
  );
}

/** Who has it, or how far it has got. */
function stateWords(desk: Desk, i: Shown): string | undefined {
  if (isClosed(i)) return sayName('status', i.status);
  const byRules = i.departments?.find((d) => d.by_rules && d.due && !d.past);
  const handlers = !i.waves?.length && handlersOf(desk, i);
  const moving = i.responders?.filter((r) => r.step === 'en_route').length;
  if (byRules) return say('kind.referred.rules', { department: roleName(byRules.department) });
  if (handlers) return say('desk.queue.handles', { who: handlers });
  if (i.in_village && !i.assigned?.length && i.status === 'reported') return say('desk.queue.asked');
  if (i.on_scene) return say('desk.queue.there', { n: i.on_scene });
  if (i.alarm.ended_at && !i.alarm.open && i.coming) return say('phone.end.stood_down');
  if (moving) return say('queue.on_the_way', { n: moving });
  if (i.coming) return say('queue.accepted', { n: i.coming });
  if (i.assigned?.length) return say('dispatch.assigned');
  return isUnanswered(i) || i.status === 'reported' ? undefined : sayName('status', i.status);
}

/** What else a row says, as far as it has room. */
export function notesOf(desk: Desk, i: Shown, { merged, stuck }: Context): string[] {
  const [open, me] = [!isClosed(i), desk.session.person?.id];
  const same = open && desk.county.similar[i.id]?.[0];
  const fresh = open && unseen(i, me, desk.county, seenIn(i, me));
  return said(
    !stuck && stateWords(desk, i),
    i.surplus?.length && say('surplus.row', { n: i.surplus.length }),
    open && i.support?.every((s) => s.fine && !s.settled_by) && say('checkin.tag.fine'),
    fresh && say('thread.new', { n: fresh }),
    same && say('similar.row', { n: shortNumber(same.incident), metres: apartWords(same) }),
    merged && say('similar.merged.row', { n: merged.n }),
    open && i.appointment && spanWords(i.appointment.at, i.appointment.until, clock.now),
  );
}

/** What was reported, to tell one row from another. */
export function reportWords(desk: Desk, i: Shown): string {
  if (isHidden(desk, i)) return '';
  return descriptionOf(i, desk.county.category(i.category))[0] ?? latestWords(i) ?? i.note ?? (i.place.grid ? i.place.words : '') ?? '';
}

/** A row's clock: how long an alarm has waited, or the limit that is more than half used up, or else the age. */
export function clockOf(i: Shown, now: number): { words: string; due: boolean } {
  const seconds = ageOf(i.raised_at, now);
  if (seconds === undefined) return { words: '', due: isWaitingAlarm(i) };
  const age = ageWords(seconds);
  if (isWaitingAlarm(i)) return { words: say('queue.waited', { age }), due: true };
  const running = (i.clocks ?? []).filter((c) => !c.stopped).map((c) => ({ left: c.limit - (ageOf(c.began, now) ?? 0), limit: c.limit }));
  const left = Math.min(...running.filter((c) => c.left < c.limit / 2).map((c) => c.left));
  if (left === Infinity) return { words: age, due: false };
  return { words: say(left < 0 ? 'clock.over' : 'queue.left', { age: ageWords(Math.abs(left)) }), due: true };
}

/** Whether a row may be folded away: somebody has it, it is no alarm, and nothing lacks or is due. */
export function isInHand(desk: Desk, i: Shown, context: Context): boolean {
  const somebody = i.coming || i.assigned?.length || i.departments?.length;
  return Boolean(somebody) && !hasAlarm(i) && !clockOf(i, clock.now).due && callsOf(desk, i).length + lacksOf(desk, i, context).length === 0;
}
