import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Shown } from '../api/api';
import { Problem, Unreachable } from '../api/client';
import { offset } from '../geo/geo';
import { areaOf, decode, noGround, united, type Ground } from '../geo/ground';
import { marksGround } from '../geo/stride';
import { forgetWalks, walksKey } from './storedwalks';
import { Walks } from './walks.svelte';

const start = { lon: 116.5001, lat: 39.3201 };
const search = (id: string, more: object = {}): Shown => ({ id, chase: {}, alarm: { open: true }, mine: { step: 'en_route' }, ...more }) as Shown;
const count = (ground: Ground): number => Math.round(areaOf(ground) / 598);

let incidents: Record<string, Shown>;
let station: { name: string; has: Record<string, Ground>; requests: number; fails?: Error | undefined };
let walks: Walks;
let north: number;

function load(person = 'lin'): Walks {
  return new Walks({
    person,
    incident: (id) => incidents[id],
    post: (path, body) => {
      station.requests++;
      if (station.fails) return Promise.reject(station.fails);
      const id = path.split('/')[3] ?? '';
      station.has[id] = united(station.has[id] ?? noGround, decode((body as { blocks?: string }).blocks ?? ''));
      return Promise.resolve({ kept_in: station.name });
    },
  });
}

/** Goes north in steps of so many metres and seconds. */
function go(steps: number, metres = 14, seconds = 10): void {
  for (let k = 0; k < steps; k++) {
    vi.advanceTimersByTime(seconds * 1000);
    walks.moved(offset(start, 0, (north += metres)));
  }
}

async function pass(seconds: number): Promise<void> {
  for (let k = 0; k < seconds; k++) {
    vi.advanceTimersByTime(1000);
    walks.review();
    await walks.send();
  }
}

beforeEach(() => {
  vi.useFakeTimers();
  localStorage.clear();
  [incidents, station, north] = [{ a: search('a') }, { name: 'first', has: {}, requests: 0 }, -14];
  walks = load();
});
afterEach(() => vi.useRealTimers());

it('marks and sends nothing without consent, and nothing of the way before it', async () => {
  go(10);
  await pass(20);
  expect([station.requests, localStorage.getItem(walksKey)]).toEqual([0, null]);
  walks.answer('a', true);
  go(1);
  expect(count(walks.ground('a'))).toBe(0);
  go(6);
  expect(count(walks.ground('a'))).toBe(4);

  walks.answer('a', false);
  go(10);
  await pass(200);
  expect([station.requests, count(load().ground('a')), load().agreed('a')]).toEqual([0, 0, false]);
});

it('leaves out driving, gaps, drift, and the way of who has withdrawn', () => {
  walks.answer('a', true);
  go(20, 12, 1);
  go(3, 200, 600);
  for (const drift of [4, -8, 8, -4]) go(1, drift);
  walks.moved(undefined);
  go(1);
  incidents['a'] = search('a', { mine: { step: 'released' } });
  go(10);
  expect(count(walks.ground('a'))).toBe(0);
});

it('takes only exact positions of the device', () => {
  expect([{ accuracy: 30 }, { accuracy: 31 }, { by_hand: true }].map((f) => marksGround({ at: 0, ...f }))).toEqual([true, false, false]);
});

it('keeps ground over a lost link and a reload, and sends all again to a station that has lost it', async () => {
  walks.answer('a', true);
  station.fails = new Unreachable();
  go(7);
  await pass(20);
  walks = load();
  station.fails = undefined;
  await pass(1);
  expect(count(station.has['a'] ?? noGround)).toBe(4);

  station = { name: 'restarted', has: {}, requests: 0 };
  walks.reconnected();
  await pass(60);
  expect([count(station.has['a'] ?? noGround), station.requests]).toEqual([4, 2]);
});

it('deletes everything at the end of the alarm', async () => {
  walks.answer('a', true);
  go(7);
  incidents['a'] = search('a', { alarm: { open: false } });
  await pass(1);
  expect([localStorage.getItem(walksKey), station.requests]).toEqual([null, 0]);
});

it.each([
  ['ended', 409, false],
  ['unknown_incident', 404, false],
  ['no_route', 404, true],
])('after a reload without the incident, a station answers %s', async (code, status, kept) => {
  walks.answer('a', true);
  go(7);
  [incidents, station.fails] = [{}, new Problem(status, { code })];
  walks = load();
  await pass(1);
  expect(localStorage.getItem(walksKey) !== null).toBe(kept);
});

it('deletes the ground of who leaves, and any that is three days old', () => {
  load('gao').answer('a', true);
  walks.answer('a', true);
  forgetWalks('lin');
  expect([load('lin').agreed('a'), load('gao').agreed('a')]).toEqual([undefined, true]);
  vi.advanceTimersByTime(72 * 3_600_000);
  load();
  expect(localStorage.getItem(walksKey)).toBeNull();
});

it('goes on after a merge, and sends each part to the incident that it was walked for', async () => {
  walks.answer('a', true);
  go(7);
  incidents = { a: search('a', { alarm: { open: false }, mine: { merged_into: 'b' } }), b: search('b') };
  await pass(1);
  go(1, 500, 600);
  go(2);
  await pass(20);
  expect([station.has['a'], station.has['b'], walks.ground('b')].map((g) => count(g ?? noGround))).toEqual([4, 2, 6]);
  incidents['b'] = search('b', { alarm: { open: false } });
  await pass(1);
  expect(localStorage.getItem(walksKey)).toBeNull();
});
