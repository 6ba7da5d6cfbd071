import type { Action, Field, Kind, Shown } from '../api/api';

/** The field that each decision sets; other kinds set none. Mirrors alerts/kinds.go. */
const fields: Partial<Record<Kind, Field>> = {
  registered: 'registration',
  graded: 'grade',
  corrected: 'report',
  assigned: 'assignment',
  card_updated: 'card',
  resolved: 'outcome',
  cancelled: 'outcome',
  stood_down: 'alarm',
  transferred: 'home',
  level_changed: 'level',
  appointed: 'appointment',
  supervised: 'supervision',
  verified: 'verification',
  followed_up: 'follow_up',
  judged: 'judgement',
  reopened: 'outcome',
  archived: 'archive',
  merged: 'duplicate',
  unmerged: 'duplicate',
};

/**
 * Adds the last decision on the same field that this screen shows; empty if it shows none. If the field were missing, the
 * station would assume that its own latest decision had been seen.
 */
export function deciding(i: Shown, action: Action): Action {
  const field = fields[action.kind];
  if (action.kind === 'led') return { ...action, saw: i.team?.saw ?? '' }; // a grid leader is not shown the other decisions
  return field ? { ...action, saw: i.latest?.[field] ?? '' } : action;
}

/** Whether the station accepts this kind of action from the person signed in, in the incident's current state. */
export const may = (i: Shown, kind: Kind): boolean => i.may?.includes(kind) ?? false;
