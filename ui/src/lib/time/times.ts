// Screens show the county's time, whatever the machine's time zone: a kiosk computer may run in UTC. Only this file may
// read hours or days from a Date, or parse a text without a time zone.

/** The county's offset from UTC in ms, as alerts.ChinaTime: one zone without summer time. */
const zone = 8 * 3_600_000;
const dayLong = 86_400_000;

type Time = Date | string | number;

/** A Date whose UTC fields show the county's local time. */
const wall = (at: Time): Date => new Date(new Date(at).getTime() + zone);
const two = (n: number): string => String(n).padStart(2, '0');

/** A day as 2026-11-24. */
export const dayOf = (at: Time): string => wall(at).toISOString().slice(0, 10);

/** 08:00, with seconds 08:00:31. */
export const hourOf = (at: Time, seconds = false): string => wall(at).toISOString().slice(11, seconds ? 19 : 16);

/** 11-24. */
const dateOf = (at: Time): string => dayOf(at).slice(5);

/** The same time of day n days later. */
export const plusDays = (at: Time, n: number): Date => new Date(new Date(at).getTime() + n * dayLong);

/** The start of at's day. */
export function midnightOf(at: Time): Date {
  const d = wall(at);
  return new Date(Date.UTC(d.getUTCFullYear(), d.getUTCMonth(), d.getUTCDate()) - zone);
}

/** The start of at's week. */
export const mondayOf = (at: Time): Date => plusDays(midnightOf(at), -((wall(at).getUTCDay() + 6) % 7));

/** A time of day on at's day. */
export const onDay = (at: Time, hours: number, minutes = 0): Date => new Date(midnightOf(at).getTime() + (hours * 60 + minutes) * 60_000);

/** How many midnights lie between. */
export const daysBetween = (from: Time, to: Time): number => Math.round((midnightOf(to).getTime() - midnightOf(from).getTime()) / dayLong);

/** The value for a datetime-local input; empty if there is no time. */
export const inputTime = (at: string | undefined): string => (at ? `${dayOf(at)}T${hourOf(at)}` : '');

/** Parses the value of a date or datetime-local input; an invalid Date if it is empty. */
export const fromInput = (text: string): Date => new Date(`${text.includes('T') ? text : `${text}T00:00`}${zoneText}`);
const zoneText = `+${two(zone / 3_600_000)}:00`;

/** The weekday and the date: 1月2日周六, or Sat, Jan 2. */
export const weekdayOf = (at: Time, locale: string): string =>
  new Intl.DateTimeFormat(locale, { weekday: 'short', month: 'short', day: 'numeric', timeZone: 'UTC' }).format(wall(at));

/** 08:00–20:00; the end has its date if it is on a later day. */
export function slotTimes(from: string, until: string): string {
  const next = daysBetween(from, until) > 1 ? `${dateOf(until)} ` : '';
  return `${hourOf(from)}–${next}${hourOf(until)}`;
}

/** 11-24 22:00–06:00. */
export const flawTimes = (from: string, until: string): string => `${dateOf(from)} ${slotTimes(from, until)}`;

/** 12:08:31, with the date if it is not today. */
export function timeOf(at: string | number | undefined, now: number): string {
  if (at === undefined || Number.isNaN(new Date(at).getTime())) return '';
  const time = hourOf(at, true);
  return dayOf(at) === dayOf(now) ? time : `${dateOf(at)} ${time}`;
}
