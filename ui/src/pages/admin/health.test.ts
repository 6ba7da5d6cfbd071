import { expect, test } from 'vitest';
import type { StationHealth, StationReport } from '../../lib/api/api';
import { say } from '../../words/words.svelte';
import { caveatOf, factsOf, filters, heaviestFirst, inOrder } from './health';

const station = (name: string, more: Partial<StationHealth> = {}): StationHealth => ({ id: name, name, kind: 'village', township: '', state: 'planned', troubles: [], ...more });
const report: StationReport = { version: '', disk_level: 'roomy', disk_free: 0, clock_skew: 0, modem: 'none', loudspeaker: 'none', kiosk: 'off', screens: 0, open: 0, behind: 0, pending: 0, memory: 0 };
const reporting = (name: string, more: Partial<StationReport>): StationHealth => station(name, { state: 'up', report: { ...report, ...more } });
const facts = (more: Partial<StationReport>) => new Map(factsOf(reporting('a', more), 0, String));

test('equally urgent stations are sorted by pinyin', () => {
  const [an, bei, zhang] = ['\u5b89', '\u5317', '\u5f20']; // by code point: bei, an, zhang
  const all = [station(zhang, { state: 'up' }), station(an, { township: bei }), station(bei, { township: an }), station(an, { township: an })];
  expect(inOrder(all).map((s) => s.township + s.name)).toEqual([zhang, an + an, an + bei, bei + an]);
});

test('only a station that makes backups shows its last one', () => {
  expect(facts({}).has('health.backup')).toBe(false);
  expect(facts({}).get('health.version')).toBe(say('health.version.none'));
  expect(facts({ backs_up: true }).get('health.backup')).toBe(say('health.backup.none'));
  expect(facts({ backs_up: true, last_backup: '2026-03-03T19:00:00Z' }).get('health.backup')).toBe('2026-03-04 03:00');
});

test('traffic is shown only for the months that a station has reported', () => {
  const months = (more: Partial<StationReport>) => [facts(more).get('health.traffic'), facts(more).get('health.traffic.last')];
  expect(months({})).toEqual([undefined, undefined]);
  expect(months({ traffic_this_month: 5 })).toEqual([say('health.traffic.little'), undefined]);
  expect(months({ traffic_this_month: 480 * 2 ** 20, traffic_last_month: 2.5 * 2 ** 30 })).toEqual(['480 MB', '2.5 GB']);
});

test('the heaviest box comes first, and posts last', () => {
  const post: StationHealth = { ...reporting('post', { traffic_this_month: 900 }), kind: 'police_post' };
  const all = [post, reporting('older', {}), reporting('silent', { traffic_last_month: 50 }), reporting('light', { traffic_this_month: 9 }), reporting('heavy', { traffic_this_month: 10 })];
  expect(heaviestFirst(all.filter(filters.heavy)).map((s) => s.id)).toEqual(['heavy', 'light', 'silent', 'post']);
});

test('an unknown station says why', () => {
  const unknown = station('a', { state: 'unknown' });
  expect([false, true].map((cutOff) => caveatOf(unknown, 0, cutOff))).toEqual([say('health.unknown.meeting'), say('health.unknown.cut_off')]);
});
