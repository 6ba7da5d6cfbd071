import { say } from '../../words/words.svelte';
import type { Rest } from '../api/api';
import { dayOf, fromInput, hourOf, plusDays } from '../time/times';

/** Quiet hours and days off as the form's inputs hold them. */
export interface RestFields {
  quiet: boolean;
  from: string;
  until: string;
  /** 0 is Sunday. */
  days: number[];
  /** The last day of rest; empty if there is none. */
  away: string;
}

/** What the form proposes as quiet hours. */
const [nightFrom, nightUntil] = ['22:00', '06:00'];

/** When a rest "until" ends, in ms; undefined if there is none, or it has passed. */
export function awayEnd(rest: Rest, now: number): number | undefined {
  const end = Date.parse(rest.away_until ?? '');
  return end > now ? end : undefined;
}

export function fieldsOf(rest: Rest, now: number): RestFields {
  const end = awayEnd(rest, now);
  return { quiet: Boolean(rest.quiet_from), from: rest.quiet_from ?? nightFrom, until: rest.quiet_until ?? nightUntil, days: [...(rest.days_off ?? [])], away: end ? dayOf(end - 1) : '' };
}

/** A rest of some hours keeps its end as long as the form's date is left alone. */
export function restOf(f: RestFields, was: Rest, now: number): Rest {
  const rest: Rest = { ...(f.quiet ? { quiet_from: f.from, quiet_until: f.until } : {}), days_off: [...f.days] };
  if (!f.away) return rest;
  const kept = f.away === fieldsOf(was, now).away ? was.away_until : undefined;
  return { ...rest, away_until: kept ?? plusDays(fromInput(f.away), 1).toISOString() };
}

/** Says why the telephone is silent now; resting is the station's reason. */
export function restingWords(resting: string, rest: Rest, now: number): string {
  if (resting === 'quiet_hours') return say('rest.now.quiet', { time: rest.quiet_until ?? '' });
  const end = awayEnd(rest, now);
  return end ? say('rest.now.away', { time: `${dayOf(end).slice(5)} ${hourOf(end)}` }) : say('rest.now.day');
}
