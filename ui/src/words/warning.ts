import type { WarningTerms, WarningView } from '../lib/api/api';
import { clock, timeOf } from '../lib/time/clock.svelte';
import { say } from './words.svelte';

/** 洪水红色预警. A drill is marked by whoever shows it. */
export const warningTitle = (terms: Pick<WarningTerms, 'hazard' | 'level'>): string =>
  say('warning.title', { hazard: say(`warning.hazard.${terms.hazard}`), level: say(`warning.level.${terms.level}`) });

/** 洪水预警, to stand beside the level's pill. */
export const warningKind = (terms: Pick<WarningTerms, 'hazard'>): string => say('warning.kind', { hazard: say(`warning.hazard.${terms.hazard}`) });

/** The title, and whether the warning is over. */
export const warningHeadline = (w: WarningView): string => (w.state === 'open' ? warningTitle(w.terms) : say(`warned.title.${w.state}`, { title: warningTitle(w.terms) }));

/** What to do. The desk's own words may not say that people must move. */
export const adviceWords = ({ move, advice }: WarningTerms): string => (move ? say('warned.move') : '') + advice;

/** 02:10, with the date if it is not today. */
export const minuteWords = (at: string | number | undefined): string => timeOf(at, clock.now).slice(0, -3);

/** Who issued it and when. An order that has changed says its own time, too. */
export function issuedWords(w: WarningView): string {
  const [time, changed] = [minuteWords(w.issued_at), minuteWords(w.changed_at)];
  return say(w.state === 'open' && changed !== time ? 'warned.issued.changed' : 'warned.issued', { issuer: w.terms.issuer, time, changed });
}

/** Until when it holds, or since when it is over. */
export const untilWords = (w: WarningView): string => say(`warned.until.${w.state}`, { time: minuteWords(w.state === 'ended' ? w.changed_at : w.terms.until * 1000) });
