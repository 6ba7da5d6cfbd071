import type { Handler } from '../lib/api/api';
import { dayOf, daysBetween, hourOf, weekdayOf } from '../lib/time/times';
import { roleName } from './roles.svelte';
import { chosen, isKey, say } from './words.svelte';

/** Somebody who works on a small matter, as its reporter knows him: by name, or else by role. */
export const handlerWords = (h: Handler): string => h.name ?? (h.role ? roleName(h.role) : say('talk.somebody'));

/** A day as people say it, by the county's clock: 明天, 1月2日. */
function spokenDay(at: string | Date, now: number): string {
  const ahead = daysBetween(now, at);
  if (ahead === 0 || ahead === 1) return say(ahead ? 'book.tomorrow' : 'book.today').toLowerCase();
  const [, month = 0, day = 0] = dayOf(at).split('-').map(Number);
  return chosen.language === 'en' ? weekdayOf(at, 'en') : say('talk.date', { month, day });
}

/** A deadline: its day, and the time only on that day itself. */
export const deadlineWords = (at: string, now: number): string => (daysBetween(now, at) === 0 ? visitWords(at, now) : spokenDay(at, now));

/** A time as people say it, by the county's clock: 今晚七点. */
export function visitWords(at: string | Date, now: number): string {
  const [hour = 0, minute = 0] = hourOf(at).split(':').map(Number);
  const part = hour < 10 ? 'early' : hour < 12 ? 'morning' : hour < 13 ? 'noon' : hour < 18 ? 'afternoon' : 'evening';
  const ahead = daysBetween(now, at);
  const day = spokenDay(at, now);
  if (chosen.language === 'en') return `${day} ${hourOf(at)}`;
  const short = `talk.day.${ahead}.${part}`;
  const time = minute % 30 ? `${hour % 12 || 12}${hourOf(at).slice(2)}` : say(minute ? 'talk.time.half' : 'talk.time', { hour: say('talk.hours').split(' ')[hour % 12] ?? '' });
  return (isKey(short) ? say(short) : day + say(`talk.part.${part}`)) + time;
}

/** What a message says besides its words. The address and the time are never part of it: each has one place. */
export function letterFacts(m: { visit?: string; no_visit?: boolean; gave_address?: boolean; address?: string; may_ring?: boolean }): string[] {
  return [
    m.visit ? say('talk.visit') : '',
    m.no_visit ? say('talk.visit.off') : '',
    (m.gave_address ?? m.address) ? say('talk.address.given') : '',
    m.may_ring === undefined ? '' : say(m.may_ring ? 'talk.ring.given' : 'talk.ring.withdrawn'),
  ].filter(Boolean);
}
