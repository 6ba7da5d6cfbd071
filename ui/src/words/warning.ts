import type { WarningTerms, WarningView } from '../lib/api/api';
import { clock, timeOf } from '../lib/time/clock.svelte';
import { say } from './words.svelte';

/** 洪水红色预警. A drill is marked by whoever shows it. */
export const warningTitle = (terms: Pick<WarningTerms, 'hazard' | 'level'>): string =>
  say('warning.title', { hazard: say(`warning.hazard.${terms.hazard}`), level: say(`warning.level.${terms.level}`) });

/** 洪水预警, to stand beside the level's pill. */
export const warningKind = (terms: Pick<WarningTerms, 'hazard'>): string => say('warning.kind', { hazard: say(`warning.hazard.${terms.hazard}`) });

/** A real order to move, which nothing else may cover. */
export const isOrder = (w: WarningView | undefined): boolean => w?.state === 'open' && Boolean(w.terms.move) && !w.terms.drill;

export const hasChanged = (w: WarningView): boolean => w.state === 'open' && w.changed_at !== w.issued_at;

/** The title, and whether the warning is over or has changed. */
export function warningHeadline(w: WarningView): string {
  const title = warningTitle(w.terms);
  if (w.state !== 'open') return say(`warned.title.${w.state}`, { title });
  return hasChanged(w) ? say('warned.title.changed', { title }) : title;
}

/** What holds in spite of w: after its end every real warning that is open, and otherwise the orders to move. Empty: nothing. */
export function holdsWords(w: WarningView, all: WarningView[]): string {
  const holds = all.filter((other) => (w.state === 'open' ? isOrder(other) && !isOrder(w) : other.state === 'open' && !other.terms.drill));
  const titles = holds.map(({ terms }) => (terms.move ? say('warned.holds.move', { title: warningTitle(terms) }) : warningTitle(terms)));
  return titles.length ? say('warned.holds', { titles: titles.join(say('village.and')) }) : '';
}

/** What to do. The desk's own words may not say that people must move. */
export const adviceWords = ({ move, advice }: WarningTerms): string => (move ? say('warned.move') : '') + advice;

/** 02:10, with the date if it is not today. */
export const minuteWords = (at: string | number | undefined): string => timeOf(at, clock.now).slice(0, -3);

/** Who issued it and when. An order that has changed says its own time, too. */
export function issuedWords(w: WarningView): string {
  const [time, changed] = [minuteWords(w.terms.issued ? w.terms.issued * 1000 : w.issued_at), minuteWords(w.changed_at)];
  return say(hasChanged(w) ? 'warned.issued.changed' : 'warned.issued', { issuer: w.terms.issuer, time, changed });
}

/** Until when it holds, or since when it is over. */
export const untilWords = (w: WarningView): string => say(`warned.until.${w.state}`, { time: minuteWords(w.state === 'ended' ? w.changed_at : w.terms.until * 1000) });
