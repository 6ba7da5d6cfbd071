import { createContext } from 'svelte';
import type { OpenList } from './openlist.svelte';

/** The lists that the clerk works on, by kind. They outlive their tab, so that she can add a village meanwhile, but not her session. */
export const [openLists, keepLists] = createContext<Record<string, OpenList>>();
