import 'fake-indexeddb/auto';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Desk } from './desk.svelte';
import { Session } from '../session/session.svelte';

/** A station that accepts every socket and sends welcome. */
class Welcoming {
  onopen: (() => void) | null = null;
  onmessage: ((m: { data: string }) => void) | null = null;
  readyState = 1;
  constructor() {
    setTimeout(() => {
      this.onopen?.();
      const session = { id: 'li', name: '李静', roles: ['dispatcher'], home: 'post' };
      this.onmessage?.({ data: JSON.stringify({ type: 'welcome', station: 'post', session, kiosk: false, cursors: {}, server_time: new Date().toISOString() }) });
    }, 0);
  }
  send(): void {}
  close(): void {}
}

const tables: Record<string, unknown> = {
  '/v1/rules': { categories: [{ id: 'help', name: { zh: '求助', en: 'Help' } }], skills: [] },
  '/v1/grids': { version: 1, grids: [{ id: 'nanshi', name: '南石村' }], landmarks: [], outlines: [], note: '' },
  '/v1/stations': { stations: [] },
};

beforeEach(() => vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('sends the position with an answer, unless the person does not come', () => {
  const desk = new Desk('patrol', new Session('patrol'));
  const put = vi.spyOn(desk.outbox, 'put').mockReturnValue(new Promise(() => undefined));
  const place = { lon: 116.5, lat: 39.32 };
  desk.own.placing = true;
  desk.own.tapped(place);
  void desk.respond('i1', 'en_route');
  void desk.respond('i1', 'declined', 'far');
  expect(put.mock.calls.map((c) => c[2])).toEqual([{ kind: 'en_route', place }, { kind: 'declined', reason: 'far' }]);
});

// A single lost request leaves the connection up, and without tables nobody can raise an alert.
it('requests the tables again after a station was too slow', async () => {
  let slow = 2;
  vi.stubGlobal('WebSocket', Welcoming);
  vi.stubGlobal('fetch', (url: string) =>
    slow-- > 0 ? Promise.reject(new Error('timed out')) : Promise.resolve(new Response(JSON.stringify(tables[new URL(url, 'http://post').pathname]))),
  );
  const desk = new Desk('patrol', new Session('patrol'));
  desk.feed.open();
  await vi.advanceTimersByTimeAsync(1000);
  expect(desk.trouble).not.toBe('');
  await vi.advanceTimersByTimeAsync(3000);
  expect(desk.county.categories.map((c) => c.id)).toEqual(['help']);
  expect(['nanshi', 'gone'].map(desk.county.gridName)).toEqual(['南石村', 'gone']);
  expect(desk.trouble).toBe('');
  desk.feed.close();
});
