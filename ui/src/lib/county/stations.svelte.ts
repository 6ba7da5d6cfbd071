import type { StationInfo } from '../api/api';
import { readJSON, device, writeJSON } from '../browser/storage';
import { trustedKinds } from '../session/stationdirectory';
import { stationName } from '../../words/phrases';

export interface Getter {
  get<T>(path: string): Promise<T>;
}

const stationsKey = 'hive.stations';
const plannedKey = 'hive.planned';

/** The county's stations and villages. They are stored on the device, so that a page that opens offline has their names. */
export class Stations {
  /** The station that serves this page. */
  station = $state('');
  stations = $state<StationInfo[]>(readJSON(device, stationsKey, []));
  /** Villages and stations without a box; they can be people's homes. */
  planned = $state.raw<StationInfo[]>(readJSON(device, plannedKey, []));
  /** Every village and station, with or without a box. */
  readonly homes = $derived([...this.stations, ...this.planned]);
  /** Boxes that have left since `planned` was loaded; their old reports still need a name. */
  #departed = $state.raw<StationInfo[]>([]);
  /** How many lists of stations have come by frame. */
  #stationFrames = 0;

  /** Whether all stations know a data format: then pages may offer what came with it. */
  knows(format: number): boolean {
    return this.stations.length > 0 && this.stations.every((s) => (s.format ?? 0) >= format);
  }

  /** Whether the station that serves this page reaches none of the county's others. */
  get cutOff(): boolean {
    const others = this.stations.filter((s) => s.id !== this.station);
    return others.length > 0 && others.every((s) => !s.alive);
  }

  /** Whether that station is no police post or centre, and reaches none. It may still reach other villages. */
  get policeCutOff(): boolean {
    const posts = this.stations.filter((s) => trustedKinds.includes(s.kind));
    return posts.length > 0 && posts.every((s) => s.id !== this.station && !s.alive);
  }

  async loadStations(from: Getter): Promise<void> {
    const before = this.#stationFrames;
    const { stations, planned = [] } = await from.get<{ stations: StationInfo[]; planned?: StationInfo[] }>('/v1/stations');
    // A slow answer may be older than a frame, and no further frame comes until the next change.
    if (before === this.#stationFrames) this.#setStations(stations);
    this.planned = planned;
    if (before === this.#stationFrames) this.#departed = [];
    writeJSON(device, plannedKey, planned);
  }

  /** Takes the list that came by frame. */
  protected receiveStations(stations: StationInfo[] | null | undefined): void {
    this.#stationFrames++;
    if (stations) this.#setStations(stations);
  }

  stationName(id: string): string {
    return stationName(this.#departed.length ? [...this.homes, ...this.#departed] : this.homes, id);
  }

  stationOf(id: string | undefined): StationInfo | undefined {
    return this.homes.find((s) => s.id === id);
  }

  #setStations(stations: StationInfo[]): void {
    const present = new Set(stations.map((s) => s.id));
    const left = this.stations.filter((s) => !present.has(s.id));
    if (left.length) this.#departed = [...left, ...this.#departed];
    this.stations = stations;
    writeJSON(device, stationsKey, stations);
  }
}
