import 'fake-indexeddb/auto';
import { flushSync } from 'svelte';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Hello, ServerFrame, Shown } from '../api/api';
import { batchFor } from '../time/batch';
import { Desk } from './desk.svelte';
import { Session } from '../session/session.svelte';

/** A socket whose station the test plays. */
class Socket {
  static last: Socket;
  onopen?: () => void;
  onmessage?: (m: { data: string }) => void;
  sent: unknown[] = [];
  constructor() {
    Socket.last = this;
  }
  send(text: string): void {
    this.sent.push(JSON.parse(text));
  }
}

const facts = { category: 'fire', grade: 1, card: { what: 'a fire' }, place: { grid: 'hancun' }, drill: false, provisional: false } as const;
const shown = (id: string, n: number, more: Partial<Shown> = {}): Shown => ({ id, note: `${n}`, status: 'reported', alarm: { open: true }, ...facts, ...more }) as Shown;
const state = (id: string, n: number, more?: Partial<Shown>) => ({ type: 'incident', cell: 'c', cursor: `1.${n}`, incident: shown(id, n, more) }) as const;

/** As in a browser, the screen is brought up to date after each message. */
function say(frame: ServerFrame): void {
  Socket.last.onmessage?.({ data: JSON.stringify(frame) });
  flushSync();
}

async function pause(): Promise<void> {
  await vi.advanceTimersByTimeAsync(batchFor);
  flushSync();
}

let desk: Desk;
/** What a screen has drawn, each time. */
let drawn: string[];
let unmount: () => void;

// Each test begins right after a burst of 200 changes, and no timer has run since.
beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', Socket);
  vi.stubGlobal('fetch', () => new Promise(() => undefined));
  localStorage.clear();
  desk = new Desk('patrol', new Session('patrol'));
  desk.feed.open();
  drawn = [];
  unmount = $effect.root(() => {
    $effect(() => void drawn.push([...desk.county.incidents.values()].map((i) => `${i.id}${i.note}`).join()));
  });
  for (let n = 1; n <= 200; n++) say(state('a', n));
});
afterEach(() => {
  unmount();
  desk.feed.close();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('draws the first frame of a burst at once, and all others together', async () => {
  expect(drawn).toEqual(['a1']);
  await pause();
  say(state('a', 201));
  expect(drawn).toEqual(['a1', 'a200', 'a201']);
});

it('rings an alarm and shows its incident without a timer', () => {
  say({ type: 'alarm', incident: 'b', wave: 1, ...facts, state: state('b', 201) });
  expect(desk.alarms.ringing.map((r) => r.frame.incident)).toEqual(['b']);
  expect(drawn).toEqual(['a1', 'a200,b201']);
});

it('rings an order and shows its incident without a timer', () => {
  say(state('b', 201, { mine: { assigned: true, order: 'o1' } }));
  expect(desk.alarms.ringing.map((r) => r.order)).toEqual(['o1']);
  expect(drawn).toEqual(['a1', 'a200,b201']);
});

it('does not bring back an incident that was withdrawn', async () => {
  say({ type: 'withdrawn', incident: 'a' });
  await pause();
  expect(drawn).toEqual(['a1', '']);
});

it('does not undo what a later request has loaded', async () => {
  await desk.county.loadIncident({ get: <T>() => Promise.resolve(shown('a', 201) as T) }, 'a');
  await pause();
  expect(desk.county.incidents.get('a')?.note).toBe('201');
});

it.each(['loadIncident', 'loadWaiting', 'loadByNumber'] as const)('does not let a slow %s undo the frames that overtook it', async (load) => {
  const stale = shown('a', 200, { led_to: [] });
  const overtakenBy = (frame: ServerFrame) => ({ get: async <T>() => (say(frame), { ...stale, incidents: [stale] } as T) });
  await desk.county[load](overtakenBy(state('a', 201)), 'a');
  expect(desk.county.incidents.get('a')).toMatchObject({ note: '201', led_to: [] });
  await desk.county[load](overtakenBy({ type: 'withdrawn', incident: 'a' }), 'a');
  expect(desk.county.incidents.has('a')).toBe(false);
});

it('goes on after the last frame on a new connection', () => {
  desk.feed.reconnect();
  Socket.last.onopen?.();
  expect((Socket.last.sent[0] as Hello).after).toEqual({ c: '1.200' });
});

it('leaves no cursor to the person who takes over', async () => {
  desk.county.reloadAll();
  await pause();
  expect(desk.county.cursors).toEqual({});
});
