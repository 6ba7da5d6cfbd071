import type { StationInfo } from '../lib/api/api';
import { stationName } from './phrases';
import { roleName } from './roles.svelte';
import { say } from './words.svelte';

/** What the station tells this viewer of a person. Somebody who has left has no roles. */
export interface Named {
  id: string;
  name: string;
  roles?: readonly string[];
  home?: string;
  phone?: string;
}

/** People with the same key are namesakes, as in alerts.NameKey. */
export const nameKey = (p: Named): string => p.name.replace(/\s/g, '').replace(/[•‧・･∙⋅●.．]/g, '·');

function grouped(people: readonly Named[], key: (p: Named) => string): Named[][] {
  const groups = new Map<string, Named[]>();
  for (const p of people) groups.set(key(p), []);
  for (const p of people) groups.get(key(p))?.push(p);
  return [...groups.values()];
}

/** Whether one word of a search, or all together, are the person's whole name. Stations put these people first. */
export function isSpelled(p: Named, search: string): boolean {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  return words.length > 0 && [...words, words.join('')].includes(nameKey(p).toLowerCase());
}

/** What tells one of several people apart who read the same: the end of the telephone number, or else a count. */
export function markAmong(p: Named, same: readonly Named[]): string {
  if (same.length < 2) return '';
  const end = (o: Named): string => (o.phone ?? '').slice(-4);
  if (end(p) && same.every((o) => o.id === p.id || end(o) !== end(p))) return say('name.phone', { n: end(p) });
  return say('name.nth', { n: same.filter((o) => o.id <= p.id).length }); // every desk counts alike
}

/**
 * Each person's name on the screens, by id. People of one name get their role and home; if those are the same, too, the end of
 * their telephone number, or else a count. Somebody whose name the viewer may not know is called by role.
 */
export function namesOf(people: readonly Named[], stations: readonly StationInfo[]): Map<string, string> {
  const role = (p: Named): string => (p.roles?.[0] ? roleName(p.roles[0]) : say('name.left'));
  const post = (p: Named): string => [role(p), p.home && stationName(stations, p.home)].filter(Boolean).join('·');
  const names = new Map(people.map((p) => [p.id, p.name || role(p)]));
  const namesakes = grouped(people.filter((p) => p.name), nameKey).filter((same) => same.length > 1);
  for (const same of namesakes.flatMap((all) => grouped(all, post))) {
    for (const p of same) names.set(p.id, say('name.which', { name: p.name, which: [post(p), markAmong(p, same)].filter(Boolean).join('·') }));
  }
  return names;
}
