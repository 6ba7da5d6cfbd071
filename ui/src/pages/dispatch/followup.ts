import type { Action, Shown } from '../../lib/api/api';

export const satisfactions = ['satisfied', 'partly', 'unsatisfied', 'no_opinion'] as const;

/** What the follow-up caller has entered. */
export interface FollowUp extends Record<string, unknown> {
  /** Empty: the call is already recorded. */
  call: '' | 'reached' | 'unreached' | 'givenup';
  words: string;
  verdicts: Record<string, { satisfaction?: (typeof satisfactions)[number] | undefined; words?: string }>;
}

/** The parties that have given no verdict. An older station does not list them. */
export function unratedParties(i: Shown, merged: Shown[]): string[] {
  const all = ['reporter', ...(i.parties ?? []), ...merged.map((o) => `reporter:${o.id}`)];
  return i.unrated ?? all.filter((party) => !i.ratings?.some((r) => r.party === party));
}

/** The call, the verdicts and, once every party has given one, their count. */
export function followUpActions({ call, words, verdicts }: FollowUp, unrated: string[], mayCount: boolean): Action[] {
  const said = (text = ''): { words?: string } => (text.trim() ? { words: text.trim() } : {});
  const actions: Action[] = call ? [{ kind: 'followed_up', reached: call === 'reached', ...(call === 'givenup' ? { given_up: true } : {}), ...said(words) }] : [];
  if (call && call !== 'reached') return actions;
  for (const party of unrated) {
    const verdict = verdicts[party];
    if (verdict?.satisfaction) actions.push({ kind: 'rated', party, satisfaction: verdict.satisfaction, ...said(verdict.words) });
  }
  if (mayCount && unrated.every((party) => verdicts[party]?.satisfaction)) actions.push({ kind: 'judged' });
  return actions;
}
