import type { Place, StationInfo } from '../api/api';

// The address in a code for reporting, with the station that it is for and the place where it hangs. Both follow the #, which
// browsers send to no server.

/** The maximum length of an address on a code: longer ones make the code too fine for old cameras. */
export const maxAddress = 60;

/** Decimals of a degree on a code: about a metre. */
const decimals = 5;

/** The data format from which on a post knows that a code may be another station's. */
const formatHome = 14;

/** Where a code hangs. Without coordinates its station's own place counts; the words are shown all the same. */
interface Spot {
  words?: string;
  lon?: number;
  lat?: number;
}

/** The address that a code of the station home opens at the station via. */
export function codeURL(via: StationInfo, home: StationInfo, spot: Spot = {}): string {
  const of = new URLSearchParams();
  let at = spot;
  if (via.id !== home.id) {
    of.set('for', home.id);
    // An older post reads only the place, and without one takes its own.
    if ((via.format ?? 0) < formatHome) at = { ...home.place, ...spot, words: spot.words || home.name };
  }
  if (at.lon !== undefined && at.lat !== undefined) of.set('at', `${at.lon.toFixed(decimals)},${at.lat.toFixed(decimals)}`);
  if (at.words) of.set('in', at.words.slice(0, maxAddress));
  const hash = of.toString();
  return `${via.url}/report${hash ? `#${hash}` : ''}`;
}

/** The stations whose addresses the codes of a station may name, the best first; none if phones can open none. */
export const phoneStations = async (from: { get<T>(path: string): Promise<T> }, home: string): Promise<StationInfo[]> =>
  (await from.get<{ stations: StationInfo[] }>(`/v1/stations/${home}/phones`)).stations;

/** The station that a code is for; empty if it is that of the page. */
export function stationOfCode(hash: string): string {
  const id = new URLSearchParams(hash.replace(/^#/, '')).get('for') ?? '';
  return /^[\w-]{1,64}$/.test(id) ? id : '';
}

/** The place in a code's address; undefined if it has none. Whatever does not read as one is left out. */
export function placeOfCode(hash: string): Place | undefined {
  const of = new URLSearchParams(hash.replace(/^#/, ''));
  const words = (of.get('in') ?? '').trim().slice(0, maxAddress);
  const [, lon, lat] = /^(-?\d{1,3}(?:\.\d+)?),(-?\d{1,2}(?:\.\d+)?)$/.exec(of.get('at') ?? '') ?? [];
  const inside = lon !== undefined && lat !== undefined && Math.abs(Number(lon)) <= 180 && Math.abs(Number(lat)) <= 90;
  if (!words && !inside) return undefined;
  return inside ? { lon: Number(lon), lat: Number(lat), ...(words ? { words } : {}) } : { words };
}

/** Whether phones can open a station at this address: browsers refuse them positions and cameras elsewhere. */
export const phonesOpen = (url: string | undefined): boolean => url?.startsWith('https:') ?? false;
