import type { Category, Kind, Shown } from '../../lib/api/api';
import { isClosed } from '../../lib/incident/closed';
import { awaitsDesk } from '../../lib/incident/uptake';
import { departments } from '../../words/roles.svelte';
import type { Key } from '../../words/words.svelte';
import type { CommandID } from './commands';
import type { CourseAction, Decision } from './decision';
import { foundCodes } from './facts';

/** The dialogs about the selected incident. */
export type IncidentDialog = 'clue' | 'correct' | 'assign' | 'transfer' | 'merge' | 'describe' | 'last_seen' | 'caller' | 'found' | 'refer' | 'followed_up' | 'rated' | Decision | CourseAction;

/** A button of the desk: what it opens or does, its label, and the command that triggers it. */
export interface ActionButton {
  does: IncidentDialog | 'take' | 'judged' | 'archived';
  word: Key;
  by?: CommandID;
}

/** Whether the station accepts this kind of action from the person. A station that does not say so may refuse it. */
export const may = (i: Shown, kind: Kind): boolean => !i.may || i.may.includes(kind);

/** The buttons for the incident's current state, the most likely first. Actions that would be refused have none. */
export function actionButtons(i: Shown, c: Category | undefined, rings: boolean, elsewhere: boolean): { near: ActionButton[]; more: ActionButton[] } {
  const all = isClosed(i) ? over(i) : going(i, c, rings, elsewhere);
  const acts = all.filter(([kind]) => kind === undefined || may(i, kind)).map(([, act]) => act);
  const near = isClosed(i) ? 2 : rings || awaitsDesk(i) ? 4 : 3;
  return { near: acts.slice(0, near), more: acts.slice(near) };
}

/** The step that a closed incident waits for, if this person cannot take it. */
export function stepOfOthers(i: Shown): { kind: Kind; word: Key } | undefined {
  const runs = (name: string): boolean => !!i.clocks?.some((c) => c.name === name && !c.stopped);
  if (i.waiting) return undefined;
  if (i.status === 'resolved' && runs('verify')) return { kind: 'verified', word: 'course.verify' };
  if (i.status === 'verified' && runs('follow_up')) return { kind: 'followed_up', word: 'course.follow' };
  if (i.status === 'followed_up' && !i.drill) return { kind: 'judged', word: 'desk.next.verdicts' };
  return undefined;
}

type Row = [Kind | undefined, ActionButton];

function going(i: Shown, c: Category | undefined, rings: boolean, elsewhere: boolean): Row[] {
  const rows: Row[] = [];
  const add = (when: unknown, kind: Kind | undefined, does: ActionButton['does'], word: Key, by?: CommandID): void => {
    if (when) rows.push([kind, { does, word, ...(by ? { by } : {}) }]);
  };
  const search = foundCodes(c).length > 0;
  const reported = i.status === 'reported';
  const takes = awaitsDesk(i) && may(i, 'registered');
  add(takes, 'registered', 'take', 'dispatch.register', 'take');
  add(!takes && !reported && rings, undefined, 'take', 'dispatch.accept', 'take');
  if (c?.alarm) {
    add(true, 'clue', 'clue', 'patrol.clue', 'clue');
    add(i.alarm?.open || i.waves?.length, 'wave', 'wave', i.alarm?.open ? 'dispatch.widen' : 'dispatch.anew', 'widen');
    add(search, 'resolved', 'found', 'desk.found.button', 'end');
  }
  add(c?.steps?.length, 'stepped', 'stepped', 'course.step');
  add(!c?.alarm, 'appointed', 'appointed', 'course.appoint');
  add(true, 'resolved', 'resolved', 'dispatch.resolve', search ? undefined : 'end');
  add(!c?.alarm && departments().length, 'referred', 'refer', 'refer.button');
  add(i.alarm?.open, 'stood_down', 'stood_down', 'dispatch.standdown');
  add(i.may, 'corrected', 'correct', 'correct.title');
  add(true, 'graded', 'graded', 'dispatch.grade');
  add(true, 'note', 'note', 'dispatch.addnote', 'note');
  add(true, 'feedback', 'feedback', 'course.feedback');
  add(c?.alarm, 'appointed', 'appointed', 'course.appoint');
  add(!c?.alarm, 'clue', 'clue', 'patrol.clue', 'clue');
  add(true, 'merged', 'merge', 'similar.merge', 'merge');
  add(elsewhere, 'transferred', 'transfer', 'dispatch.transfer', 'transfer');
  add(true, 'level_changed', 'level_changed', 'course.level');
  add(c?.alarm && departments().length, 'referred', 'refer', 'refer.button');
  add(true, 'returned', 'returned', 'course.return');
  add(true, 'supervised', 'supervised', i.supervision ? 'course.lift' : 'course.supervise');
  add(true, 'cancelled', 'cancelled', 'dispatch.cancel');
  add(reported, 'registered', 'void', 'dispatch.void');
  return rows;
}

function over(i: Shown): Row[] {
  const rows: Row[] = [];
  const add = (when: boolean, kind: Kind, does: ActionButton['does'], word: Key): void => {
    if (when) rows.push([kind, { does, word }]);
  };
  add(i.status === 'resolved', 'verified', 'verified', 'course.verify');
  add(i.status === 'verified' && i.source !== 'input_fault', 'followed_up', 'followed_up', 'course.follow');
  add(i.status === 'followed_up', 'rated', 'rated', 'course.rate');
  add(i.status === 'followed_up', 'judged', 'judged', 'course.judge');
  add(i.status === 'followed_up' || i.waiting === 'follow_up', 'affected', 'affected', 'course.party');
  add(i.status === 'merged', 'unmerged', 'unmerged', 'course.unmerge');
  add(i.may ? true : ['judged', 'void', 'cancelled'].includes(i.status), 'archived', 'archived', 'course.archive');
  add(!['archived', 'merged'].includes(i.status), 'reopened', 'reopened', 'course.reopen');
  return rows;
}
