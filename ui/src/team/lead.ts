import type { Responder, Shown } from '../lib/api/api';
import { may } from '../lib/incident/decisions';
import type { Desk } from '../lib/desk/desk.svelte';
import { isComing, ownStep } from '../lib/duty/ownactions';
import { has, policeRoles } from '../lib/session/session.svelte';
import { roleName } from '../words/roles.svelte';

// A person's part in the team of an alarm.

export const leads = (desk: Desk, i: Shown): boolean => Boolean(i.team?.leader) && i.team?.leader?.person === desk.session.person?.id;

/** Whether the person leads, or is at the desk, which may do all that the leader may. */
export const directs = (i: Shown): boolean => may(i, 'meeting_set');

/** Whether the person leads a search in which sectors can be drawn. */
export const leadsSearch = (desk: Desk, i: Shown): boolean => leads(desk, i) && may(i, 'sectors_drawn');

/** The name of the sector that the person is asked to search. */
export const givenSector = (desk: Desk, i: Shown): string | undefined => i.team?.given ?? i.team?.sectors?.find((s) => s.given_to && s.given_to === desk.session.person?.id)?.name;

/** Whether the person is offered sectors. The police are sent to the incident's place, so they arrive there first, unless they are given one. */
export function takesSectors(desk: Desk, i: Shown): boolean {
  const step = ownStep(desk, i);
  const due = has(desk.session.person, policeRoles) && !givenSector(desk, i) ? step === 'on_scene' : isComing(step);
  return due && Boolean(i.team?.drawn) && may(i, 'sector_marked') && !leads(desk, i);
}

/** Those who are coming and can be handed the lead. Mirrors Rules.judgeLed. */
export function successors(desk: Desk, i: Shown): Responder[] {
  const roles = desk.county.category(i.category)?.police_only ? ['officer'] : ['officer', 'grid_leader'];
  return (i.responders ?? []).filter((r) => r.person && roles.includes(r.role ?? '') && r.person !== i.team?.leader?.person && r.person !== desk.session.person?.id);
}

/** Somebody's name, or his role if the station gave none. */
export const nameOf = (p: { name?: string; role?: string } | undefined): string => p?.name ?? roleName(p?.role ?? 'volunteer');
