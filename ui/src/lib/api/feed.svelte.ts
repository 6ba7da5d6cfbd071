import type { ClientFrame, Hello, ServerFrame } from './api';
import { shortest, wait } from '../time/backoff';
import { Bases } from './patches';

/** The interval of pings in both directions, in ms. */
export const heartbeat = 10_000;
/** After this silence the connection counts as dead, in ms. */
export const deadAfter = 25_000;
/** How long a socket may take to open and to send welcome, in ms. */
export const connectTimeout = 5_000;

/** While connected to another station, how often the page checks whether its own is back, in ms. */
export const homeCheckEvery = 30_000;

/**
 * With hive.v2 an alarm may contain its incident's frame; hive.v3 adds patches and pages, and hive.v4 patches of the list of
 * stations. A station with an earlier program chooses an earlier one.
 */
const subprotocols = ['hive.v4', 'hive.v3', 'hive.v2', 'hive.v1'];

/** The station's websocket close codes that a page tells apart. */
export const closed = {
  slow: 4000,
  sessionEnded: 4001,
  badHello: 4002,
  goingDown: 4004,
} as const;

export type LinkState = 'idle' | 'connecting' | 'up' | 'down';

export interface FeedParts {
  /** Base URLs of the stations to try, the page's own first. */
  stations(): string[];
  hello(): Hello;
  /** Signs in at a station if it needs a token first; undefined if hello can be sent at once. */
  ensureToken?(base: string): Promise<void> | undefined;
  onFrame(frame: ServerFrame): void;
  /** The station no longer accepts the session. */
  onSessionEnded(): void;
  /** The station rejected the hello. */
  onBadHello(): void;
  Socket?: new (url: string, protocols: string[]) => WebSocket;
  random?: () => number;
}

/**
 * Feed owns the page's websocket. It detects a dead connection and reconnects without a limit on attempts, to another
 * station if the page's own is unreachable.
 */
export class Feed {
  state = $state<LinkState>('idle');
  /** When the last frame arrived, by this page's clock; 0 if none has. */
  lastMessageAt = $state(0);
  /** Since when the connection is down, by this page's clock; 0 while it is up. */
  downSince = $state(0);
  /** The base URL of the current station. */
  base = $state('');

  #socket: WebSocket | undefined;
  #attempt = 0;
  #stationIndex = 0;
  #spread = 0; // ms over which the station asked its clients to reconnect
  #retry: ReturnType<typeof setTimeout> | undefined;
  #deadline: ReturnType<typeof setTimeout> | undefined;
  #heartbeat: ReturnType<typeof setInterval> | undefined;
  #homeTimer: ReturnType<typeof setInterval> | undefined;
  #stop: (() => void) | undefined;
  #signingIn: object | undefined; // the sign-in that must finish before the next hello
  readonly #queued: ClientFrame[] = []; // sent with the next welcome

  constructor(private readonly parts: FeedParts) {
    this.base = parts.stations()[0] ?? '';
  }

  /** Opens the connection and keeps it open until close. */
  open(): void {
    if (this.#stop) return;
    this.#stop = this.#watchNetwork();
    this.downSince = Date.now();
    this.#connect();
  }

  close(): void {
    this.#stop?.();
    this.#stop = undefined;
    this.#closeSocket();
    clearTimeout(this.#retry);
    this.state = 'idle';
  }

  /** Sends a frame; false if the connection is down. Anything that must not be lost goes through the outbox. */
  send(frame: ClientFrame): boolean {
    if (this.state !== 'up' || !this.#socket) return false;
    this.#socket.send(JSON.stringify(frame));
    return true;
  }

  /**
   * Sends a frame now or after the next reconnect: without its receipt, an alarm that was seen would count as not
   * delivered.
   */
  sendOrQueue(frame: ClientFrame): void {
    if (!this.send(frame)) this.#queued.push(frame);
  }

  /** Reconnects at once, without waiting for the next attempt. */
  retryNow(): void {
    if (!this.#stop || this.state === 'up' || this.state === 'connecting') return;
    this.#attempt = 0;
    this.#connect();
  }

  /** Goes through the stations from the first again, at once: what kept the page from them has changed. */
  startOver(): void {
    if (this.state === 'up') return;
    this.#stationIndex = 0;
    this.reconnect();
  }

  /** Sends a new hello, because the token has changed. */
  reconnect(): void {
    if (!this.#stop) return;
    this.#attempt = 0;
    this.#connect();
  }

  #watchNetwork(): () => void {
    const retry = (): void => this.retryNow();
    // The network has returned for all clients at once: spread the reconnects as the station asked.
    let back: ReturnType<typeof setTimeout> | undefined;
    const online = (): void => {
      clearTimeout(back);
      const ms = (this.parts.random ?? Math.random)() * this.#spread;
      if (ms < 1) retry();
      else back = setTimeout(retry, ms);
    };
    const visible = (): void => {
      if (document.visibilityState === 'visible') this.retryNow();
    };
    window.addEventListener('online', online);
    window.addEventListener('pageshow', retry);
    window.addEventListener('focus', retry);
    document.addEventListener('visibilitychange', visible);
    return () => {
      clearTimeout(back);
      window.removeEventListener('online', online);
      window.removeEventListener('pageshow', retry);
      window.removeEventListener('focus', retry);
      document.removeEventListener('visibilitychange', visible);
    };
  }

  #connect(): void {
    clearTimeout(this.#retry);
    this.#closeSocket();
    const stations = this.parts.stations();
    this.base = stations[turnOf(this.#stationIndex, stations.length)] ?? '';
    this.state = 'connecting';
    const admitted = this.parts.ensureToken?.(this.base);
    if (!admitted) return this.#dial();
    const signingIn = (this.#signingIn = {});
    this.#setDeadline(connectTimeout);
    const then = (next: () => void) => (): void => {
      if (signingIn === this.#signingIn && this.#stop) next();
    };
    admitted.then(then(() => this.#dial()), then(() => this.#onLost(undefined, 0)));
  }

  #dial(): void {
    const url = this.base.replace(/^http/, 'ws') + '/v1/live';
    const Socket = this.parts.Socket ?? WebSocket;
    const socket = new Socket(url, subprotocols);
    this.#socket = socket;
    this.#setDeadline(connectTimeout);
    socket.onopen = () => socket.send(JSON.stringify(this.parts.hello()));
    const bases = new Bases();
    socket.onmessage = (m: MessageEvent) => this.#receive(socket, bases, m.data);
    socket.onclose = (e: CloseEvent) => this.#onLost(socket, e.code);
  }

  /** The station counts as lost if no frame arrives within ms. */
  #setDeadline(ms: number): void {
    clearTimeout(this.#deadline);
    this.#deadline = setTimeout(() => this.#onLost(this.#socket, 0), ms);
  }

  #receive(socket: WebSocket, bases: Bases, data: unknown): void {
    if (socket !== this.#socket) return;
    const frame = parse(data);
    if (!frame) return;
    if (frame.type === 'welcome') this.#onUp(frame.spread_ms);
    if (this.state === 'up') this.#setDeadline(deadAfter);
    this.lastMessageAt = Date.now();
    for (const part of unjoin(frame)) {
      const whole = bases.expand(part);
      if (!whole) return this.#onLost(socket, 0); // the next connection begins with whole incidents and lists
      this.parts.onFrame(whole);
    }
  }

  #onUp(spread: number): void {
    this.state = 'up';
    this.#spread = spread;
    this.downSince = 0;
    this.#attempt = 0;
    clearInterval(this.#heartbeat);
    this.#heartbeat = setInterval(() => this.send({ type: 'ping' }), heartbeat);
    for (const frame of this.#queued.splice(0)) this.send(frame);
    clearInterval(this.#homeTimer);
    if (this.base !== this.parts.stations()[0]) this.#homeTimer = setInterval(() => void this.#returnHome(), homeCheckEvery);
  }

  /** Returns to the page's own station once it responds and is not being drained for maintenance. */
  async #returnHome(): Promise<void> {
    const home = this.parts.stations()[0] ?? '';
    const there = await fetch(`${home}/healthz`)
      .then(async (r) => r.ok && !((await r.json()) as { draining?: boolean }).draining)
      .catch(() => false);
    if (!there || this.state !== 'up' || this.base === home) return;
    this.#stationIndex = 0;
    this.#connect();
  }

  #onLost(socket: WebSocket | undefined, code: number): void {
    if (socket !== this.#socket || !this.#stop) return;
    const wasUp = this.state === 'up';
    this.#closeSocket();
    this.state = 'down';
    if (!this.downSince) this.downSince = Date.now();
    if (code === closed.sessionEnded) this.parts.onSessionEnded();
    if (code === closed.badHello) this.parts.onBadHello();
    // After a lost connection start with the page's own station; after a failed attempt try the next one.
    this.#stationIndex = wasUp && code !== closed.goingDown ? 0 : this.#stationIndex + 1;
    this.#attempt++;
    const random = this.parts.random ?? Math.random;
    const ms = code === closed.slow ? shortest : wait(this.#attempt, random(), this.#spread);
    this.#retry = setTimeout(() => this.#connect(), ms);
  }

  #closeSocket(): void {
    this.#signingIn = undefined;
    clearTimeout(this.#deadline);
    clearInterval(this.#heartbeat);
    clearInterval(this.#homeTimer);
    const socket = this.#socket;
    this.#socket = undefined;
    if (socket && socket.readyState <= 1) socket.close();
  }
}

/**
 * The station to try at an attempt, of n. The first two, the page's own and the person's, have their turn in every round
 * of five: most of a county's hundreds cannot be reached from a phone, and going through them takes an hour.
 */
function turnOf(attempt: number, n: number): number {
  const [round, likely] = [5, 2];
  if (n <= round) return attempt % Math.max(1, n);
  const at = attempt % round;
  if (at < likely) return at;
  return likely + ((Math.floor(attempt / round) * (round - likely) + at - likely) % (n - likely));
}

/** An alarm and the frame of its incident as two; any other frame as it is. */
function unjoin(frame: ServerFrame): ServerFrame[] {
  if (frame.type !== 'alarm' || !frame.state) return [frame];
  const { state, ...alarm } = frame;
  return [alarm, state];
}

function parse(data: unknown): ServerFrame | undefined {
  if (typeof data !== 'string') return undefined;
  try {
    const frame = JSON.parse(data) as { type?: unknown };
    return typeof frame.type === 'string' ? (frame as ServerFrame) : undefined;
  } catch {
    return undefined;
  }
}
