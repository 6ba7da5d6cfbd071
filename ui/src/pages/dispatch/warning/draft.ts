import type { WarningForecast, WarningTerms, WarningView, WarningVillage } from '../../../lib/api/api';
import { initials } from '../../../lib/county/initials';
import { fromInput, inputTime } from '../../../lib/time/times';
import { zh } from '../../../words/zh';

// The fields of the form with which a desk passes a warning on.

/** While a station is older, these go out as other, with their name before the advice. */
const laterHazards = ['sandstorm', 'drought', 'lightning', 'hail', 'frost', 'fog', 'haze', 'road_ice'] as const;
export const hazards = ['flood', 'flash_flood', 'rainstorm', 'landslide', 'typhoon', 'gale', 'snow', 'cold', 'heat', 'forest_fire', ...laterHazards, 'other'] as const;
export const levels = ['blue', 'yellow', 'orange', 'red'] as const;

const hour = 3_600_000;
/** A station takes no warning that lasts longer, in ms. */
export const longest = 7 * 24 * hour;

export type Fields = {
  /** Set by the first attempt to send, and kept for each retry. */
  id: string;
  hazard: WarningTerms['hazard'] | '';
  level: WarningTerms['level'] | '';
  issuer: string;
  advice: string;
  until: string;
  /** Of a change: those that are added. */
  villages: string[];
  removed: string[];
  /** A search for the villages that are called first. */
  first: string;
  move: boolean;
  calls: boolean;
  drill: boolean;
  /** Undefined until the desk has chosen. */
  askAgain?: boolean | undefined;
  issued?: string | undefined;
};

/** A recording, the words it was made for, and the station's answer once it has it. It does not outlive its form. */
export type Spoken = { wav?: Blob | undefined; words?: string; uploaded?: Promise<unknown>; taken?: { voice: string; forecast: WarningForecast } | undefined };

export const timeField = (at: number): string => inputTime(new Date(at).toISOString());
const seconds = (field: string): number => fromInput(field).getTime() / 1000;

/** The terms as the desk chose them. */
function asChosen(terms: WarningTerms): WarningTerms {
  const [, name, advice = ''] = /^（(.+?)）(.*)/s.exec(terms.advice) ?? [];
  const hazard = terms.hazard === 'other' && laterHazards.find((h) => zh[`warning.hazard.${h}`] === name);
  return hazard ? { ...terms, hazard, advice } : terms;
}

/** The fields of a change, or of a new warning that lasts a day. Nobody should send a kind or level that he did not choose. */
export function fieldsOf(terms: WarningTerms | undefined, issuer: string, now: number): Fields {
  const { hazard = '', level = '', advice = '', move = false, calls = false, drill = false } = terms ? asChosen(terms) : {};
  const until = timeField(terms ? terms.until * 1000 : Math.ceil(now / hour + 24) * hour);
  return { id: '', hazard, level, issuer: terms?.issuer ?? issuer, advice, until, villages: [], removed: [], first: '', move, calls, drill, askAgain: undefined, issued: undefined };
}

/** Villages that are moving must hear of another shelter, unless the desk says that the change is slight. */
export const asksAgain = (fields: Fields, before: WarningTerms): boolean => fields.askAgain ?? (before.move === true && fields.advice.trim() !== asChosen(before).advice);

/** Undefined until a kind and a level are chosen. usual is the time of issue unless the desk has set one, in seconds. */
export function termsOf({ hazard, level, issuer, advice, until, villages, move, calls, drill, issued }: Fields, usual: number): WarningTerms | undefined {
  if (!hazard || !level) return undefined;
  return { hazard, level, issuer: issuer.trim(), advice: advice.trim(), until: seconds(until), issued: issued ? seconds(issued) : usual, villages, move, calls, drill };
}

/** The telephone numbers in a warning's words. */
export const phonesIn = ({ issuer, advice }: Pick<Fields, 'issuer' | 'advice'>): string[] =>
  [...`${issuer}\n${advice}`.normalize('NFKC').matchAll(/(?:^|\D)(\d{3,4}[ -]\d{4}(?:[ -]?\d{3,4})?|\d{7,13})(?!\d)/g)].map((m) => m[1] ?? '');

/** A retry is answered with the warning of the first attempt, even if the form was changed in between. */
export function isAsSent(made: WarningView, sent: WarningTerms): boolean {
  const gist = (t: WarningTerms): string => JSON.stringify([t.hazard, t.level, t.issuer, t.advice, t.until, !t.move, !t.calls, !t.drill]);
  return gist(asChosen(made.terms)) === gist(asChosen(sent)) && made.tally?.villages === sent.villages?.length;
}

export interface Township {
  name: string;
  villages: WarningVillage[];
}

/** The villages by township, in the station's order. */
export function byTownship(villages: WarningVillage[]): Township[] {
  const names = [...new Set(villages.map((v) => v.township ?? ''))];
  return names.map((name) => ({ name, villages: villages.filter((v) => (v.township ?? '') === name) }));
}

/** Makes a search by name, township or initials. Several names may be given at once, as pasted from an order. */
export function searchOf(villages: WarningVillage[]): (typed: string) => WarningVillage[] {
  const index = villages.map((v) => ({ v, text: `${v.name} ${v.township ?? ''} ${initials(v.name)}`.toLowerCase() }));
  return (typed) => {
    const terms = typed.toLowerCase().split(/[\s,;，、；]+/).filter(Boolean);
    return terms.length ? index.filter(({ text }) => terms.some((t) => text.includes(t))).map(({ v }) => v) : villages;
  };
}
