import { expect, it } from 'vitest';
import type { StationInfo } from '../api/api';
import { County } from './county.svelte';

it('keeps the stations of a frame that has overtaken a request', async () => {
  const post = (alive: boolean): StationInfo[] => [{ id: 'post', alive } as StationInfo];
  const station = { get: <T>() => Promise.resolve({ stations: post(true) } as T) };
  const county = new County();
  const loading = county.loadStations(station);
  county.receive({ type: 'stations', stations: post(false) });
  await loading;
  expect(county.stations).toEqual(post(false));
  await county.loadStations(station);
  expect(county.stations).toEqual(post(true));
});

it('names an expelled box before the list of villages is loaded again', () => {
  const county = new County();
  county.receive({ type: 'stations', stations: [{ id: 'dongcun', name: '东村站' } as StationInfo] });
  county.receive({ type: 'stations', stations: [] });
  expect([county.stationName('dongcun'), county.homes]).toEqual(['东村站', []]);
});
