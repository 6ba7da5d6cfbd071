import type { BoxStatus, ModemTest, StationHealth, StationReport } from '../../lib/api/api';
import { isTrusted } from '../../lib/session/stationdirectory';
import { dayOf, hourOf, timeOf } from '../../lib/time/times';
import { chosen, type Key, say } from '../../words/words.svelte';

/** A box that was paired and never came counts too. */
export const hasBox = (s: StationHealth): boolean => s.state !== 'planned' || s.troubles.some((t) => t.code === 'never_came');

export const filters = {
  all: () => true,
  trouble: (s: StationHealth) => s.troubles.length > 0,
  silent: (s: StationHealth) => s.state === 'silent',
  up: (s: StationHealth) => s.state === 'up',
  unknown: (s: StationHealth) => s.state === 'unknown',
  older: (s: StationHealth) => Boolean(s.older ?? s.outdated),
  heavy: (s: StationHealth) => Boolean(s.report?.traffic_this_month ?? s.report?.traffic_last_month),
  planned: (s: StationHealth) => s.state === 'planned',
};

export const byPinyin = new Intl.Collator('zh', { numeric: true }).compare;

/** Keeps the station's order of urgency, and sorts those that are equally urgent by township and name. */
export function inOrder(stations: StationHealth[]): StationHealth[] {
  const groupOf = (s: StationHealth): string => `${s.troubles[0]?.code ?? ''} ${s.state} ${isTrusted(s.kind)}`;
  const groups = [...new Set(stations.map(groupOf))];
  const rank = (s: StationHealth): number => groups.indexOf(groupOf(s));
  return [...stations].sort((a, b) => rank(a) - rank(b) || byPinyin(a.township, b.township) || byPinyin(a.name, b.name));
}

/** Sorts by this month's traffic, then by last month's. Posts and centres come last: they carry far more, and seldom by SIM card. */
export function heaviestFirst(stations: StationHealth[]): StationHealth[] {
  const more = (a: StationHealth, b: StationHealth, month: 'traffic_this_month' | 'traffic_last_month'): number => (b.report?.[month] ?? 0) - (a.report?.[month] ?? 0);
  return [...stations].sort((a, b) => Number(isTrusted(a.kind)) - Number(isTrusted(b.kind)) || more(a, b, 'traffic_this_month') || more(a, b, 'traffic_last_month'));
}

/** Whether a station has every word of a search in its township, name, id or version. */
export function matches(s: StationHealth, search: string): boolean {
  const text = `${s.township}${s.name} ${s.id} ${s.report?.version ?? ''}`.toLowerCase();
  return search
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word));
}

/** A clock within so many seconds counts as right. */
const rightWithin = 5;

function lengthWords(s: number): string {
  const [key, unit]: [Key, number] = s < 120 ? ['health.seconds', 1] : s < 7200 ? ['health.minutes', 60] : s < 172_800 ? ['health.hours', 3600] : ['health.days', 86_400];
  return say(key, { n: Math.round(s / unit) });
}

/** In a dispute no clock is called right: a station that guesses the time compares its clock with itself. */
function clockWords(skew: number, disputed: boolean): string {
  if (Math.abs(skew) <= rightWithin) return disputed ? '' : say('health.clock.right');
  return say(skew > 0 ? 'health.clock.ahead' : 'health.clock.behind', { span: lengthWords(Math.abs(skew)) });
}

export const disputesTime = (s: Pick<StationHealth, 'troubles'>): boolean => s.troubles.some((t) => t.code === 'clock_disputed');

/** Seconds beyond which the county's time does not follow a post's clock by itself. */
const followsWithin = 600;

/** Whether a post's clock is far from the county's time. After a wrong confirmation that is so without any dispute. */
export const hasOtherTime = (s: StationHealth): boolean => Math.abs(s.clock_ahead ?? 0) > followsWithin;

/** How far the county's time would move, in one sentence. */
export function stepWords(seconds: number): string {
  if (Math.abs(seconds) <= rightWithin) return say('time.stays');
  return say(seconds > 0 ? 'time.forward' : 'time.back', { span: lengthWords(Math.abs(seconds)) });
}

const sizeWords = (bytes: number): string => (bytes < 2 ** 30 ? `${Math.floor(bytes / 2 ** 20)} MB` : `${(bytes / 2 ** 30).toFixed(1)} GB`);

function trafficWords(bytes: number | undefined): string {
  if (!bytes) return '';
  return bytes < 2 ** 20 ? say('health.traffic.little') : sizeWords(bytes);
}

function backupWords(r: StationReport): string {
  if (r.last_backup) return `${dayOf(r.last_backup)} ${hourOf(r.last_backup)}`;
  return r.backs_up ? say('health.backup.none') : '';
}

function modemWords(r: StationReport): string {
  if (r.modem !== 'works' || r.modem_speaks === undefined) return say(`health.device.${r.modem}`);
  return say(r.modem_speaks ? 'modem.speaks' : 'modem.mute');
}

/** Whether a station is in reach and has a modem. */
export const offersModemTest = (s: StationHealth): boolean => s.state === 'up' && (s.report?.modem ?? 'none') !== 'none';

/** What an admin can test with the phone in their hand. */
export type Tested = 'modem' | 'line';

/** Whether a station's telephone line waits for phrases to be recorded. */
export const lacksPhrases = (troubles: StationHealth['troubles']): boolean => troubles.some((t) => t.code === 'line_lacks_phrases');

function lineFacts({ line }: StationReport, troubles: StationHealth['troubles']): [Key, string][] {
  if (!line) return [];
  let state: Key = `health.device.${line.state}`;
  if (line.state === 'works' && !line.left_today) state = 'health.line.spent';
  if (lacksPhrases(troubles) && !troubles.some((t) => t.code === 'line_fails')) state = 'health.line.unused';
  return [
    ['health.line', say(state)],
    ['health.line.lines', say('health.line.calls', { n: line.lines })],
    ['health.line.left', say('health.line.calls', { n: line.left_today })],
  ];
}

/** How a test of a modem or line stands, in one sentence. */
export function modemVerdict(test: ModemTest): Key {
  const has = (state: string): boolean => test.steps.some((s) => s.state === state);
  if (test.running) return 'modem.running';
  if (has('failed')) return 'modem.failed';
  if (has('skipped')) return 'modem.stopped';
  return has('unsure') ? 'modem.unsure' : 'modem.passed';
}

function reportFacts(r: StationReport, troubles: StationHealth['troubles'], disputed: boolean): [Key, string][] {
  return [
    ['health.backup', backupWords(r)],
    ['health.version', r.version || say('health.version.none')],
    ['health.disk', say('health.disk.free', { size: sizeWords(r.disk_free) })],
    ['health.clock', clockWords(r.clock_skew, disputed)],
    ['health.certificate', r.certificate_until ? dayOf(r.certificate_until) : ''],
    ['health.modem', modemWords(r)],
    ['health.loudspeaker', say(`health.device.${r.loudspeaker}`)],
    ['health.kiosk', say(`health.kiosk.${r.kiosk}`)],
    ['health.traffic', trafficWords(r.traffic_this_month)],
    ['health.traffic.last', trafficWords(r.traffic_last_month)],
    ...lineFacts(r, troubles),
  ];
}

/** A station's troubles. An older station lists further problems among its warnings, where a newer one repeats its troubles. */
export function findingsOf({ troubles, warnings }: Pick<BoxStatus, 'troubles' | 'warnings'>): BoxStatus['warnings'] {
  return [...troubles.map((t) => t.text), ...warnings.filter((w) => !troubles.some((t) => t.text.en === w.en))];
}

/** What a station says of itself when an admin looks into it, as labels and words. */
export function boxFacts({ report, troubles, uptime }: BoxStatus): [Key, string][] {
  const facts: [Key, string][] = [
    ['maintenance.uptime', lengthWords(uptime)],
    ...reportFacts(report, troubles, disputesTime({ troubles })),
    ['maintenance.screens', String(report.screens)],
    ['maintenance.pending', String(report.pending)],
  ];
  return facts.filter(([, words]) => words);
}

/** What is known of a station, as labels and words. now is the time of the answer. */
export function factsOf(s: StationHealth, now: number, nameOf: (id: string) => string, disputed = false): [Key, string][] {
  if (s.state === 'planned') return [];
  const names = (s.via ?? []).map(nameOf).join(chosen.language === 'zh' ? '、' : ', ');
  const facts: [Key, string][] = [
    ['health.contact', s.state === 'up' ? say('health.contact.now') : timeOf(s.last_contact, now) || say('health.contact.never')],
    ['health.reach', names ? say('health.reach.via', { names }) : s.reach ? say(`health.reach.${s.reach}`) : ''],
    ...(s.report ? reportFacts(s.report, s.troubles, disputed) : []),
  ];
  return facts.filter(([, words]) => words);
}

/** A station repeats its report every five minutes; one that is older than this, in ms, is shown with its time. */
const freshFor = 7 * 60_000;

/** Why a station's details are missing or old; empty if they are current. cutOff is said of the station that answers. */
export function caveatOf(s: StationHealth, now: number, cutOff: boolean): string {
  if (s.state === 'unknown') return say(cutOff ? 'health.unknown.cut_off' : 'health.unknown.meeting');
  if (s.older) return say('health.older');
  if (!s.reported_at) return s.state === 'up' ? say('health.unreported') : '';
  return s.state !== 'up' || now - Date.parse(s.reported_at) > freshFor ? say('health.reported', { time: timeOf(s.reported_at, now) }) : '';
}
