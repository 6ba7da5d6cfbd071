import type { Handler } from '../lib/api';
import { daysBetween, hourOf, weekdayOf } from '../lib/times';
import { roleName } from './roles.svelte';
import { chosen, isKey, say } from './words.svelte';

/** Somebody who works on a small matter, as its reporter knows him: by name, or else by role. */
export const handlerWords = (h: Handler): string => h.name ?? (h.role ? roleName(h.role) : say('talk.somebody'));

/** A time as people say it, by the county's clock: 今晚七点. */
export function visitWords(at: string | Date, now: number): string {
  const [hour = 0, minute = 0] = hourOf(at).split(':').map(Number);
  const part = hour < 10 ? 'early' : hour < 12 ? 'morning' : hour < 13 ? 'noon' : hour < 18 ? 'afternoon' : 'evening';
  const ahead = daysBetween(now, at);
  const day = ahead === 0 ? say('book.today') : ahead === 1 ? say('book.tomorrow') : weekdayOf(at, chosen.language === 'zh' ? 'zh-CN' : 'en');
  if (chosen.language === 'en') return `${ahead === 0 || ahead === 1 ? day.toLowerCase() : day} ${hourOf(at)}`;
  const short = `talk.day.${ahead}.${part}`;
  const time = say(minute === 0 ? 'talk.time' : minute === 30 ? 'talk.time.half' : 'talk.time.minutes', { hour: say('talk.hours').split(' ')[hour % 12] ?? '', minute });
  return (isKey(short) ? say(short) : day + say(`talk.part.${part}`)) + time;
}

/** What a message says besides its words. The address itself is never part of it. */
export function letterFacts(m: { visit?: string; no_visit?: boolean; gave_address?: boolean; address?: string; may_ring?: boolean }, now: number): string[] {
  return [
    m.visit ? say('talk.visit', { time: visitWords(m.visit, now) }) : '',
    m.no_visit ? say('talk.visit.off') : '',
    (m.gave_address ?? m.address) ? say('talk.address.given') : '',
    m.may_ring === undefined ? '' : say(m.may_ring ? 'talk.ring.given' : 'talk.ring.withdrawn'),
  ].filter(Boolean);
}
