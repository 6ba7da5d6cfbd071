import type { Member, Person } from '../../lib/api/api';
import { vouchingRoles } from '../../lib/session/session.svelte';

/** The roles that are not of the public side, as in the station's rules. */
const staff = ['officer', 'auxiliary_police', 'dispatcher', 'township_centre', 'county_centre', 'department_desk', 'follow_up_caller', 'auditor', 'admin'];

/** Those whose new phones a person may let in: a grid leader or cadre, the public side of their own station and area. */
export function vouchesFor(me: Person | undefined, people: Member[]): Person[] {
  if (!me?.roles.some((r) => vouchingRoles.includes(r))) return [];
  return people
    .filter((p) => p.id !== me.id && p.home === me.home && !p.outside_area && p.roles.length > 0 && !p.roles.some((r) => staff.includes(r)))
    .sort((a, b) => a.name.localeCompare(b.name, 'zh'));
}
