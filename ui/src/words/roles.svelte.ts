import type { RoleOfCounty } from '../lib/api/api';
import { device, readJSON, writeJSON } from '../lib/browser/storage';
import { chosen, sayName } from './words.svelte';

const storeKey = 'hive.roles';

/** Roles of the county's own, as its rules name them. Kept on the device for pages that open before the rules are here. */
let own = $state.raw<readonly RoleOfCounty[]>(readJSON(device, storeKey, []));

export function learnRoles(roles: readonly RoleOfCounty[] | undefined): void {
  own = roles ?? []; // absent at stations with an older version
  writeJSON(device, storeKey, own);
}

/** Loads them for pages that need nothing else of the rules. */
export async function loadRoles(from: { get<T>(path: string): Promise<T> }): Promise<void> {
  const rules = await from.get<{ roles?: RoleOfCounty[] }>('/v1/rules').catch(() => undefined);
  if (rules) learnRoles(rules.roles);
}

export const rolesOfCounty = (): readonly RoleOfCounty[] => own;

/** The roles to which an incident can be referred. */
export const departments = (): readonly RoleOfCounty[] => own.filter((r) => r.as === 'department_desk');

/** A role in the screen's language. */
export const roleName = (role: string): string => own.find((r) => r.id === role)?.name[chosen.language] ?? sayName('role', role);

/** Somebody's roles. A shipped role behind one that counts as it is his by that one only, and is left out. */
export function roleWords(roles: readonly string[]): string {
  const held = roles.filter((role, at) => !roles.slice(0, at).some((before) => own.some((r) => r.id === before && r.as === role)));
  return held.map(roleName).join(' · ');
}
