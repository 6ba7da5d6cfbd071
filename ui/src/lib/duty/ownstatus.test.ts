import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { ClientFrame } from '../api/api';
import { clock } from '../time/clock.svelte';
import { OwnStatus } from './ownstatus.svelte';

const [lon, lat] = [116.5, 39.32];
let watch: { found: (p: unknown) => void; failed: (e: unknown) => void } | undefined;
let sent: ClientFrame[];
let underWay: boolean;
let own: OwnStatus;

const find = (accuracy = 10): void => watch?.found({ coords: { longitude: lon, latitude: lat, accuracy } });

function load(): void {
  own = new OwnStatus('test', { send: (f) => void sent.push(f), underWay: () => underWay, grids: () => [{ place: { lon, lat } }] });
  own.start();
  own.welcomed(true);
}

function pass(minutes: number): void {
  vi.advanceTimersByTime(minutes * 60_000);
  clock.set(new Date().toISOString());
}

function show(state: string): void {
  vi.spyOn(document, 'visibilityState', 'get').mockReturnValue(state as DocumentVisibilityState);
  document.dispatchEvent(new Event('visibilitychange'));
}

beforeEach(() => {
  vi.useFakeTimers();
  localStorage.clear();
  sessionStorage.clear();
  [sent, underWay] = [[], false];
  vi.stubGlobal('isSecureContext', true);
  const watchPosition = (found: () => void, failed: () => void): number => ((watch = { found, failed }), 1);
  vi.stubGlobal('navigator', { geolocation: { watchPosition, clearWatch: () => (watch = undefined) } });
  load();
  own.follow();
});

afterEach(() => {
  own.stop();
  vi.restoreAllMocks();
  vi.useRealTimers();
});

it('reports the accuracy, except to a station that would refuse it', () => {
  find(849.6);
  expect(own.place).toEqual({ lon, lat, radius: 850 });
  expect(own.exact).toBeUndefined();
  expect(sent.pop()).toMatchObject({ accuracy: 850, age: 0 });
  own.welcomed(false);
  find();
  expect(sent).toEqual([{ type: 'position', place: { lon, lat } }]);
});

it.each([
  ['too vague', lon, lat, 35_000],
  ['at 0, 0', 0, 0, 10],
  ['far from the county', 121.47, 31.23, 10],
])('counts nothing from a position that is %s, but tells the station', (_, longitude, latitude, accuracy) => {
  find();
  expect(own.exact).toEqual({ lon, lat });
  watch?.found({ coords: { longitude, latitude, accuracy } });
  expect([own.fix, own.at, own.exact, own.place, own.lastPoint].filter(Boolean)).toEqual([]);
  expect(sent.pop()).toMatchObject({ place: { lon: longitude, lat: latitude }, accuracy });
});

it('takes a tap on the map only when asked to, and calls it so', () => {
  find();
  own.tapped({ lon: 116.51, lat });
  expect([own.at, own.following]).toEqual([{ lon, lat }, true]);
  own.placing = true;
  own.tapped({ lon: 116.51, lat });
  expect([own.place, watch]).toEqual([{ lon: 116.51, lat }, undefined]);
  expect(sent.pop()).toMatchObject({ by_hand: true });
  pass(11);
  expect(own.place).toBeUndefined();
});

it('sends a walk every five seconds and its last step, and a leap at once', () => {
  const step = (metres: number): void => watch?.found({ coords: { longitude: lon, latitude: lat + metres / 111_195, accuracy: 10 } });
  for (let second = 0; second < 12; second++) {
    step(second);
    vi.advanceTimersByTime(1000);
  }
  expect(sent).toHaveLength(3);
  vi.advanceTimersByTime(3000);
  expect(sent.pop()).toMatchObject({ place: { lat: lat + 11 / 111_195 } });
  step(200);
  expect(sent.pop()).toMatchObject({ place: { lat: lat + 200 / 111_195 } });
});

it('keeps the position of a phone that stands still fresh', () => {
  find();
  pass(10);
  expect(own.at).toEqual({ lon, lat });
  expect(sent).toHaveLength(31);
});

it.each([
  ['the page is hidden', () => show('hidden')],
  ['the device has lost it', () => watch?.failed({ code: 2, PERMISSION_DENIED: 1 })],
  ['the phone has slept', () => vi.setSystemTime(Date.now() + 3_600_000)],
])('lets the position age when %s, until the device finds it again', (_, happen) => {
  find();
  happen();
  pass(3);
  show('visible');
  expect([own.place, sent.length]).toEqual([undefined, 1]);
  find();
  expect(own.at).toEqual({ lon, lat });
});

it('follows again after a reload, and tells the age of the position from before', () => {
  find();
  own.stop();
  pass(5);
  load();
  expect([own.following, own.place]).toEqual([true, undefined]);
  expect(sent.pop()).toMatchObject({ age: 300, by_hand: false });
});

it('follows off duty only on the way to an alarm, and again on duty', () => {
  underWay = true;
  own.setDuty(false);
  expect(own.following).toBe(true);
  underWay = false;
  pass(1);
  expect(own.following).toBe(false);
  own.setDuty(true);
  expect(own.following).toBe(true);
});
