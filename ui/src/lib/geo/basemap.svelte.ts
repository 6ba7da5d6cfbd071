import type { BaseMapInfo } from '../api/api';
import type { Client } from '../api/client';
import { Pieces } from './pieces';
import { device, readJSON, writeJSON } from '../browser/storage';

const key = 'hive.basemap';
/** How soon a station that is still downloading the file is asked again, in ms. */
const again = 10_000;

/** BaseMap knows the base map in force, and reads ranges of its file from the station that the page is connected to. */
export class BaseMap {
  /** The map to draw. Stored on the device, so that a page that opens offline can still draw its cached parts. */
  info = $state.raw<BaseMapInfo | null>(readJSON<BaseMapInfo | null>(device, key, null));
  /** The map in force; undefined until the station has answered. */
  inForce = $state.raw<BaseMapInfo | null>();
  #client: Client | undefined;
  #pieces: { id: string; of: Pieces } | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  async load(client: Client): Promise<void> {
    this.#client = client;
    const { map } = await client.get<{ map: BaseMapInfo | null }>('/v1/map');
    this.inForce = map;
    // Keep drawing the cached map while this station is still downloading the file.
    const drawn = map && this.info?.id === map.id && this.info.here;
    const info = map && !map.here ? (drawn ? this.info : (map.before ?? map)) : map;
    // An unchanged answer must not cause a repaint. The same file may come again with another datum.
    if ((['id', 'here', 'datum', 'credit'] as const).some((k) => info?.[k] !== this.info?.[k])) this.info = info;
    writeJSON(device, key, info);
    clearTimeout(this.#timer);
    if (map && !map.here) this.#timer = setTimeout(() => void this.load(client).catch(() => undefined), again);
  }

  /** Reads a byte range of the map's file. */
  read(id: string, from: number, length: number): Promise<ArrayBuffer> {
    if (this.#pieces?.id !== id) {
      const fetch = (at: number, n: number): Promise<ArrayBuffer> =>
        this.#client ? this.#client.piece(`/v1/map/${id}`, at, n) : Promise.reject(new Error('no station yet'));
      this.#pieces = { id, of: new Pieces(id, fetch) };
    }
    return this.#pieces.of.read(from, length);
  }
}
