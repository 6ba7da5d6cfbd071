import { SvelteMap } from 'svelte/reactivity';

/** The eight-digit number of an incident, derived from its id as alerts.Number does. */
export function numberOf(id: string): string {
  const n = Number.parseInt(id.slice(0, 8), 16);
  return String(Number.isNaN(n) ? 0 : n % 1e8).padStart(8, '0');
}

/** The number in the link of a text message, /patrol#12345678; empty if the address has none. */
export const linkedNumber = (hash: string): string => /^#(\d{8})(?!\d)/.exec(hash)?.[1] ?? '';

/** In two groups of four, as it is read out. */
export function readable(number: string): string {
  return `${number.slice(0, 4)} ${number.slice(4)}`;
}

/** The numbers of the incidents that this page has seen, by their last four digits. */
const endings = new SvelteMap<string, readonly string[]>();

export function learnNumber(id: string): void {
  const number = numberOf(id);
  const alike = endings.get(number.slice(4)) ?? [];
  if (!alike.includes(number)) endings.set(number.slice(4), [...alike, number]);
}

/** The last four digits, or the whole number if the page has seen another incident that ends in them. */
export function shortNumber(id: string): string {
  const number = numberOf(id);
  return endings.get(number.slice(4))?.some((other) => other !== number) ? readable(number) : number.slice(4);
}
