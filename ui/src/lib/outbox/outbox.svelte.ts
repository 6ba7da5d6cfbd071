import { openDB, type IDBPDatabase } from 'idb';
import type { Action, Kept, ProblemBody, RaiseBody, Submitted } from '../api/api';
import { wait } from '../time/backoff';
import { Problem } from '../api/client';
import { withoutDetail } from './details';
import { forgetSent, restoreDraft } from './draft.svelte';
import { eventOf, incidentOf, photoPlaceholder, voicePlaceholder, type Item } from './item';

interface Poster {
  post<T>(path: string, body: unknown): Promise<T>;
  /** Uploads a photo or voice message and returns its hash. */
  photo?(photo: Blob): Promise<string>;
}

/** After so many ms without an answer an item is shown as not yet delivered. */
export const lateAfter = 5_000;
/** After so many ms an item is sent although it is not on disk yet: a hanging disk must not delay a call for help. */
const writtenWithin = 1_000;
/** How long to wait until an item is on the record, in ms: a network partition may last. */
const recordedWithin = 15_000;
/** After so many ms an item that a station accepted but could not store is sent again: the station may have failed. So is a refused silent alert. */
export const unkeptAfter = 10_000;
/** How often drained checks the items, in ms. */
const drainedEvery = 1_000;
/** How many finished items stay listed. */
const maxFinished = 50;

/**
 * Outbox stores alerts and actions on this device before it reports them as saved, then sends them in order and retries
 * until a station accepts or refuses them. The item's id makes retries idempotent.
 */
export class Outbox {
  items = $state<Item[]>([]);
  /** Whether what an earlier page left has been listed. */
  restored = $state(false);
  #db: Promise<IDBPDatabase | undefined>;
  #running = false;
  /** Frames about events whose request has not returned yet: where they are stored, and why they were refused. */
  #earlyKept = new Map<string, Kept>();
  /** The paths whose items this round leaves until the person signs in. They hold up no others: an alarm needs no password. */
  #wantPassword = new Set<string>();
  #earlyRefused = new Map<string, ProblemBody>();
  #flushAgain = false;
  /** Set during an upload: resolves when the alerts that were raised meanwhile have been tried. */
  #overtaking: Promise<void> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #askTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly person: () => string,
    private readonly poster: Poster,
    name = 'hive-outbox',
  ) {
    this.#db = openDB(name, 1, {
      upgrade: (db) => {
        db.createObjectStore('items', { keyPath: 'id' });
      },
    }).catch(() => undefined);
  }

  /** Loads the items that this person had not sent when the page closed. */
  async restore(): Promise<void> {
    const db = await this.#db;
    const kept = ((await db?.getAll('items')) ?? []) as Item[];
    const mine = kept.filter((i) => i.person === this.person() && !this.items.some((j) => j.id === i.id));
    mine.sort((a, b) => a.made - b.made);
    this.items = [...mine.map((i) => ({ ...i, state: 'saved' as const, left: true, held: false })), ...this.items];
    forgetSent((id) => ![...kept, ...this.items].some((i) => i.id === id)); // no answer will be matched to these
    this.restored = true;
    void this.flush();
  }

  /** Adds an item and starts sending; resolves once it is on disk or writing has failed. */
  async put(id: string, path: string, body: RaiseBody | Action, photo?: Blob, voice?: Blob): Promise<Item> {
    this.items.push({
      id,
      person: this.person(),
      path,
      body: { ...body, id },
      made: Date.now(),
      state: 'writing',
      durable: true,
      tries: 0,
      ...(photo ? { photo } : {}),
      ...(voice ? { voice } : {}),
    });
    const item = this.items[this.items.length - 1] as Item;
    this.#trim();
    try {
      await Promise.race([this.#write(item), new Promise((_, late) => setTimeout(late, writtenWithin))]);
    } catch {
      item.durable = false;
    }
    if (item.state === 'writing') item.state = 'saved';
    void this.flush();
    return item;
  }

  async #write(item: Item): Promise<void> {
    const db = await this.#db;
    if (!db) throw new Error('no database');
    const tx = db.transaction('items', 'readwrite');
    const written = Promise.all([tx.store.put($state.snapshot(item)), tx.done]);
    (tx as Partial<typeof tx>).commit?.(); // a page that is being closed would abort it otherwise; Safari 14 has no commit
    await written;
  }

  /** Sends all pending items, the oldest first; stops when no station is reachable. */
  async flush(): Promise<void> {
    if (this.#running) {
      this.#flushAgain = true;
      this.#overtake();
      return;
    }
    this.#running = true;
    clearTimeout(this.#timer);
    try {
      do {
        this.#flushAgain = false;
        this.#wantPassword.clear();
        // Alerts go first, so that no action holds them up; uploads go last, as they are slow on a weak connection.
        const waiting = this.items.filter((i) => (isRepeated(i) ? Date.now() - (i.sentAt ?? 0) >= unkeptAfter : i.state === 'saved' && !waits(i)));
        for (const item of waiting.sort((a, b) => turnOf(a) - turnOf(b))) {
          if (this.#wantPassword.has(item.path)) continue;
          const sent = await (uploads(item) ? this.#sendSlow(item) : this.#send(item));
          // An alert that was raised meanwhile waits neither for the other actions nor for the next try of this one.
          if (!isAlert(item) && this.items.some((i) => isAlert(i) && i.state === 'saved' && !i.tries)) {
            this.#flushAgain = true;
            break;
          }
          if (!sent) {
            this.#retryLater(item);
            return;
          }
        }
      } while (this.#flushAgain);
      if (this.#wantPassword.size > 0 || this.items.some(isRepeated)) this.#timer = setTimeout(() => void this.flush(), unkeptAfter);
    } finally {
      this.#running = false;
      this.#earlyKept.clear();
      this.#earlyRefused.clear();
    }
  }

  /** A frame says where an event is stored now. */
  kept(event: string, kept: Kept): void {
    // A frame can arrive before the response to the request that created the event.
    if (this.#running) this.#earlyKept.set(event, kept);
    for (const i of this.items) {
      if (i.event !== event) continue;
      markKept(i, kept);
      if (isKept(kept)) void this.#erase(i.id);
    }
  }

  /**
   * Asks after a reconnect how the items are stored that only one station had. Frames about that come only once, and only from the
   * station that took the item.
   */
  async askKept(ask: (event: string) => Promise<Kept>): Promise<void> {
    for (const item of this.items) {
      const { event, kept } = item;
      if (!event || !isAtOneStation(kept)) continue;
      const now = await ask(event).catch(() => undefined);
      if (!now || item.kept !== kept) continue; // a frame is newer
      if (!hasSpread(now)) {
        clearTimeout(this.#askTimer);
        this.#askTimer = setTimeout(() => void this.askKept(ask), unkeptAfter);
        return;
      }
      markKept(item, now);
    }
  }

  /** Waits until an item is on the record. False: it was refused. Undefined: the time ran out. */
  async recorded(id: string, most = recordedWithin): Promise<boolean | undefined> {
    const until = Date.now() + most;
    for (;;) {
      const item = this.items.find((i) => i.id === id);
      if (!item || item.state === 'refused') return false;
      if (item.kept?.recorded) return true;
      if (Date.now() > until) return undefined;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }

  /** A frame says that an event made here was refused. */
  refused(event: string, problem: ProblemBody): void {
    if (this.#running) this.#earlyRefused.set(event, problem);
    for (const i of this.items) {
      if (i.event !== event) continue;
      markRefused(i, problem);
      if (i.state === 'saved') void this.#write(i).catch(() => undefined).then(() => this.flush());
    }
  }

  /** Waits, without a timeout, until every item has been accepted or refused. */
  async drained(): Promise<void> {
    while (this.items.some((i) => i.state === 'writing' || i.state === 'saved')) {
      await new Promise((resolve) => setTimeout(resolve, drainedEvery));
    }
  }

  forget(id: string): void {
    this.items = this.items.filter((i) => i.id !== id);
    void this.#erase(id);
  }

  /** Removes an item that has not left, with what waits for it, and gives the form its input back. */
  drop(id: string): void {
    for (const i of this.#followers(id)) this.forget(i.id);
    this.forget(id);
    restoreDraft(id);
  }

  /** Keeps new items back for so many ms. A page that is hidden or left sends at once, because its timers may never run again. */
  hold(items: Item[], ms: number): void {
    const release = (): void => {
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', release);
      window.removeEventListener('beforeunload', release);
      for (const i of items) i.held = false;
      void this.flush();
    };
    const timer = setTimeout(release, ms);
    document.addEventListener('visibilitychange', release);
    window.addEventListener('beforeunload', release);
    for (const i of items) i.held = true;
  }

  /** Sends an item with a photo or voice message. That can take a minute, which no alert may wait. */
  async #sendSlow(item: Item): Promise<boolean> {
    this.#overtaking = Promise.resolve();
    this.#overtake();
    const sent = await this.#send(item);
    const overtaking = this.#overtaking;
    this.#overtaking = undefined;
    await overtaking;
    return sent;
  }

  #overtake(): void {
    this.#overtaking = this.#overtaking?.then(async () => {
      for (const alert of this.items.filter((i) => i.state === 'saved' && isAlert(i) && !uploads(i) && !isRepeated(i))) {
        if (!(await this.#send(alert))) return; // a later alert may name this one
      }
    });
  }

  async #send(item: Item): Promise<boolean> {
    item.tries++;
    item.sentAt = Date.now();
    // Items are sent in order, so the alert that it names was refused or is lost.
    if (!('kind' in item.body) && item.body.of?.startsWith(incidentOf(''))) delete item.body.of;
    try {
      await this.#upload(item, 'photo');
      await this.#upload(item, 'voice');
      if (!this.items.includes(item)) {
        await this.#erase(item.id); // dropped meanwhile, and perhaps written again by its upload
        return true;
      }
      if (navigator.onLine) item.left = true;
      const taken = await this.poster.post<Submitted>(item.path, item.body);
      item.left = true;
      item.incident = taken.incident;
      item.event = taken.event;
      markKept(item, this.#earlyKept.get(taken.event) ?? taken.kept);
      item.sent = taken.sent;
      if (taken.pin) item.pin = taken.pin;
      if (taken.dropped) item.dropped = { ...item.dropped, ...taken.dropped };
      const lost = this.#earlyRefused.get(taken.event);
      item.state = 'taken';
      delete item.problem;
      if (lost) markRefused(item, lost);
      if (lost && isSilent(item)) return true;
      await this.#follow(item.id, taken);
      // If the station stored it nowhere, keep it on this disk.
      if (isKept(item.kept)) await this.#erase(item.id);
      return true;
    } catch (e) {
      if (e instanceof Problem && e.status === 401 && !isAlert(item)) {
        this.#wantPassword.add(item.path);
        return true;
      }
      if (!(e instanceof Problem) || !isFinal(e.status)) return false;
      const less = isAlert(item) ? withoutDetail(item.body as RaiseBody, e.body) : undefined;
      if (less) {
        [item.body, item.dropped] = [less.alert, { ...item.dropped, ...less.dropped }];
        return this.#send(item);
      }
      // Its sender cannot choose again, and is in danger: the police are called.
      if (isSilent(item) && e.body.code === 'unknown_category' && !('kind' in item.body) && item.body.category !== 'panic') {
        item.body.category = 'panic';
        delete item.body.answers;
        return this.#send(item);
      }
      markRefused(item, e.body);
      if (isSilent(item)) return true;
      for (const i of this.#followers(item.id)) {
        markRefused(i, e.body);
        await this.#erase(i.id);
      }
      await this.#erase(item.id);
      return true;
    }
  }

  #followers(id: string): Item[] {
    return this.items.filter((i) => i.path.includes(`/${incidentOf(id)}/`) || takenBackBy(i) === eventOf(id));
  }

  /** What waited for an item can be sent; written before that item leaves this disk. */
  async #follow(id: string, { incident, event }: Submitted): Promise<void> {
    for (const i of this.#followers(id)) {
      i.path = i.path.replace(incidentOf(id), incident);
      if (takenBackBy(i) === eventOf(id)) Object.assign(i.body, { event });
      await this.#write(i).catch(() => undefined);
      this.#flushAgain = true;
    }
    for (const i of this.items) {
      if ('kind' in i.body || i.body.of !== incidentOf(id)) continue;
      i.body.of = incident;
      await this.#write(i).catch(() => undefined);
    }
  }

  /** Uploads an item's photo or voice message. If a station refuses it, the item is sent without it. */
  async #upload(item: Item, what: 'photo' | 'voice'): Promise<void> {
    const file = item[what];
    if (!file || !this.poster.photo) return;
    const placeholder = what === 'photo' ? photoPlaceholder : voicePlaceholder;
    try {
      item.body = withHash(item.body, placeholder, await this.poster.photo(file));
    } catch (e) {
      if (!(e instanceof Problem) || e.status === 401 || e.status === 408 || e.status === 429) throw e;
      item.body = without(item.body, placeholder);
      item[what === 'photo' ? 'photoLost' : 'voiceLost'] = e.body;
    }
    if (what === 'photo') delete item.photo;
    else delete item.voice;
    const db = await this.#db;
    await db?.put('items', $state.snapshot(item)).catch(() => undefined);
  }

  #retryLater(item: Item): void {
    this.#timer = setTimeout(() => void this.flush(), wait(item.tries, Math.random()));
  }

  async #erase(id: string): Promise<void> {
    const db = await this.#db;
    await db?.delete('items', id).catch(() => undefined);
  }

  #trim(): void {
    const done = this.items.filter((i) => i.state === 'taken');
    for (const i of done.slice(0, Math.max(0, done.length - maxFinished))) this.forget(i.id);
  }
}

/** Until the record has accepted an item it may still be refused, and the form's input is needed. */
function markKept(item: Item, kept: Kept): void {
  item.kept = kept;
  if (kept.recorded && !kept.refused) forgetSent((id) => id === item.id);
}

/**
 * The station refused the item: restore the form's input for a correction. The sender of a silent alert cannot be told, and
 * the next person must not find it in the form: it is sent again.
 */
function markRefused(item: Item, problem: ProblemBody): void {
  item.state = isSilent(item) ? 'saved' : 'refused';
  item.problem = problem;
  if (!isSilent(item)) restoreDraft(item.id);
}

/** Whether an event and its words are on some station's disk. The event alone may be at other stations before its words are. */
export function isKept(k: Kept | undefined): boolean {
  return Boolean(k && (k.here || (hasSpread(k) && !k.texts_here_only)));
}

const hasSpread = (k: Kept): boolean => k.near > 0 || k.recorded;
const isAtOneStation = (k: Kept | undefined): boolean => Boolean(k?.here && (!hasSpread(k) || k.texts_here_only));

/** Whether a station has answered, and the item is sent again all the same, without holding up the others. */
function isRepeated(i: Item): boolean {
  return i.state === 'taken' ? !isKept(i.kept) : i.state === 'saved' && i.problem !== undefined;
}

/** Whether a retry with the same request cannot succeed. */
function isFinal(status: number): boolean {
  return status >= 400 && status < 500 && status !== 401 && status !== 408 && status !== 425 && status !== 429;
}

const takenBackBy = ({ body }: Item): string => ('kind' in body && body.kind === 'taken_back' ? body.event : '');
const waits = (i: Item): boolean => Boolean(i.held) || i.path.includes(incidentOf('')) || takenBackBy(i).startsWith(eventOf(''));
const isAlert = (i: Item): boolean => i.path === '/v1/alerts';
const isSilent = (i: Item): boolean => !('kind' in i.body) && Boolean(i.body.silent);
const uploads = (i: Item): boolean => Boolean(i.photo ?? i.voice);
const turnOf = (i: Item): number => (uploads(i) ? 2 : isAlert(i) ? 0 : 1);

/** Replaces a placeholder with the hash. */
function withHash<T>(body: T, placeholder: string, hash: string): T {
  return JSON.parse(JSON.stringify(body).replaceAll(JSON.stringify(placeholder), JSON.stringify(hash))) as T;
}

/** Removes the photo or voice message from an action. */
function without<T>(body: T, placeholder: string): T {
  const all = JSON.parse(JSON.stringify(body)) as Record<string, unknown>;
  const less = Object.fromEntries(Object.entries(all).filter(([, value]) => value !== placeholder));
  const evidence = less['evidence'] as { sha256?: string }[] | undefined;
  if (evidence) less['evidence'] = evidence.filter((e) => e.sha256 !== placeholder);
  return less as T;
}
