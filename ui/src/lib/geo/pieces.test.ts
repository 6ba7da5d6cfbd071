import 'fake-indexeddb/auto';
import { openDB } from 'idb';
import { expect, it, vi } from 'vitest';
import { Pieces } from './pieces';

const bytes = (n: number): ArrayBuffer => new Uint8Array(n).fill(7).buffer;
const cutOff = (): Promise<ArrayBuffer> => Promise.reject(new Error('cut off'));

it('serves cached pieces without a connection, and no others', async () => {
  const fetch = vi.fn((_: number, length: number) => Promise.resolve(bytes(length)));
  const first = new Pieces('a', fetch, 1000, 'cut-off');
  await first.read(0, 10);
  await first.read(0, 10);
  expect(fetch).toHaveBeenCalledTimes(1);

  const later = new Pieces('a', cutOff, 1000, 'cut-off');
  expect((await later.read(0, 10)).byteLength).toBe(10);
  await expect(later.read(10, 10)).rejects.toThrow('cut off');
});

it('deletes pieces of other maps, and the least recently used ones', async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  const fetch = (_: number, length: number): Promise<ArrayBuffer> => Promise.resolve(bytes(length));
  await new Pieces('old', fetch, 1000, 'sweep').read(0, 10);
  const now = new Pieces('new', fetch, 320, 'sweep');
  for (let k = 0; k < 64; k++) {
    vi.setSystemTime(1_000_000 + k);
    await now.read(k * 10, 10);
  }
  vi.useRealTimers();
  const again = new Pieces('new', cutOff, 320, 'sweep');
  // Reading a piece during the sweep could store it anew, so the sweep is awaited in the store.
  const store = await openDB('sweep');
  await vi.waitFor(async () => expect(await store.count('pieces')).toBe(32));
  await expect(again.read(0, 10)).rejects.toThrow('cut off');
  expect((await again.read(630, 10)).byteLength).toBe(10);
  await expect(new Pieces('old', cutOff, 1000, 'sweep').read(0, 10)).rejects.toThrow('cut off');
  await vi.waitFor(async () => expect(await store.count('pieces')).toBe(0));
});
