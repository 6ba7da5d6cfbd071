import { openDB, type IDBPDatabase } from 'idb';
import type { Person } from '../api/api';

/**
 * One person's device card: the station's signature that this key belongs to the person, and the key pair. The private
 * key is not extractable.
 */
export interface Card {
  /** The person's id: a device holds one card for each person. */
  id: string;
  person: Person;
  card: string;
  keys: CryptoKeyPair;
  /** Creation time in ms since 1970. */
  since: number;
}

const algorithm = { name: 'ECDSA', namedCurve: 'P-256' } as const;
/** How many bytes of the key's hash form the device id. */
const deviceSize = 12;
const signing = { name: 'ECDSA', hash: 'SHA-256' } as const;

/** Whether this browser can store a key: not on plain HTTP with a host name, and not in very old browsers. */
export const keysWork = (): boolean => window.isSecureContext && Boolean(globalThis.crypto?.subtle) && 'indexedDB' in window;

export async function newKeys(): Promise<CryptoKeyPair> {
  return crypto.subtle.generateKey(algorithm, false, ['sign', 'verify']);
}

/** The public key as SPKI in base64, as stations expect it. */
export async function publicKey(keys: CryptoKeyPair): Promise<string> {
  return base64(await crypto.subtle.exportKey('spki', keys.publicKey));
}

/** The device id that stations derive from a key. */
export async function deviceOf(keys: CryptoKeyPair): Promise<string> {
  const sum = await crypto.subtle.digest('SHA-256', await crypto.subtle.exportKey('spki', keys.publicKey));
  return base64(sum.slice(0, deviceSize)).replace(/\+/g, '-').replace(/\//g, '_');
}

/**
 * Signs a station's challenge. The signature covers the station's id, so that a station cannot relay it to another one
 * and sign in there as this person.
 */
export async function answer(keys: CryptoKeyPair, station: string, challenge: string): Promise<string> {
  const words = new TextEncoder().encode(`hivemesh sign-in\0${station}\0${challenge}`);
  return base64(await crypto.subtle.sign(signing, keys.privateKey, words));
}

/** Cards stores the device's cards in IndexedDB, which can hold keys that are not extractable. */
export class Cards {
  readonly #db: Promise<IDBPDatabase>;

  constructor(name = 'hive-cards') {
    this.#db = openDB(name, 1, {
      upgrade: (db) => {
        db.createObjectStore('cards', { keyPath: 'id' });
        db.createObjectStore('pending');
      },
    });
    this.#db.catch(() => undefined); // reported to each caller that awaits it
  }

  /** All cards, the oldest first; empty if the browser has no storage. */
  async all(): Promise<Card[]> {
    try {
      const cards = (await (await this.#db).getAll('cards')) as Card[];
      return cards.sort((a, b) => a.since - b.since);
    } catch {
      return [];
    }
  }

  async put(card: Card): Promise<void> {
    await (await this.#db).put('cards', card);
    // Best effort: if the browser evicts the key on a full disk, the person enrols again.
    void navigator.storage?.persist?.().catch(() => undefined);
  }

  async drop(id: string): Promise<void> {
    await (await this.#db).delete('cards', id);
  }

  /**
   * The key pair for one invitation, created once. If the response to the enrolment is lost, a retry with the same key
   * returns the same card; another key would find the invitation used.
   */
  async keysFor(code: string): Promise<CryptoKeyPair> {
    const db = await this.#db;
    const kept = (await db.get('pending', code)) as CryptoKeyPair | undefined;
    if (kept) return kept;
    const made = await newKeys();
    await db.clear('pending');
    await db.put('pending', made, code);
    return made;
  }

  /** The invitation has been used, and its keys belong to a card. */
  async settled(): Promise<void> {
    await (await this.#db).clear('pending');
  }
}

function base64(bytes: ArrayBuffer): string {
  return btoa(String.fromCharCode(...new Uint8Array(bytes)));
}
