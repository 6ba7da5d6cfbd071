import type { Shown, Support } from '../api/api';
import { isClosed } from '../incident/closed';
import type { Desk } from './desk.svelte';
import { isComing, ownStep } from '../duty/ownactions';
import { isOver } from '../incident/participation';

/** For how many ms a call for support is urgent: its matter may stay open for days. */
export const supportFreshFor = 30 * 60_000;

/** The reason that marks a step as the answer to a call for support. */
export const forSupport = 'support';

/**
 * The calls that stand at the top of an incident, each person's latest, the open ones first. A missed check-in stands until the person
 * is heard of, also after the alarm has ended.
 */
export function standingCalls(i: Shown, now: number): Support[] {
  const fresh = (at: string): boolean => now - Date.parse(at) < supportFreshFor;
  const stands = (s: Support): boolean => {
    if (s.fine) return fresh(s.fine);
    if (s.missed) return fresh(s.at) || Boolean(i.check_ins?.some((c) => c.person === s.by && c.missed));
    return (i.alarm.ended_at ?? '') <= s.at && (Boolean(s.provisional) || fresh(s.at) || !s.responders?.length);
  };
  // "I am fine" answers a missed check-in only, so it must not hide the same person's call by hand.
  const calls = (isClosed(i) ? [] : (i.support ?? [])).filter(stands).sort((a, b) => Number(!!a.fine) - Number(!!b.fine) || b.at.localeCompare(a.at));
  return calls.filter((s, k) => calls.findIndex((o) => o.by === s.by) === k);
}

/** Says that this person goes to help. Somebody who is on the incident already sets off anew, so that the caller sees an answer. */
export function goToHelp(desk: Desk, incident: string): void {
  const i = desk.county.incidents.get(incident);
  const step = i && ownStep(desk, i);
  // After an alarm only those on scene can call for support themselves.
  const stays = i && step === 'on_scene' && isOver(i, desk.session.person?.id);
  void desk.respond(incident, stays ? 'on_scene' : isComing(step) ? 'en_route' : 'accepted', forSupport);
}
