import type { Category, Kind, Shown } from '../../lib/api/api';
import { isClosed } from '../../lib/incident/closed';
import { awaitsDesk } from '../../lib/incident/uptake';
import { departments } from '../../words/roles.svelte';
import type { Key } from '../../words/words.svelte';
import type { CommandID } from './commands';
import type { CourseAction } from './decision';
import { needsNoCall } from './followup';
import { isUncalled } from './queue';
import { closingLacks } from './shortfall';

/** The dialogs about the selected incident. */
export type IncidentDialog = 'clue' | 'edit' | 'assign' | 'wave' | 'deliveries' | 'end' | 'transfer' | 'merge' | 'refer' | 'followed_up' | 'rated' | CourseAction;

/** A button of the desk: what it opens or does, its label, and the command that triggers it. */
export interface ActionButton {
  does: IncidentDialog | 'take' | 'acknowledged';
  word: Key;
  by?: CommandID;
}

/** Whether the station accepts this kind of action from the person. A station that does not say so may refuse it. */
export const may = (i: Shown, kind: Kind): boolean => !i.may || i.may.includes(kind);

/** Whether this person can change anything about what was reported. */
export const isEditable = (i: Shown): boolean => !isClosed(i) && (['corrected', 'graded', 'asked', 'last_seen', 'way_given'] as const).some((kind) => may(i, kind));

export const mayEnd = (i: Shown): boolean => !isClosed(i) && (may(i, 'resolved') || may(i, 'cancelled') || (i.alarm.open && may(i, 'stood_down')));

/** What the buttons depend on besides the incident. */
export interface Setting {
  /** Its alarm sounds at this desk. */
  rings: boolean;
  /** There is another cell to transfer it to. */
  elsewhere: boolean;
  /** This person can take back what he did last. */
  undoes: boolean;
}

export interface Buttons {
  /** Those of the row. */
  near: ActionButton[];
  /** Those behind "more". */
  more: ActionButton[];
}

/** The buttons that the incident's kind and state need. Actions that would be refused have none. */
export const actionButtons = (i: Shown, c: Category | undefined, setting: Setting): Buttons => (isClosed(i) ? over(i, setting) : going(i, c, setting));

/** The step that a closed incident waits for, if this person cannot take it. */
export function stepOfOthers(i: Shown): { kind: Kind; word: Key } | undefined {
  const runs = (name: string): boolean => !!i.clocks?.some((c) => c.name === name && !c.stopped);
  if (i.waiting) return undefined;
  if (i.status === 'resolved' && runs('verify')) return { kind: 'verified', word: 'course.verify' };
  if (i.status === 'verified' && runs('follow_up')) return { kind: 'followed_up', word: 'course.follow' };
  if (i.status === 'followed_up' && !i.drill) return { kind: 'judged', word: 'course.rate' };
  return undefined;
}

/** A button if the condition holds, as a list to spread. */
const when = (holds: unknown, does: ActionButton['does'], word: Key, by?: CommandID): ActionButton[] => (holds ? [{ does, word, ...(by ? { by } : {}) }] : []);

const sheet = (i: Shown): ActionButton => ({ does: 'edit', word: isEditable(i) ? 'desk.edit' : 'desk.particulars' });

/** Whether stations may call more people by themselves. */
const callsByItself = (i: Shown): boolean => i.alarm.open && Boolean(i.short ?? (i.coming < i.wanted || i.unfilled?.length));

function going(i: Shown, c: Category | undefined, { rings, elsewhere }: Setting): Buttons {
  const takes = (awaitsDesk(i) && may(i, 'registered')) || (rings && i.status !== 'reported');
  /** Appointments, departments and levels can wait until the alarm is over. */
  const calm = !i.alarm.open;
  const calls = c?.alarm && (i.waves?.length || isUncalled(i, c)) && may(i, 'wave');
  const call = when(calls, 'wave', 'call.button', 'widen');
  const end = when(mayEnd(i), 'end', 'desk.end.button', 'end');
  const step = when(c?.steps?.length && may(i, 'stepped'), 'stepped', 'course.step');
  const appoint = when(calm && may(i, 'appointed'), 'appointed', 'course.appoint');
  const refer = when(calm && departments().length && may(i, 'referred'), 'refer', 'refer.button');
  // Confirming a resident's report is what calls the village, and its button takes the place of that one.
  const near = c?.alarm
    ? [...when(c.search && may(i, 'clue'), 'clue', 'desk.clue', 'clue'), ...(i.unconfirmed ? [] : call), ...end]
    : [...step, ...appoint, ...end, ...refer].slice(0, 3);
  const more = [
    ...when(takes, 'take', 'dispatch.register', 'take'),
    ...when(may(i, 'assigned'), 'assign', 'dispatch.assign'),
    sheet(i),
    ...[...call, ...step, ...appoint, ...refer].filter((b) => !near.includes(b)),
    ...when(i.alarm.open, 'deliveries', 'delivery.title'),
    ...when(callsByItself(i) && may(i, 'acknowledged'), 'acknowledged', 'call.stop'),
    ...when((calm || closingLacks(i).length) && may(i, 'feedback'), 'feedback', 'course.feedback'),
    ...when(elsewhere && may(i, 'transferred'), 'transfer', 'dispatch.transfer', 'transfer'),
    ...when(calm && may(i, 'level_changed'), 'level_changed', 'course.level'),
    ...when(calm && may(i, 'returned'), 'returned', 'course.return'),
    ...when(may(i, 'supervised'), 'supervised', i.supervision ? 'course.lift' : 'course.supervise'),
  ];
  return { near, more };
}

function over(i: Shown, { undoes }: Setting): Buttons {
  const called = i.status === 'followed_up';
  const reopen = when(!['archived', 'merged'].includes(i.status) && may(i, 'reopened'), 'reopened', 'course.reopen');
  const all = [
    ...when(i.status === 'resolved' && may(i, 'verified'), 'verified', 'course.verify'),
    ...when(i.status === 'verified' && i.source !== 'input_fault' && may(i, 'followed_up'), 'followed_up', 'course.follow'),
    ...when(called && (may(i, 'rated') || may(i, 'judged')), 'rated', 'course.rate'),
    ...when((called || i.waiting === 'follow_up' || needsNoCall(i)) && may(i, 'affected'), 'affected', 'course.party'),
    ...when(i.status === 'merged' && may(i, 'unmerged'), 'unmerged', 'course.unmerge'),
    ...reopen,
  ];
  // Where nothing is left to do, no button invites it. A second round is counted, so it must not pass for the way to undo a slip.
  const near = needsNoCall(i) ? [] : all.filter((b) => !(undoes && reopen.includes(b))).slice(0, 2);
  return { near, more: [sheet(i), ...all.filter((b) => !near.includes(b))] };
}
