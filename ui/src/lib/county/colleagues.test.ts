import { expect, it } from 'vitest';
import { colleaguesOf, isLate, leaderOf, markWords, nearestFirst } from './colleagues';
import type { ServerFrame, Shown } from '../api/api';
import { County } from './county.svelte';

const now = Date.parse('2026-05-01T08:00:00Z');
const here = { lon: 116.5, lat: 39.32 };
const welcome = { type: 'welcome', station: 'xinzhuang', session: { id: 'me' }, server_time: new Date(now).toISOString() } as ServerFrame;

/** Somebody who was so many metres north so many seconds ago. */
const seen = (person: string, north: number, age = 0, name?: string) => ({
  person,
  place: { lon: here.lon, lat: here.lat + north / 111_195 },
  at: new Date(now - age * 1000).toISOString(),
  ...(name ? { name } : {}),
});

function countyWith(...positions: ReturnType<typeof seen>[]): County {
  const county = new County();
  county.apply(welcome);
  county.apply({ type: 'positions', positions, lag: 55 });
  return county;
}

it('lists the others, the nearest first, under the names that came once', () => {
  const county = countyWith(seen('me', 0), seen('sun', 900, 0, '孙磊'), seen('zhang', 500, 0, '张福来'));
  county.incidents.set('i', { team: { leader: { person: 'zhang' } } } as Shown);
  county.apply({ type: 'positions', positions: [seen('sun', 350)], lag: 55 });
  const near = nearestFirst(colleaguesOf(county, false), here);
  expect(near.map((p) => [p.name, Math.round(p.way?.metres ?? 0), p.leads])).toEqual([['孙磊', 350, false], ['张福来', 500, true]]);
});

it('marks no leader of another incident, and names a leader after his position', () => {
  const county = countyWith(seen('wang', 500, 0, '王强'));
  const fire = { team: { leader: { person: 'wang', role: 'police' } } } as Shown;
  county.incidents.set('fire', fire);
  expect(colleaguesOf(county, false, {} as Shown).map((p) => p.leads)).toEqual([false]);
  expect(leaderOf(county, fire)?.name).toBe('王强');
});

it('calls a position late only once the stations would have sent the next', () => {
  const county = countyWith(seen('sun', 0, 80, '孙磊'));
  const [sun] = colleaguesOf(county, false);
  if (!sun) throw new Error('nobody is shown');
  expect([isLate(sun.position, now), isLate(sun.position, now + 10_000)]).toEqual([false, true]);
  expect(markWords(sun, now)).toBe('孙磊');
  expect(markWords(sun, now + 220_000)).toMatch(/^孙磊 · .*5/);
});

it('forgets at a new connection whom the last one showed: nobody says that they have gone meanwhile', () => {
  const county = countyWith(seen('sun', 0));
  county.apply(welcome);
  expect(county.positions.size).toBe(0);
});
