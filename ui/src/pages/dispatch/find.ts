import type { Category, Shown } from '../../lib/api/api';
import { numberOf } from '../../lib/incident/number';
import { questionAsAnswered } from '../../words/former.svelte';
import { answerWords } from '../../words/phrases';

/** From so many digits on, an input is searched as a number. */
const enough = 4;

/** The digits of an input that is only a number; else empty. */
export function digitsOf(typed: string): string {
  const plain = typed.normalize('NFKC'); // input methods produce full-width digits
  return /^[#\d\s-]+$/.test(plain.trim()) ? plain.replace(/\D/g, '') : '';
}

/** Whether an incident matches a search: by its number or its last digits, by telephone number, or by every word. */
export function isFound(i: Shown, typed: string, category: Category | undefined, where: string): boolean {
  const digits = digitsOf(typed);
  if (digits.length >= enough && (numberOf(i.id).endsWith(digits) || (i.caller?.number ?? '').replace(/\D/g, '').includes(digits))) return true;
  const said = [
    where,
    category?.name.zh,
    category?.name.en,
    i.place.words,
    i.note,
    i.outside_number,
    i.caller?.name,
    ...Object.entries({ ...i.told, ...i.description?.answers }).map(([q, a]) => answerWords(questionAsAnswered(category, q, a, i), a)),
    ...(i.timeline ?? []).map((l) => (typeof l.body?.['words'] === 'string' ? l.body['words'] : '')),
  ]
    .join(' ')
    .toLowerCase();
  return typed.trim().toLowerCase().split(/\s+/).every((w) => said.includes(w));
}
