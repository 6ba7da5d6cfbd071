import type { Counts, Typed } from '../../lib/duty/warningnotes';

export const countNames = ['to_move', 'moved', 'need_help'] as const;

export const typedOf = (counts: Counts): Typed => Object.fromEntries(countNames.map((name) => [name, String(counts[name])]));

/** The three numbers in a form's fields, or what is wrong with them. Only the first is required. */
export function countsIn(typed: Typed): Counts | 'empty' | 'digits' | 'more' {
  // Chinese keyboards may give full-width digits.
  const texts = countNames.map((name) => (typed[name] ?? '').normalize('NFKC').trim());
  if (!texts[0]) return 'empty';
  if (!texts.every((text) => /^\d{0,5}$/.test(text))) return 'digits';
  const [to_move = 0, moved = 0, need_help = 0] = texts.map(Number);
  return Math.max(moved, need_help) > to_move ? 'more' : { to_move, moved, need_help };
}
