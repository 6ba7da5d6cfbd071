import { midnightOf, plusDays } from '../lib/time/times';
import { dayWords } from '../words/phrases';

/** When a notice ends whose last day is so many days ahead. */
export const endAfter = (now: number, days: number): Date => plusDays(midnightOf(now), days + 1);

/** The last day on which something stands: midnight belongs to the day before. */
export const lastDayWords = (until: string | Date, now: number): string => dayWords(new Date(new Date(until).getTime() - 1), now);
