import type { Category, Grids, Person, Place, Shown, StationInfo } from '../api/api';
import { withVillage } from '../geo/gridat';
import { unmapped } from '../geo/unmapped';
import { isClosed } from '../incident/closed';
import { openReferrals } from '../incident/village';
import { has } from '../session/session.svelte';

/** How a delivery is raised: the category for assistance, with the answer that says what is asked for. */
export const delivery = { category: 'assistance', answers: { about: 'deliver' } };

/** Whether the person works for a department: he asks for work, and sees how far it is. */
export const isOfDepartment = (person: Person | undefined): boolean => has(person, ['department_desk']);

/** Whether the person is a court's liaison, and liaisons were asked about the request. */
export const isLiaisonFor = (i: Shown, person: Person | undefined): boolean => has(person, ['enforcement']) && Boolean(i.turns?.some((t) => t.roles.includes('enforcement')));

/** How far a request is. */
export function progressOf(i: Shown): 'dropped' | 'merged' | 'over' | 'reported' | 'going' | 'taken' | 'untaken' | 'desk' {
  if (i.status === 'void' || i.status === 'cancelled') return 'dropped';
  if (i.status === 'merged') return 'merged';
  if (isClosed(i)) return 'over';
  if (i.claimed) return 'reported';
  const inVillage = i.level === 'village' && !i.round && Boolean(i.turns?.length) && !openReferrals(i).length;
  if (i.coming || openReferrals(i).some((d) => d.step)) return inVillage ? 'going' : 'taken';
  return inVillage ? 'untaken' : 'desk';
}

/** Whether the county's rules know deliveries. */
export const delivers = (categories: readonly Category[]): boolean =>
  categories.some((c) => c.id === delivery.category && c.asks?.some((q) => q.id === 'about' && q.choices?.some((x) => x.id === delivery.answers.about)));

/** Where a document can be sent: every grid, and every listed village that the territory does not have. */
export function destinations(homes: StationInfo[], territory: Grids): { key: string; name: string; township: string; place: Place }[] {
  const grids = territory.grids.map(({ id, name, village = '', township }) => ({ key: id, name: withVillage({ name, village }), township, place: { grid: id } }));
  const listed = unmapped(homes.filter((s) => s.kind === 'village'), territory);
  return [...grids, ...listed.map(({ name, township, place }) => ({ key: JSON.stringify([name, place]), name, township, place }))];
}
