import type { Category, Cell, Place, Point, ProblemBody, Question, StationInfo, Text } from '../lib/api/api';
import { bearing, compassOf, distance, nearest, pointOf } from '../lib/geo/geo';
import { shortNumber } from '../lib/incident/number';
import { ageOf } from '../lib/time/clock.svelte';
import { daysBetween, hourOf, weekdayOf } from '../lib/time/times';
import { formerWords, stepAsDone } from './former.svelte';
import { roleWords } from './roles.svelte';
import { isMissing } from './texts';
import { levelReason } from './village';
import { chosen, isKey, type Key, problemInEnglish, say, sayName, unnamed } from './words.svelte';
import type { Way } from '../lib/incident/way';

/** A ring of at least this radius means everybody (alerts.CountyRing), in metres. */
const countyRing = 1e6;

/** Below this distance the text says "near" instead of a direction, in metres. */
const nearMetres = 60;

export function distanceWords(metres: number): string {
  if (metres < 950) return say('geo.metres', { n: Math.round(metres / 10) * 10 });
  return say('geo.km', { n: Number((metres / 1000).toFixed(metres < 9950 ? 1 : 0)) });
}

/** How far apart two reports are. A distance within their uncertainty was not measured, so it is not given. */
export function apartWords({ metres, unsure }: { metres: number; unsure: number }): string {
  return metres <= unsure ? say('similar.area') : distanceWords(metres);
}

export function bearingWords(degrees: number): string {
  return say(`geo.${compassOf(degrees)}`);
}

/** "距辛屯站 2.3 公里 东北": where `to` lies as seen from a named point. */
export function fromWords(what: string, from: Point, to: Point): string {
  const metres = distance(from, to);
  if (metres < nearMetres) return say('geo.near', { what });
  return say('geo.from', { what, distance: distanceWords(metres), bearing: bearingWords(bearing(from, to)) });
}

/** A grid's name; its last one if the territory no longer has it, and gridName therefore returns its id. Empty if none is known. */
export function gridWords(id: string, gridName: (id: string) => string): string {
  const name = gridName(id);
  return name === id ? (formerWords('area', id) ?? '') : name;
}

/** A place in words: its grid, unless its own description names that, and the description. */
export function placeWords(place: Place | undefined, gridName: (id: string) => string): string {
  if (!place) return say('geo.unknown');
  const words = place.words ?? '';
  const grid = place.grid ? gridWords(place.grid, gridName) : '';
  const named = words.includes(grid) || (words.length > 1 && grid.startsWith(words)); // the village alone, if the report gave no place
  const own = [named && !isMissing(words) ? '' : grid, isMissing(words) ? '' : words].filter(Boolean).join(' ');
  return own || (pointOf(place) ? '' : say('geo.unknown'));
}

/** The place as seen from the nearest station. */
export function stationWords(place: Place | undefined, stations: StationInfo[]): string {
  const at = pointOf(place);
  const near = at && nearest(at, stations);
  return at && near?.thing.place ? fromWords(near.thing.name, near.thing.place, at) : '';
}

export function ringWords(ring: number): string {
  return ring >= countyRing ? say('geo.everyone') : say('geo.within', { distance: distanceWords(ring) });
}

export function ageWords(seconds: number): string {
  if (seconds < 100) return say('age.s', { n: Math.floor(seconds) });
  if (seconds < 100 * 60) return say('age.m', { n: Math.floor(seconds / 60) });
  if (seconds < 48 * 3600) return say('age.h', { n: Math.floor(seconds / 3600) });
  return say('age.d', { n: Math.floor(seconds / 86400) });
}

/** The age of at in a text with {age}, such as "3 分钟前"; empty while the time is not known. */
export function sayAge(key: Key, at: string | number | undefined, now: number): string {
  const seconds = ageOf(at, now);
  return seconds === undefined ? '' : say(key, { age: ageWords(seconds) });
}

/** A day as today, tomorrow, or weekday and date. */
export function dayWords(day: Date, now: number): string {
  const ahead = daysBetween(now, day);
  const date = weekdayOf(day, chosen.language === 'zh' ? 'zh-CN' : 'en');
  if (ahead === 0) return `${say('book.today')} ${date}`;
  return ahead === 1 ? `${say('book.tomorrow')} ${date}` : date;
}

/** A time or a span, in minutes. */
export function spanWords(at: string, until: string | undefined, now: number): string {
  const from = `${dayWords(new Date(at), now)} ${hourOf(at)}`;
  if (!until) return from;
  return daysBetween(at, until) > 0 ? `${from} – ${spanWords(until, undefined, now)}` : `${from}–${hourOf(until)}`;
}

export function officialWords(c: Category | undefined, id: string): string {
  if (id === 'stored:sealed') return say('patrol.stored.sealed');
  if (id === 'sealed:elsewhere') return say('category.veiled');
  if (id === 'village:notice') return say('bulletin.notices'); // it has no row in the rules
  return c ? c.name[chosen.language] : (formerWords('category', id) ?? say('name.category'));
}

/** A category as a villager would say it; the county's name for one that is not shipped. */
export function plainWords(c: Category | undefined, id: string): string {
  const key = `plain.${id}`;
  return isKey(key) ? say(key) : officialWords(c, id);
}

/** An incident's category on a live screen: what the villager pressed in place of office words, unless the county has renamed it. */
export function categoryWords(c: Category | undefined, id: string): string {
  const [name, shipped] = [officialWords(c, id), `official.${id}`];
  return isKey(shipped) && say(shipped) === name ? plainWords(c, id) : name;
}

/** What the person who reported is called: one name for an alarm or a matter of the police, another for a small matter. */
export const reporterWords = (c: Category | undefined): string => say(c && !c.alarm && (c.grade === 4 || c.level === 'village') ? 'name.complainant' : 'name.caller');

/** A cell by its townships; the home cell has all that belong to no other cell. */
export function cellWords(c: Cell): string {
  if (c.townships.length) return c.townships.join(' · ');
  return say(c.home ? 'dispatch.cell.rest' : 'name.cell');
}

export function cellName(cells: readonly Cell[], id: string): string {
  const cell = cells.find((c) => c.cell === id);
  return cell ? cellWords(cell) : say('name.cell');
}

export function stationName(stations: readonly Pick<StationInfo, 'id' | 'name'>[], id: string): string {
  const known = stations.find((s) => s.id === id);
  if (known) return known.name;
  // A village's boxes have the ids ID, ID-2, ID-3 and so on.
  const first = (box: string): string => box.replace(/-\d+$/, '');
  const [village, ...others] = stations.filter((s) => [id, first(id)].includes(first(s.id)));
  return village && !others.length ? say('name.station.former', { name: village.name }) : id && say('name.station');
}

/** The label of a code, step or result of a category. */
export function codedWords(list: readonly { id: string; name: Text }[] | undefined, id: string): string {
  return list?.find((c) => c.id === id)?.name[chosen.language] ?? unnamed(id);
}

/** How an incident was resolved. Where a category has no codes, the dispatcher types one. */
export const codeWords = (c: Category | undefined, code: string): string => (c && !c.codes?.length ? code : codedWords(c?.codes, code));

/** A step that was done, and its result. */
export function doneWords(c: Category | undefined, s: { step: string; result?: string | undefined; at: string }): [string, string] {
  const row = stepAsDone(c, s);
  return [codedWords(row && [row], s.step), codedWords(row?.results, s.result ?? '')];
}

/** An answer: the label of a choice, or what was typed. */
export const answerWords = (q: Question | undefined, answer: string): string => (q && !q.choices?.length ? answer : codedWords(q?.choices, answer));

/** A missing requirement, sent by stations as "what: which". */
export function missingWords(missing: string, c?: Category): string {
  const [what = '', ...rest] = missing.split(': ');
  const which = rest.join(': ');
  if (what === 'verdict') return say('course.lacks.verdict', { who: partyWords(which) });
  if (what === 'step' && which.includes(' ')) return takesWords('code', which) ?? missing;
  if (what === 'step') return stepWords(which, c);
  if (what === 'matter') return say('handover.lacks.incident');
  if (what === 'matters') return say('handover.lacks.incidents', { n: which });
  if (what === 'evidence') return say('course.lacks.evidence', { what: sayName('evidence', which) });
  if (what === 'handles') return say('lacks.handles', { roles: roleWords(which.split(', ')) });
  return takesWords(what, which) ?? missing;
}

/** A step's name. If the category is not loaded, a general text replaces the code. */
function stepWords(id: string, c?: Category): string {
  const row = c?.steps?.find((s) => s.id === id);
  return row ? say('course.lacks.step', { what: row.name[chosen.language] }) : say('desk.first.some');
}

/** Requirements besides steps and evidence; undefined if there is no text for them. */
function takesWords(what: string, which: string): string | undefined {
  const list = which.split(', ');
  const first = which.split(' ')[0] ?? '';
  switch (what) {
    case 'roles':
      return say('lacks.roles', { roles: roleWords(list) });
    case 'stations':
      return say('lacks.stations', { stations: list.map((k) => sayName('post', k)).join(' · ') });
    case 'from':
      return say('lacks.from', { statuses: list.map((s) => sayName('status', s)).join(' · ') });
    case 'calls': {
      const [n = '', of = ''] = which.match(/\d+/g) ?? [];
      return say('lacks.calls', { n, of });
    }
    case 'review':
      return say('review.lacks');
    case 'due':
      return say('lacks.due');
    case 'department':
      return say('lacks.department');
    case 'into':
      return say('lacks.into', { n: shortNumber(first) });
    case 'merge':
      return sayName('similar.loses', first);
    case 'archived':
      return say('lacks.archived', { n: shortNumber(first) });
    case 'code':
    case 'question':
    case 'answer':
    case 'result':
    case 'party':
      return say('lacks.unknown');
  }
  return undefined;
}

/** Why something was refused, in the screen's language, and what is missing. */
export function whyWords(problem: ProblemBody = {}, c?: Category): string {
  const missing = (problem.missing ?? []).map((m) => missingWords(m, c));
  return [refusalWords(problem), ...new Set(missing)].join(' · ');
}

/** A verdict in a live frame has no Chinese, and neither have most problems of an older station. */
export function refusalWords({ code = '', zh, detail, title, do: advice }: ProblemBody): string {
  if (zh && chosen.language === 'zh') return zh;
  if (zh && detail && !advice) return detail; // it includes the advice
  const verdict = `why.${code}`;
  if (isKey(verdict)) return say(verdict);
  return problemInEnglish(code) ?? say('why.other', { said: detail ?? title ?? code });
}

/** A party that rates the outcome: the reporter, or one named by a label. */
export function partyWords(party: string): string {
  if (party.startsWith('reporter:')) return say('similar.party', { n: shortNumber(party.slice('reporter:'.length)) });
  return party === 'reporter' ? say('course.reporter') : party;
}

/** Means of travel, the slowest first, as in the county's table of speeds. */
export const travels = ['slow_foot', 'foot', 'bicycle', 'e_trike', 'car'] as const;

export function travelWords(travel: string): string {
  const known = travels.find((t) => t === travel);
  return known ? say(`travel.${known}`) : travel;
}

/** "电动三轮 · 往南"; empty if neither is known. */
export function wayWords({ travel = '', heading = '' }: Way = {}): string {
  return [travelWords(travel), heading && say('way.heading', { heading: headingWords(heading) })].filter(Boolean).join(' · ');
}

export function headingWords(heading: string): string {
  return heading in { n: 1, ne: 1, e: 1, se: 1, s: 1, sw: 1, w: 1, nw: 1 }
    ? say(`geo.${heading as 'n'}`)
    : heading;
}

/** Reasons to decline are sent as codes, so that each screen can translate them. */
export const declineReasons = ['far', 'busy', 'unable', 'vehicle'] as const;

/** Reasons for which stations release people automatically. */
const releaseReasons = ['elsewhere', 'enough', 'over', 'left'] as const;

/** What somebody has answered. Whom a rule has released has not said that he left, so only the reason is given. */
export function responseWords(step: string, reason: string | undefined, alarmOpen: boolean): string {
  if (step === 'released' && reason === 'over' && alarmOpen) return say('released.recalled');
  const byRule = step === 'released' && releaseReasons.some((r) => r === reason);
  return [!byRule && sayName('stepped', step), reason && reasonWords(reason)].filter(Boolean).join(' · ');
}

export function reasonWords(reason: string): string {
  const known = declineReasons.find((r) => r === reason);
  const rule = releaseReasons.find((r) => r === reason);
  if (reason === 'support') return say('support.reason');
  if (rule) return say(`released.${rule}`);
  return known ? say(`patrol.decline.${known}`) : levelReason(reason);
}
