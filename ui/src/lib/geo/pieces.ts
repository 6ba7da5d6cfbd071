import { openDB, type IDBPDatabase } from 'idb';

/** The size of the map cache on a device, in bytes: enough for a township at close zooms, and little for a phone. */
const most = 48 * 2 ** 20;
/** After how many new pieces the cache is trimmed. */
const sweepEvery = 32;

interface Piece {
  key: string;
  used: number;
  data: ArrayBuffer;
}

/** Fetches a byte range that is not cached. */
export type Fetch = (from: number, length: number) => Promise<ArrayBuffer>;

/**
 * Pieces caches ranges of a large file, so that a phone without a connection still has the map of its surroundings. The
 * file is named by its hash: a piece never changes, and pieces of other files are deleted.
 */
export class Pieces {
  readonly #db: Promise<IDBPDatabase | undefined>;
  #fresh = 0;

  constructor(
    private readonly file: string,
    private readonly fetch: Fetch,
    private readonly limit = most,
    name = 'hive-basemap',
  ) {
    this.#db = openDB(name, 1, {
      upgrade: (db) => {
        db.createObjectStore('pieces', { keyPath: 'key' }).createIndex('used', 'used');
      },
    }).catch(() => undefined);
    void this.#sweep();
  }

  async read(from: number, length: number): Promise<ArrayBuffer> {
    const db = await this.#db;
    const key = `${this.file}/${from}/${length}`;
    const kept = (await db?.get('pieces', key).catch(() => undefined)) as Piece | undefined;
    const data = kept?.data ?? (await this.fetch(from, length));
    // Rewritten on each read, so that the least recently used piece goes first.
    void db?.put('pieces', { key, used: Date.now(), data } satisfies Piece).catch(() => undefined);
    if (!kept && ++this.#fresh % sweepEvery === 0) void this.#sweep();
    return data;
  }

  /** Deletes pieces of other files, and of this one the least recently used beyond the limit. */
  async #sweep(): Promise<void> {
    const db = await this.#db;
    const keys = ((await db?.getAllKeysFromIndex('pieces', 'used').catch(() => [])) ?? []) as string[];
    let left = this.limit;
    for (const key of keys.reverse()) {
      const [file, , length] = key.split('/');
      left -= Number(length);
      if (file !== this.file || left < 0) await db?.delete('pieces', key).catch(() => undefined);
    }
  }
}
