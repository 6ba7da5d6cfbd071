import type { Category, Person } from '../api/api';
import { rolesOfCounty } from '../../words/roles.svelte';
import { isKey } from '../../words/words.svelte';

/** Whether the person is of a group that reviews what was resolved. */
export const isReviewer = (person: Pick<Person, 'roles'> | undefined, categories: readonly Category[]): boolean =>
  categories.some((c) => c.reviewed_by?.some((role) => person?.roles.includes(role)));

/**
 * Whether no alarm is meant for the person: a member of one of the village's groups and nothing else. Such a
 * phone has no duty, no sound test and no position. categories: the county's, whose rules may call a group after all.
 */
export function hearsNoAlarm(person: Pick<Person, 'roles'> | undefined, categories: readonly Category[] = []): boolean {
  const roles = person?.roles ?? [];
  const shipped = roles.map((role) => rolesOfCounty().find((r) => r.id === role)?.as ?? role).filter((role) => isKey(`role.${role}`));
  return roles.some((role) => role !== 'reporter') && shipped.length > 0 && shipped.every((role) => role === 'reporter') && !categories.some((c) => c.wakes.some((role) => roles.includes(role)));
}
