import type { WarningPerson, WarningReply, WarningRow, WarningTerms, WarningVillage } from '../../../lib/api/api';
import type { VillageMark } from '../../../map/villages';
import { adviceWords, minuteWords, warningTitle } from '../../../words/warning';
import { say } from '../../../words/words.svelte';

// What the roll says of its villages.

/** What a desk can note by hand. The last two are answers. */
export type ByHand = 'send' | 'rang' | 'found';

const thousands = new Intl.NumberFormat('en');
export const figure = (n: number): string => thousands.format(n);

export const isSilent = (r: WarningRow): boolean => r.state === 'silent' || r.state === 'nobody';
const helpOf = (r: WarningRow): number => r.numbers?.need_help ?? 0;
const isOfVillage = (p: WarningPerson): boolean => p.role === 'village_cadre' || p.role === 'grid_leader';

/** The roll's lists, in the station's order. A village that needs help is listed for that even if it has not answered. */
export function listsOf(rows: WarningRow[]): Record<'silent' | 'calling' | 'help' | 'rest', WarningRow[]> {
  return {
    silent: [...rows.filter(isSilent), ...rows.filter((r) => r.lacks_words)],
    calling: rows.filter((r) => r.state === 'calling'),
    help: rows.filter(helpOf).sort((a, b) => helpOf(b) - helpOf(a)),
    rest: rows.filter((r) => r.state === 'answered' && !r.lacks_words && !helpOf(r)),
  };
}

/** A text or call from a village. Its key stays the same when it is repeated. */
export interface Reply {
  key: string;
  village: WarningVillage;
  reply: WarningReply;
}

/** The oldest first, so that a new one moves no other. */
export const repliesOf = (rows: WarningRow[]): Reply[] =>
  rows
    .flatMap(({ village, replies }) => (replies ?? []).map((reply, k) => ({ key: `${village.id}/${k}`, village, reply })))
    .sort((a, b) => Date.parse(a.reply.first_at) - Date.parse(b.reply.first_at));

/** The next step for a village that has not answered: somebody must go there if none of its people can be rung. */
export function nextByHand(r: WarningRow): ByHand {
  if (r.lacks_words) return 'rang';
  if (r.sent_to_door) return 'found';
  const inVain = r.ring?.answer === 'away' || ['no_answer', 'busy'].includes(r.ring?.last ?? '');
  const canRing = r.ring?.phone && isOfVillage(r.ring) && !inVain;
  return canRing || r.state === 'calling' ? 'rang' : 'send';
}

/** What a desk says to a village that it rings. */
export const readOut = (terms: WarningTerms): string => say('roll.read_out', { title: (terms.drill ? `${say('app.drill')} ` : '') + warningTitle(terms), advice: adviceWords(terms) });

/** How far the warning has come with one person. */
export function personWords(p: WarningPerson): string {
  if (p.answer) return say(`roll.said.${p.answer}`);
  return p.last ? say(`roll.last.${p.last}`) : say('roll.not_tried');
}

/** What has happened in a village, in one line. */
export function happened(r: WarningRow): string {
  if (r.answer) return say(`roll.way.${r.answer.way}`, { name: r.answer.by, time: minuteWords(r.answer.at) });
  if (r.sent_to_door) return say('roll.sent_to_door', { time: minuteWords(r.sent_to_door) });
  const people = (r.people ?? []).filter(isOfVillage);
  if (r.state === 'nobody') return say(people.length ? 'roll.no_numbers' : 'roll.nobody');
  const telling = people.find((p) => !p.answer && ['heard', 'no_key'].includes(p.last ?? '')) ?? people.find((p) => p.answer === 'away');
  if (telling) return say('roll.person', { name: telling.name, what: personWords(telling) });
  if (people.length && people.every((p) => ['failed', 'wrong_number', 'no_way'].includes(p.last ?? ''))) return say('roll.unreachable', { n: people.length });
  if (people.some((p) => p.last === 'texted') && !people.some((p) => p.tries ?? p.last === 'begun')) return say('roll.last.texted');
  const tries = Math.max(0, ...people.map((p) => p.tries ?? 0));
  return tries ? say('roll.tried', { n: tries }) : say(r.state === 'calling' ? 'roll.calling' : 'roll.no_answer');
}

export function marksOf(rows: WarningRow[]): VillageMark[] {
  return rows.flatMap((r) => {
    const { id, name, place } = r.village;
    const state = r.state === 'answered' ? 'answered' : 'calling';
    const look = isSilent(r) ? 'silent' : helpOf(r) ? 'help' : r.lacks_words ? 'lacking' : state;
    return place ? [{ id, name, place, look, help: helpOf(r), cutOff: r.box === 'cut_off' }] : [];
  });
}
