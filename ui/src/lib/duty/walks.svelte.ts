import type { Point, Shown, WalkedReceipt } from '../api/api';
import { Problem } from '../api/client';
import { decode, encode, groundAt, noGround, united, without, type Ground } from '../geo/ground';
import { isUnderWay } from '../incident/participation';
import { device, readJSON } from '../browser/storage';
import { Stride } from '../geo/stride';
import { store, walksKey, type Stored } from './storedwalks';

/** How often new ground is sent at most, and how often a station is asked whether it still has the rest, in ms. */
const [sendEvery, confirmEvery] = [15_000, 120_000];
/** How many blocks a station takes at once. */
const maxAdded = 800;
/** A phone that never hears of an alarm's end deletes its ground so long after the question was answered, in ms. */
const keptFor = 72 * 3_600_000;

/** One person's answer for one search, and the ground walked in it. */
interface Walk {
  agreed: boolean;
  until: number;
  ground: Ground;
}

/** What a station has of a walk. It is not stored: after a reload everything is sent again. */
interface Sent {
  ground: Ground;
  keptIn: string;
  triedAt: number;
}

/** What Walks needs of its desk. */
export interface Surroundings {
  person: string;
  incident(id: string): Shown | undefined;
  post(path: string, body: unknown): Promise<WalkedReceipt>;
}

/** Whether a person has accepted an alarm in which somebody is searched for. */
export const searches = (i: Shown | undefined, person: string): boolean => i?.chase !== undefined && isUnderWay([i], person);

/**
 * Walks holds the ground that one person has agreed to mark in each search, sends it to the station, and deletes it when
 * the alarm ends. It stores squares only: no position, time or order.
 */
export class Walks {
  #walks = $state.raw<Record<string, Walk>>({});
  #sent: Record<string, Sent> = {};
  #strides: Record<string, Stride> = {};
  #sending = false;

  constructor(private readonly desk: Surroundings) {
    this.restore();
    this.#save();
  }

  /** Reads what an earlier page or another tab has stored. */
  restore(): void {
    const stored = Object.entries(readJSON<Stored>(device, walksKey, {})[this.desk.person] ?? {});
    this.#walks = Object.fromEntries(stored.map(([id, w]) => [id, { ...w, ground: decode(w.ground) }]));
  }

  /** undefined: the person has not answered. */
  agreed(id: string): boolean | undefined {
    return this.#walks[id]?.agreed;
  }

  /** A no also deletes the ground from this phone, with that of searches merged into this one. */
  answer(id: string, agreed: boolean): void {
    for (const other of Object.keys(this.#walks)) if (other === id || (!agreed && this.#continuedBy(other) === id)) this.#drop(other);
    this.#put(id, { agreed, until: Date.now() + keptFor, ground: noGround });
  }

  /** The person's own ground in a search, and in those merged into it. */
  ground(id: string): Ground {
    return Object.entries(this.#walks).reduce((all, [of, w]) => (this.#continuedBy(of) === id ? united(all, w.ground) : all), noGround);
  }

  /** Takes a new position; undefined: there is none that may mark ground. */
  moved(point: Point | undefined): void {
    for (const [id, w] of Object.entries(this.#walks)) {
      const stride = (this.#strides[id] ??= new Stride());
      if (!point || !w.agreed || !searches(this.desk.incident(id), this.desk.person)) {
        stride.interrupt();
        continue;
      }
      const ground = united(w.ground, groundAt(stride.to(point, Date.now())));
      if (ground !== w.ground) this.#put(id, { ...w, ground });
    }
  }

  /** Deletes the walks of alarms that have ended, and carries an answer over to the search that continues a merged one. */
  review(): void {
    for (const [id, w] of Object.entries(this.#walks)) {
      const into = this.#continuedBy(id);
      const alarm = this.desk.incident(into);
      if (w.until <= Date.now() || (alarm && !alarm.alarm?.open)) this.#drop(id);
      else if (alarm && !this.#walks[into]) this.#put(into, { ...w, ground: noGround });
    }
  }

  /** The link is up again, perhaps to a station that has nothing. */
  reconnected(): void {
    for (const sent of Object.values(this.#sent)) sent.triedAt = -Infinity;
  }

  /** Sends what is due. */
  async send(): Promise<void> {
    if (this.#sending) return;
    this.#sending = true;
    for (const id of Object.keys(this.#walks)) await this.#sendOne(id);
    this.#sending = false;
  }

  async #sendOne(id: string): Promise<void> {
    const walk = this.#walks[id];
    if (!walk?.agreed) return;
    const sent = (this.#sent[id] ??= { ground: noGround, keptIn: '', triedAt: -Infinity });
    const unsent = [...without(walk.ground, sent.ground)];
    if (Math.abs(Date.now() - sent.triedAt) < (unsent.length ? sendEvery : confirmEvery)) return;
    const batch: Ground = new Map(unsent.slice(0, maxAdded));
    sent.triedAt = Date.now();
    try {
      const receipt = await this.desk.post(`/v1/incidents/${id}/covered`, batch.size ? { blocks: encode(batch) } : {});
      sent.ground = receipt.kept_in === sent.keptIn ? united(sent.ground, batch) : batch;
      sent.keptIn = receipt.kept_in;
    } catch (e) {
      // A page that was closed at the end is sent no frame of the incident, and learns of it here.
      const code = e instanceof Problem ? e.body.code : '';
      if (code === 'ended' || (code === 'unknown_incident' && !this.desk.incident(id)?.alarm?.open)) this.#drop(id);
    }
  }

  /** The incident itself, or the one that it was merged into. */
  #continuedBy(id: string): string {
    const seen = [id];
    for (let last = id; ; ) {
      const i = this.desk.incident(last);
      const into = i?.merged_into ?? i?.mine?.merged_into;
      if (!into || seen.includes(into)) return last;
      seen.push((last = into));
    }
  }

  #put(id: string, walk: Walk): void {
    this.#walks = { ...this.#walks, [id]: walk };
    this.#save();
  }

  #drop(id: string): void {
    const others = <T>(all: Record<string, T>): Record<string, T> => Object.fromEntries(Object.entries(all).filter(([of]) => of !== id));
    [this.#walks, this.#sent, this.#strides] = [others(this.#walks), others(this.#sent), others(this.#strides)];
    this.#save();
  }

  #save(): void {
    store(this.desk.person, Object.fromEntries(Object.entries(this.#walks).map(([id, w]) => [id, { ...w, ground: encode(w.ground) }])));
  }
}
