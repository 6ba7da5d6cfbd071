import type { StationInfo } from '../../../lib/api/api';

type Village = Pick<StationInfo, 'id' | 'name' | 'township'>;

const order = new Intl.Collator('zh', { numeric: true });

/** The villages that fit a search, exact names first. Those with a box are found too, or a namesake would be taken for them. */
export function choices<V extends Village>(vacant: V[], boxed: V[], search: string): { village: V; hasBox: boolean }[] {
  const words = search.split(/\s+/).filter(Boolean);
  const exact = (s: V): number => Number([...words, words.join('')].some((w) => w === s.name || w === s.township + s.name || w === s.id));
  return [...vacant, ...(words.length > 0 ? boxed : [])]
    .filter((s) => words.every((w) => `${s.township}${s.name} ${s.id}`.includes(w)))
    .sort((a, b) => exact(b) - exact(a) || order.compare(a.township, b.township) || order.compare(a.name, b.name))
    .map((village) => ({ village, hasBox: boxed.includes(village) }));
}
