import type { Action, Point, Shown, Support } from '../api/api';
import { newID } from '../browser/ids';
import type { County } from '../county/county.svelte';
import { isClosed } from '../incident/closed';
import type { Desk } from './desk.svelte';
import { isComing, ownStep } from '../duty/ownactions';
import { pointOf } from '../geo/geo';
import { isOver } from '../incident/participation';
import { has, policeRoles } from '../session/session.svelte';

/** For how many ms a call that cannot be settled is urgent, and the end of a call is shown: the matter may stay open for days. */
const freshFor = 30 * 60_000;
/** So many digits of a call's event name it in the id of an action. */
const callDigits = 12;

export const maySettle = (i: Shown): boolean => Boolean(i.may?.includes('support_settled'));

const isUrgent = (i: Shown, s: Support, now: number): boolean => maySettle(i) || Boolean(s.provisional) || now - Date.parse(s.at) < freshFor;

/**
 * The calls that stand at the top of an incident, each person's latest, the open ones first. A missed check-in stands until the person
 * is heard of, also after the alarm has ended.
 */
export function standingCalls(i: Shown, now: number): Support[] {
  const stands = (s: Support): boolean => {
    if (s.fine) return now - Date.parse(s.fine) < freshFor;
    if (s.missed) return isUrgent(i, s, now) || Boolean(i.check_ins?.some((c) => c.person === s.by && c.missed));
    return (i.alarm.ended_at ?? '') <= s.at && (isUrgent(i, s, now) || !s.responders?.length);
  };
  // "I am fine" answers a missed check-in only, so it must not hide the same person's call by hand.
  const calls = (isClosed(i) ? [] : (i.support ?? i.mine?.support ?? [])).filter(stands).sort((a, b) => Number(!!a.fine) - Number(!!b.fine) || b.at.localeCompare(a.at));
  return calls.filter((s, k) => calls.findIndex((o) => o.by === s.by) === k);
}

export const openCalls = (i: Shown, now: number): Support[] => standingCalls(i, now).filter((s) => !s.fine);

/** The latest urgent call to which nobody is coming. */
export const unansweredCall = (i: Shown, now: number): Support | undefined => openCalls(i, now).find((s) => !s.responders?.length && isUrgent(i, s, now));

export const comesTo = (s: Support, person: string | undefined): boolean => Boolean(person && s.responders?.some((r) => r.person === person));

/** The open call to which a person goes or was sent. */
export function callFor(i: Shown | undefined, person = ''): Support | undefined {
  const call = i?.mine?.helps ?? i?.support?.find((s) => comesTo(s, person) || s.sent?.includes(person));
  return call?.fine ? undefined : call;
}

/** Where a caller was last known to be: his position, unless the call's own place is newer. */
export function callerAt(county: County, s: Support): Point | undefined {
  const [fix, place] = [county.positions.get(s.by), pointOf(s.place)];
  return fix && (!place || Date.parse(fix.at) > Date.parse(s.at)) ? fix.place : place;
}

/** Sends a step or an assignment that is for a call. */
export function doForCall(desk: Desk, incident: string, call: string, action: Action): void {
  void desk.outbox.put(`${newID()}:for:${call.slice(0, callDigits)}`, `/v1/incidents/${incident}/events`, action);
}

/** Whether this person is asked to help: the police are, and whoever leads the alarm. */
export function mayHelp(desk: Desk, i: Shown): boolean {
  const me = desk.session.person;
  return (has(me, policeRoles) || (me !== undefined && i.team?.leader?.person === me.id)) && (i.may?.includes('accepted') ?? true);
}

/** Says that this person goes to help. Somebody who is on the incident already sets off anew, so that the caller sees an answer. */
export function goToHelp(desk: Desk, incident: string, call: string): void {
  const i = desk.county.incidents.get(incident);
  const step = i && ownStep(desk, i);
  // After an alarm only those on scene keep it on their phones.
  const stays = i && step === 'on_scene' && isOver(i, desk.session.person?.id);
  const place = desk.here();
  desk.own.follow();
  desk.alarms.answered(incident); // he is not asked again whether he comes
  doForCall(desk, incident, call, { kind: stays ? 'on_scene' : isComing(step) ? 'en_route' : 'accepted', reason: 'support', ...(place ? { place } : {}) });
}

/** Settles every open call of one person. */
export function settle(desk: Desk, i: Shown, caller: string): void {
  for (const s of i.support ?? i.mine?.support ?? []) if (s.by === caller && !s.fine) void desk.do(i.id, { kind: 'support_settled', call: s.event });
}
