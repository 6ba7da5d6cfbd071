import { codeWords } from '../../words/phrases';
import { say } from '../../words/words.svelte';
import type { Category, Grids, NamedArea, Person, Shown } from '../api/api';
import { withVillage } from '../geo/gridat';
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

/** How far a request is, in words. Work that has ended goes by its outcome: a document that was refused is not served. */
export function progressWords(i: Shown, category: Category | undefined): string {
  const progress = progressOf(i);
  const outcome = progress === 'over' ? i.mine?.outcome : progress === 'reported' && i.claimed;
  return outcome ? codeWords(category, outcome) : say(`deliver.${progress}`);
}

/** Whether the county's rules know deliveries. */
export const delivers = (categories: readonly Category[]): boolean =>
  categories.some((c) => c.id === delivery.category && c.asks?.some((q) => q.id === 'about' && q.choices?.some((x) => x.id === delivery.answers.about)));

/** Where a document can be sent: every village of the tree, or the grids while the tree is not known, as at an older station. */
export function destinations(tree: NamedArea[], { grids }: Grids): { id: string; name: string; township: string }[] {
  if (!tree.length) return grids.map((g) => ({ id: g.id, name: withVillage(g), township: g.township }));
  const townships = new Map(tree.filter((a) => a.kind === 'township').map((a) => [a.id, a.name]));
  return tree.filter((a) => a.kind === 'village').map(({ id, name, parent = '' }) => ({ id, name, township: townships.get(parent) ?? '' }));
}
