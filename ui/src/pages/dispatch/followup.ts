import type { Action, Shown } from '../../lib/api/api';
import { factsOf } from '../../lib/api/earlier';

const satisfactions = ['satisfied', 'partly', 'unsatisfied', 'no_opinion'] as const;

/** The verdicts that a station accepts for a party: after one was taken back, none that is higher. As alerts.satisfactions. */
export function verdictsFor(i: Shown, party: string): (typeof satisfactions)[number][] {
  const rising: string[] = ['unsatisfied', 'partly', 'no_opinion', 'satisfied'];
  const ceiling = i.ceilings?.find((c) => c.party === party)?.satisfaction ?? 'satisfied';
  return satisfactions.filter((s) => rising.indexOf(s) <= rising.indexOf(ceiling));
}

/** Whether the incident was checked and nobody has to be called about it. */
export const needsNoCall = (i: Shown): boolean =>
  i.status === 'verified' && !i.waiting && factsOf(i).some((l) => l.kind === 'call_waived') && !i.to_call?.length;

/** What the follow-up caller has entered. */
export interface FollowUp extends Record<string, unknown> {
  /** Empty: the call is already recorded, or nothing is chosen yet. */
  call: '' | 'reached' | 'unreached' | 'givenup' | 'nonumber';
  words: string;
  /** Those who have given no verdict cannot be asked any more. */
  rest?: boolean;
  verdicts: Record<string, { satisfaction?: (typeof satisfactions)[number] | undefined; words?: string }>;
}

/** The parties that have given no verdict. An older station does not list them. */
export function unratedParties(i: Shown, merged: Shown[]): string[] {
  const all = ['reporter', ...(i.parties ?? []), ...merged.map((o) => `reporter:${o.id}`)];
  return i.unrated ?? all.filter((party) => !i.ratings?.some((r) => r.party === party));
}

/** The call, the verdicts and, once no party is due a call any more, their count. */
export function followUpActions({ call, words, verdicts, rest }: FollowUp, unrated: string[], mayCount: boolean, due = unrated): Action[] {
  const said = (text = ''): { words?: string } => (text.trim() ? { words: text.trim() } : {});
  if (call === 'nonumber') return [{ kind: 'call_waived' }];
  const actions: Action[] = call ? [{ kind: 'followed_up', reached: call === 'reached', ...(call === 'givenup' ? { given_up: true } : {}), ...said(words) }] : [];
  if (call === 'unreached') return actions;
  if (call === 'givenup') return [...actions, { kind: 'judged' }];
  for (const party of unrated) {
    const verdict = verdicts[party];
    if (verdict?.satisfaction) actions.push({ kind: 'rated', party, satisfaction: verdict.satisfaction, ...said(verdict.words) });
  }
  const open = unrated.filter((party) => !verdicts[party]?.satisfaction);
  if (!mayCount || (!rest && open.some((party) => due.includes(party)))) return actions;
  if (open.length) actions.push({ kind: 'call_waived' });
  return [...actions, { kind: 'judged' }];
}
