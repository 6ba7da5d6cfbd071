import type { Entry } from '../api/api';
import { Client, Problem } from '../api/client';
import { device, readJSON, writeJSON } from '../browser/storage';

const key = 'hive.county';

/** What is known of the county that serves this page. */
export interface CountyInfo {
  demo: boolean;
  name: string;
  station: string;
  /** Whether security keys work at this page. */
  keys?: boolean;
}

/** What the page's own station last said about its county. */
export const rememberedCounty = (): CountyInfo | null => readJSON<CountyInfo | null>(device, key, null);

/** Asks a station about its county. Stations without this route run an older version that has only the demo. */
export async function askEntry(base = ''): Promise<Entry> {
  const client = new Client(
    () => base,
    () => '',
  );
  const entry = await client.get<Entry>('/v1/entry').catch((e: unknown) => {
    if (e instanceof Problem && e.status === 404) return demo;
    throw e;
  });
  if (!base) writeJSON(device, key, { demo: entry.demo, name: entry.title || entry.county, station: entry.station.name, keys: entry.ways.includes('key') } satisfies CountyInfo);
  return entry;
}

const demo: Entry = { keep_years: { least: 0, most: 0 }, county: '', station: { id: '', name: '', kind: '' }, demo: true, kiosk: true, secure: false, ways: [], challenge: '', expires: '' };
