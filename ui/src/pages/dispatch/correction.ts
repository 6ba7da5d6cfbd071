import type { Category, Place, Shown } from '../../lib/api/api';
import type { Key } from '../../words/words.svelte';

/** Whether a place says something else than the incident's. */
export const moved = (from: Place, to: Place): boolean => from.lon !== to.lon || from.lat !== to.lat || (from.words ?? '') !== (to.words ?? '');

/** Whether the correction calls people: an alarm that the desk has stood down stays so. Mirrors alerts/correction.go. */
export const calls = (i: Shown, to: Category): boolean => to.alarm && [undefined, 'corrected'].includes(i.alarm?.ended_by_kind);

/** What follows from another category, for the dispatcher to read before she sends it. */
export function consequences(i: Shown, from: Category | undefined, to: Category): Key[] {
  const said: Key[] = [];
  if (to.sealed && !i.sealed) said.push('correct.seals');
  else if (i.sealed && !to.sealed) said.push('correct.stays');
  else if (to.police_only && to.alarm && !from?.police_only) said.push('correct.police');
  if (calls(i, to)) said.push(to.police_only || i.sealed ? 'correct.calls.police' : 'correct.calls.all');
  else if (i.alarm?.open) said.push('correct.ends');
  return said;
}
