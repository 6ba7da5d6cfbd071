import type { Category } from '../api/api';

/** The emergency numbers: police, fire brigade, ambulance. */
export type Service = '110' | '119' | '120';

const byCategory: Record<string, Service[]> = { fire: ['119'], emergency: ['120'], traffic: ['120'], violence: ['110', '120'] };

/** A category that a county has added names its number on its clue card. */
const servicesOf = (c: Category): Service[] => byCategory[c.id] ?? (['119', '120'] as const).filter((s) => c.card?.do?.includes(s));

/** The numbers to call for incidents of these categories, the most urgent first. 110 is always among them. */
export function servicesFor(categories: (Category | undefined)[]): Service[] {
  return [...new Set<Service>([...categories.flatMap((c) => (c ? servicesOf(c) : [])), '110'])];
}
