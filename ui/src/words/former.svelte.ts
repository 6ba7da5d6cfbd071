import type { Coded } from '../lib/api';
import { chosen } from './words.svelte';

/** Categories and areas that the rules and the territory no longer have. Incidents from before still name them. */
const former = $state<Record<'category' | 'area', readonly Coded[]>>({ category: [], area: [] });

export function learnFormer(categories: readonly Coded[] = [], areas: readonly Coded[] = []): void {
  [former.category, former.area] = [categories, areas];
}

/** The last name that a category or area had; undefined if none is known. */
export const formerWords = (what: 'category' | 'area', id: string): string | undefined => former[what].find((c) => c.id === id)?.name[chosen.language];
