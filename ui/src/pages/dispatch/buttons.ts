import type { Category, Kind, Shown } from '../../lib/api/api';
import { asksLastSeen } from '../../lib/county/lastseen';
import { isClosed } from '../../lib/incident/closed';
import { awaitsDesk } from '../../lib/incident/uptake';
import { departments } from '../../words/roles.svelte';
import type { Key } from '../../words/words.svelte';
import type { CommandID } from './commands';
import type { CourseAction, Decision } from './decision';
import { foundCodes, publicAsks } from './facts';
import { needsNoCall } from './followup';

/** The forms that change what was reported. They share one dialog. */
const edits = ['describe', 'last_seen', 'correct', 'caller', 'asked'] as const;
export type Edit = (typeof edits)[number];
export const isEdit = (dialog: string): dialog is Edit => edits.some((e) => e === dialog);

/** The dialogs about the selected incident. */
export type IncidentDialog = 'clue' | 'edit' | 'particulars' | 'assign' | 'transfer' | 'merge' | 'found' | 'refer' | 'followed_up' | 'rated' | Edit | Decision | CourseAction;

/** A button of the desk: what it opens or does, its label, and the command that triggers it. */
export interface ActionButton {
  does: IncidentDialog | 'take' | 'judged' | 'archived';
  word: Key;
  by?: CommandID;
}

/** Whether the station accepts this kind of action from the person. A station that does not say so may refuse it. */
export const may = (i: Shown, kind: Kind): boolean => !i.may || i.may.includes(kind);

/** The forms that apply to an incident now. */
export function editsOf(i: Shown, c: Category | undefined): Edit[] {
  const asks = !isClosed(i) && may(i, 'asked');
  const applies: Record<Edit, unknown> = {
    describe: asks && i.alarm?.open && publicAsks(c).length,
    last_seen: asksLastSeen(i) || i.may?.includes('way_given'),
    correct: i.may?.includes('corrected'),
    caller: !i.silent && may(i, 'asked'),
    asked: asks && c?.asks?.length,
  };
  return edits.filter((e) => applies[e]);
}

/** The buttons for the incident's current state: those of the row, and those behind "more". Actions that would be refused have none. */
export function actionButtons(i: Shown, c: Category | undefined, rings: boolean, elsewhere: boolean): { near: ActionButton[]; more: ActionButton[] } {
  const allowed = (rows: Row[]): ActionButton[] => rows.filter(([kind]) => kind === undefined || may(i, kind)).map(([, act]) => act);
  const acts = allowed(isClosed(i) ? over(i) : going(i, c, elsewhere));
  // Where nothing is left to do, no button invites it: archiving early would end the reporter's time to rate.
  const near = needsNoCall(i) ? 0 : isClosed(i) ? 2 : 3;
  return { near: acts.slice(0, near), more: [...allowed(topOfMenu(i, c, rings)), ...acts.slice(near)] };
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

/** What never stands in the row: the next step has it, or it decides nothing. */
function topOfMenu(i: Shown, c: Category | undefined, rings: boolean): Row[] {
  const rows: Row[] = [];
  const takes = awaitsDesk(i) && may(i, 'registered');
  if (!isClosed(i)) {
    if (takes || (rings && i.status !== 'reported')) rows.push([undefined, { does: 'take', word: 'dispatch.register', by: 'take' }]);
    rows.push(['assigned', { does: 'assign', word: 'dispatch.assign' }]);
  }
  if (editsOf(i, c).length) rows.push([undefined, { does: 'edit', word: 'desk.edit' }]);
  return [...rows, [undefined, { does: 'particulars', word: 'desk.particulars' }]];
}

function going(i: Shown, c: Category | undefined, elsewhere: boolean): Row[] {
  const rows: Row[] = [];
  const add = (when: unknown, kind: Kind, does: ActionButton['does'], word: Key, by?: CommandID): void => {
    if (when) rows.push([kind, { does, word, ...(by ? { by } : {}) }]);
  };
  const search = foundCodes(c).length > 0;
  const resolve = (when: unknown): void => add(when, 'resolved', 'resolved', 'dispatch.resolve', search ? undefined : 'end');
  if (c?.alarm) {
    add(true, 'clue', 'clue', 'desk.clue', 'clue');
    add(i.alarm?.open || i.waves?.length, 'wave', 'wave', i.alarm?.open ? 'dispatch.widen' : 'dispatch.anew', 'widen');
    add(search, 'resolved', 'found', 'desk.found.button', 'end');
    resolve(true);
  }
  add(c?.steps?.length, 'stepped', 'stepped', 'course.step');
  add(!c?.alarm, 'appointed', 'appointed', 'course.appoint');
  resolve(!c?.alarm);
  add(!c?.alarm && departments().length, 'referred', 'refer', 'refer.button');
  add(i.alarm?.open, 'stood_down', 'stood_down', 'dispatch.standdown');
  add(true, 'graded', 'graded', 'dispatch.grade');
  add(true, 'note', 'note', 'dispatch.addnote', 'note');
  add(true, 'feedback', 'feedback', 'course.feedback');
  add(c?.alarm, 'appointed', 'appointed', 'course.appoint');
  add(!c?.alarm, 'clue', 'clue', 'desk.clue', 'clue');
  add(true, 'merged', 'merge', 'similar.merge', 'merge');
  add(elsewhere, 'transferred', 'transfer', 'dispatch.transfer', 'transfer');
  add(true, 'level_changed', 'level_changed', 'course.level');
  add(c?.alarm && departments().length, 'referred', 'refer', 'refer.button');
  add(true, 'returned', 'returned', 'course.return');
  add(true, 'supervised', 'supervised', i.supervision ? 'course.lift' : 'course.supervise');
  add(true, 'cancelled', 'cancelled', 'dispatch.cancel');
  add(i.status === 'reported', 'registered', 'void', 'dispatch.void');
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
  add(i.status === 'followed_up' || i.waiting === 'follow_up' || needsNoCall(i), 'affected', 'affected', 'course.party');
  add(i.status === 'merged', 'unmerged', 'unmerged', 'course.unmerge');
  add(i.may ? true : ['judged', 'void', 'cancelled'].includes(i.status), 'archived', 'archived', 'course.archive');
  add(!['archived', 'merged'].includes(i.status), 'reopened', 'reopened', 'course.reopen');
  return rows;
}
