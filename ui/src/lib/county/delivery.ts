import type { Category, Person, Shown } from '../api/api';
import { isClosed } from '../incident/closed';
import { has } from '../session/session.svelte';

/** How a delivery is raised: the category for assistance, with the answer that says what is asked for. */
export const delivery = { category: 'assistance', answers: { about: 'deliver' } };

/** Whether the person works for a department: he asks for work, and sees how far it is. */
export const isOfDepartment = (person: Person | undefined): boolean => has(person, ['department_desk']);

/** How far a request is. */
export const progressOf = (i: Shown): 'over' | 'reported' | 'going' => (isClosed(i) ? 'over' : i.claimed ? 'reported' : 'going');

/** Whether the county's rules know deliveries. */
export const delivers = (categories: readonly Category[]): boolean =>
  categories.some((c) => c.id === delivery.category && c.asks?.some((q) => q.id === 'about' && q.choices?.some((x) => x.id === delivery.answers.about)));
