import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ServerFrame } from './api';
import { longest, shortest, wait } from '../time/backoff';
import { closed, connectTimeout, deadAfter, Feed, heartbeat, homeCheckEvery } from './feed.svelte';

/** A socket whose server side the test plays. */
const pong: ServerFrame = { type: 'pong', server_time: '2026-01-01T00:00:00.000Z' };

class FakeSocket {
  static made: FakeSocket[] = [];
  readyState = 0;
  sent: { type: string }[] = [];
  onopen: (() => void) | null = null;
  onmessage: ((m: { data: string }) => void) | null = null;
  onclose: ((e: { code: number }) => void) | null = null;

  constructor(
    readonly url: string,
    readonly protocols: string[],
  ) {
    FakeSocket.made.push(this);
  }
  send(text: string): void {
    this.sent.push(JSON.parse(text) as { type: string });
  }
  close(): void {
    this.readyState = 3;
  }
  open(): void {
    this.readyState = 1;
    this.onopen?.();
  }
  say(frame: ServerFrame): void {
    this.onmessage?.({ data: JSON.stringify(frame) });
  }
  welcome(): void {
    this.open();
    const session = { id: 'li', name: '李静', roles: ['dispatcher'], home: 'xinzhuang' };
    const now = new Date().toISOString();
    this.say({ type: 'welcome', station: 'xinzhuang', session, kiosk: false, cursors: {}, server_time: now, spread_ms: 5000 });
  }
  end(code = 1006): void {
    this.readyState = 3;
    this.onclose?.({ code });
  }
}

let open: Feed[] = [];
const last = (): FakeSocket => FakeSocket.made[FakeSocket.made.length - 1] as FakeSocket;

function feed(stations = ['http://a'], random = 0): { feed: Feed; frames: ServerFrame[]; onSessionEnded: () => void; onBadHello: () => void } {
  const frames: ServerFrame[] = [];
  const onSessionEnded = vi.fn();
  const onBadHello = vi.fn();
  const made = new Feed({
    stations: () => stations,
    hello: () => ({ type: 'hello', token: 't', device: 'd', after: { yongqing: '1.2' }, heard: [], duty: true }),
    onFrame: (f) => frames.push(f),
    onSessionEnded,
    onBadHello,
    Socket: FakeSocket as unknown as new (url: string, protocols: string[]) => WebSocket,
    random: () => random,
  });
  open.push(made);
  return { feed: made, frames, onSessionEnded, onBadHello };
}

beforeEach(() => {
  vi.useFakeTimers();
  FakeSocket.made = [];
});
afterEach(() => {
  open.forEach((f) => f.close());
  open = [];
  vi.useRealTimers();
});

describe('back-off', () => {
  it('grows from half a second to fifteen, without an end', () => {
    expect(wait(1, 0)).toBe(shortest);
    expect(wait(1, 1)).toBe(1000);
    expect(wait(3, 1)).toBe(4000);
    expect(wait(50, 1)).toBe(longest);
    expect(wait(1e6, 0.5)).toBeLessThanOrEqual(longest);
  });
  it('is spread over the time that the station asked for, up to the longest delay', () => {
    expect(wait(1, 0, 5000)).toBe(shortest);
    expect(wait(1, 1, 5000)).toBe(5000);
    expect(wait(5, 1, 5000)).toBe(longest);
    expect(wait(1, 1, 1e9)).toBe(longest);
  });
});

describe('feed', () => {
  it('sends hello with its state, and is up after welcome', () => {
    const { feed: f, frames } = feed();
    f.open();
    expect(last().url).toBe('ws://a/v1/live');
    expect(last().protocols).toEqual(['hive.v4', 'hive.v3', 'hive.v2', 'hive.v1']);
    last().open();
    expect(last().sent).toEqual([expect.objectContaining({ type: 'hello', after: { yongqing: '1.2' } })]);
    expect(f.state).toBe('connecting');
    last().welcome();
    expect(f.state).toBe('up');
    expect(frames.map((x) => x.type)).toEqual(['welcome']);
  });

  it('passes on the incident in an alarm as a frame of its own, after the alarm', () => {
    const { feed: f, frames } = feed();
    f.open();
    last().welcome();
    const alarm = { type: 'alarm', incident: 'i', wave: 1 };
    const state = { type: 'incident', cell: 'yongqing', incident: { id: 'i' }, cursor: '1.2' };
    last().say({ ...alarm, state } as ServerFrame);
    expect(frames.slice(1)).toEqual([alarm, state]);
  });

  it('sends queued frames once after a reconnect', () => {
    const { feed: f } = feed();
    f.open();
    f.sendOrQueue({ type: 'receipt', incident: 'i', wave: 1, state: 'opened' });
    last().welcome();
    const receipts = (): number => last().sent.filter((s) => s.type === 'receipt').length;
    expect(receipts()).toBe(1);
    last().end();
    vi.advanceTimersByTime(longest);
    last().welcome();
    expect(receipts()).toBe(0);
  });

  it('sends pings, and counts as dead after 25 s of silence', () => {
    const { feed: f } = feed();
    f.open();
    last().welcome();
    vi.advanceTimersByTime(heartbeat);
    expect(last().sent.filter((x) => x.type === 'ping')).toHaveLength(1);
    last().say(pong);
    vi.advanceTimersByTime(deadAfter - 1);
    expect(f.state).toBe('up');
    vi.advanceTimersByTime(1);
    expect(f.state).toBe('down');
    expect(f.downSince).toBeGreaterThan(0);
  });

  it('gives up a socket without a welcome after 5 s', () => {
    const { feed: f } = feed();
    f.open();
    last().open();
    vi.advanceTimersByTime(connectTimeout);
    expect(f.state).toBe('down');
    vi.advanceTimersByTime(shortest);
    expect(FakeSocket.made).toHaveLength(2);
  });

  it('retries without a limit', () => {
    const { feed: f } = feed();
    f.open();
    for (let n = 0; n < 200; n++) {
      last().end();
      vi.advanceTimersByTime(shortest);
      expect(FakeSocket.made).toHaveLength(n + 2);
    }
    last().welcome();
    expect(f.state).toBe('up');
  });

  it.each(['online', 'focus', 'pageshow'])('retries at once on %s', (name) => {
    const { feed: f } = feed();
    f.open();
    last().end();
    expect(f.state).toBe('down');
    window.dispatchEvent(new Event(name));
    expect(FakeSocket.made).toHaveLength(2);
  });

  it('spreads reconnects over the time that the station asked for, also when the network returns', () => {
    const { feed: f } = feed(['http://a'], 0.5);
    f.open();
    last().welcome();
    last().end();
    window.dispatchEvent(new Event('online'));
    vi.advanceTimersByTime(2499);
    expect(FakeSocket.made).toHaveLength(1);
    vi.advanceTimersByTime(251);
    expect(FakeSocket.made).toHaveLength(2);
  });

  it('retries at once when the page becomes visible', () => {
    const { feed: f } = feed();
    f.open();
    last().end();
    document.dispatchEvent(new Event('visibilitychange'));
    expect(FakeSocket.made).toHaveLength(2);
  });

  it('uses another station while its own is unreachable, and returns after a lost connection', () => {
    const { feed: f } = feed(['http://a', 'http://b', 'http://c']);
    f.open();
    last().end();
    vi.advanceTimersByTime(shortest);
    expect(f.base).toBe('http://b');
    last().welcome();
    last().end();
    vi.advanceTimersByTime(shortest);
    expect(f.base).toBe('http://a');
  });

  it('keeps trying the first two of many stations, and reaches every other', () => {
    const { feed: f } = feed([...'abcdefghi'].map((s) => `http://${s}`));
    f.open();
    let tried = '';
    while (tried.length < 15) {
      tried += f.base.slice(-1);
      last().end();
      f.retryNow();
    }
    expect(tried).toBe('abcdeabfghabicd');
  });

  it('leaves a station that is shutting down', () => {
    const { feed: f } = feed(['http://a', 'http://b']);
    f.open();
    last().welcome();
    last().end(closed.goingDown);
    vi.advanceTimersByTime(shortest);
    expect(f.base).toBe('http://b');
  });

  it('stays away from its own station while that is drained for maintenance', async () => {
    let answer: object = { alive: true, draining: true };
    vi.stubGlobal('fetch', () => Promise.resolve(Response.json(answer)));
    const { feed: f } = feed(['http://a', 'http://b']);
    f.open();
    last().welcome();
    last().end(closed.goingDown);
    vi.advanceTimersByTime(shortest);
    last().welcome();
    const beat = async (): Promise<void> => {
      for (let ms = 0; ms < homeCheckEvery; ms += heartbeat) {
        await vi.advanceTimersByTimeAsync(heartbeat);
        last().say(pong);
      }
    };
    await beat();
    expect(f.base).toBe('http://b');
    answer = { alive: true };
    await beat();
    expect(f.base).toBe('http://a');
    vi.unstubAllGlobals();
  });

  it('renews the session when the station has ended it', () => {
    const { feed: f, onSessionEnded } = feed();
    f.open();
    last().welcome();
    last().end(closed.sessionEnded);
    expect(onSessionEnded).toHaveBeenCalledOnce();
    expect(f.state).toBe('down');
  });

  it('sends a complete hello after the station rejected one', () => {
    const { feed: f, onBadHello } = feed();
    f.open();
    last().open();
    last().end(closed.badHello);
    expect(onBadHello).toHaveBeenCalledOnce();
    vi.advanceTimersByTime(shortest);
    expect(FakeSocket.made).toHaveLength(2);
  });

  it('ignores frames from a socket that it has given up', () => {
    const { feed: f, frames } = feed();
    f.open();
    const old = last();
    old.welcome();
    old.end();
    vi.advanceTimersByTime(shortest);
    old.say(pong);
    expect(frames.map((x) => x.type)).toEqual(['welcome']);
    expect(f.state).toBe('connecting');
  });

  it('ignores invalid frames', () => {
    const { feed: f, frames } = feed();
    f.open();
    last().welcome();
    last().onmessage?.({ data: 'not json' });
    last().onmessage?.({ data: '{"no":"type"}' });
    expect(frames).toHaveLength(1);
    expect(f.state).toBe('up');
  });
});

describe('the list of stations', () => {
  const list = (...stations: object[]): ServerFrame => ({ type: 'stations', stations }) as ServerFrame;
  const patch = (...steps: object[]): ServerFrame => ({ type: 'stations_patch', patch: steps }) as ServerFrame;
  const [a, b, c] = [{ id: 'a', alive: true }, { id: 'b', alive: true }, { id: 'c', alive: true }];
  const goesDown = patch({ op: 'replace', path: '/stations/1/alive', value: false });

  function connected(): ReturnType<typeof feed> {
    const made = feed(['http://a', 'http://b']);
    made.feed.open();
    last().welcome();
    return made;
  }

  it('is passed on whole when a station goes down, is added or is removed', () => {
    const { frames } = connected();
    last().say(list(a, c));
    last().say(goesDown);
    last().say(patch({ op: 'add', path: '/stations/1', value: b }));
    last().say(patch({ op: 'remove', path: '/stations/2' }));
    const down = { ...c, alive: false };
    expect(frames.slice(1)).toEqual([list(a, c), list(a, down), list(a, b, down), list(a, b)]);
  });

  it('may come whole at any time, as from a station of an earlier release', () => {
    const { frames } = connected();
    for (const frame of [list(a, b), list(a, c), goesDown]) last().say(frame);
    expect(frames.slice(1)).toEqual([list(a, b), list(a, c), list(a, { ...c, alive: false })]);
  });

  it('is not patched across connections', () => {
    const { feed: f, frames } = connected();
    last().say(list(a, b));
    last().end(closed.goingDown);
    vi.advanceTimersByTime(shortest);
    last().welcome();
    last().say(goesDown);
    expect(frames.map((x) => x.type)).toEqual(['welcome', 'stations', 'welcome']);
    expect(f.state).toBe('down');
  });

  it('ends the connection if a patch does not fit', () => {
    const { feed: f } = connected();
    last().say(list(a));
    last().say(goesDown);
    expect(f.state).toBe('down');
  });
});
