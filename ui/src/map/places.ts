import type { Grids, Place, Point, StationInfo } from '../lib/api/api';
import { distance, nearest, pointOf } from '../lib/geo/geo';
import { gridAt, withVillage } from '../lib/geo/gridat';
import { initials } from '../lib/county/initials';
import { unmapped } from '../lib/geo/unmapped';
import { fromWords } from '../words/phrases';
import { say } from '../words/words.svelte';

// Finds the county's named places in what a dispatcher types, and describes a position in words.

type Grid = Grids['grids'][number];

/** A village, landmark or station. */
export interface Named {
  name: string;
  place: Point;
  /** Set if this is a whole village. */
  village?: Grid;
  /** Of a village that the territory does not have. */
  township?: string;
}

/** As in alerts/landmark.go: how far from a landmark somebody may be who names it, in metres. */
const besideLandmark = 150;
/** How far further words may lead from a landmark, in metres: the field behind the school. */
const aroundLandmark = 500;
const maxMatches = 6;

export function namedPlaces(grids: Grids, stations: StationInfo[], planned: StationInfo[] = []): Named[] {
  const isListed = (s: StationInfo): boolean => s.kind === 'village' && grids.grids.some((g) => g.name === s.name && g.township === s.township);
  return [
    ...grids.grids.map((g) => ({ name: withVillage(g), place: g.place, village: g })),
    ...(grids.landmarks ?? []).map(({ name, place }) => ({ name, place })),
    ...stations.filter((s) => !isListed(s)).flatMap(({ name, place, kind, township }) => (place ? [{ name, place, ...(kind === 'village' && !gridAt(place, grids, 0) ? { township } : {}) }] : [])),
    ...unmapped(planned, grids),
  ];
}

const plain = (text: string): string => text.normalize('NFKC').replace(/\s/g, '').toLowerCase();

/** People leave out a village's last character: 辛屯 for 辛屯村. A single character would match too much. */
const shortName = (n: Named): string => (n.village && n.name.length > 2 ? plain(n.name).replace(/村$/, '') : plain(n.name));

/** The places whose whole name is in the text. 辛屯村小学 names 辛屯小学, too. */
function mentioned(text: string, all: Named[]): Named[] {
  const texts = [text, ...all.filter((n) => n.village && text.includes(plain(n.name))).map((n) => text.replace(plain(n.name), shortName(n)))];
  return all.filter((n) => n.name && texts.some((t) => t.includes(plain(n.name))));
}

/** The one place that the text names beyond doubt: a landmark rather than its village, but none of two villages. */
export function certain(typed: string, all: Named[], grids: Grids): Named | undefined {
  const found = mentioned(plain(typed), all);
  const whole = found.filter((n) => !found.some((o) => o.name !== n.name && o.name.includes(n.name)));
  const villages = whole.filter((n) => n.village);
  const spots = whole.filter((n) => !n.village);
  const within = villages.length ? spots.filter((n) => villages.some((v) => v.village?.id === gridAt(n.place, grids)?.id)) : spots;
  const left = spots.length ? within : villages;
  return left.length === 1 && new Set(villages.map((v) => v.name)).size <= 1 ? left[0] : undefined;
}

/** Initials take some collation each, and a county has thousands of names. */
const initialsOf = new Map<string, string>();
function spelt(name: string): string {
  if (!initialsOf.has(name)) initialsOf.set(name, initials(name));
  return initialsOf.get(name) ?? '';
}

/** The places that the text may mean, the most likely first. */
export function matches(typed: string, all: Named[], grids: Grids): Named[] {
  const text = plain(typed);
  if (!text) return [];
  const letters = /^[a-z0-9]+$/.test(text);
  const sure = certain(typed, all, grids);
  const forms = (n: Named): string[] => (letters ? [plain(n.name), spelt(n.name)] : [plain(n.name)]);
  const ranked = [
    sure ? [sure] : [],
    mentioned(text, all).sort((a, b) => b.name.length - a.name.length),
    all.filter((n) => forms(n).some((f) => f.startsWith(text))).sort((a, b) => a.name.length - b.name.length),
    // 辛屯南桥 does not mean 辛屯村: one slip would trade the bridge for the whole village.
    all.filter((n) => (text.includes(shortName(n)) && !sure?.name.includes(shortName(n))) || forms(n).some((f) => f.includes(text))),
  ];
  return [...new Set(ranked.flat())].slice(0, maxMatches);
}

/** The text after a match was picked: a part of the name, or its initials, become the name; a longer text stays. */
export function completed(typed: string, n: Named): string {
  const text = plain(typed);
  return plain(n.name).includes(text) || spelt(n.name).includes(text) ? n.name : typed;
}

/** The position of a named place or of a pin, without words. */
export function positionOf(at: Named | Point, grids: Grids): Place {
  const named = 'name' in at ? at : undefined;
  const point = 'name' in at ? at.place : at;
  const grid = named?.village ?? gridAt(point, grids, named?.township === undefined ? undefined : 0); // a listed village is on nobody's lands
  return { lon: point.lon, lat: point.lat, ...(grid ? { grid: grid.id } : {}), ...(named ? { radius: named.village?.radius ?? besideLandmark } : {}) };
}

/** The named place that a position was taken from. A station may stand at the centre of its village. */
export function namedAt(place: Place, all: Named[]): Named | undefined {
  const here = all.filter((n) => n.place.lon === place.lon && n.place.lat === place.lat);
  return here.find((n) => !n.village && place.words?.includes(n.name)) ?? here.find((n) => n.village && n.village.radius === place.radius) ?? here.find((n) => !n.village);
}

/** The text without the names that a pin contradicts. The other words stay: they may tell the house. */
export function fitted(typed: string, pin: Point, all: Named[], grids: Grids): string {
  const named = all.filter((n) => n.name && typed.includes(n.name)).sort((a, b) => b.name.length - a.name.length);
  const bare = typed.trim() === named[0]?.name;
  const fitting = named.filter((n) => (n.village ? !bare && n.village.id === gridAt(pin, grids)?.id : distance(pin, n.place) <= (bare ? besideLandmark : aroundLandmark)));
  return named.reduce((text, n) => (fitting.some((f) => f.name.includes(n.name)) ? text : text.split(n.name).join('')), typed).trim();
}

/** A position with the typed words. Screens write the village before the words, so it is not repeated in them. */
export function withWords(position: Place, typed: string, all: Named[]): Place {
  const place = { ...position, words: typed.trim() };
  const village = namedAt(place, all)?.village?.name;
  const { words, ...rest } = village && place.words.startsWith(village) ? { ...place, words: place.words.slice(village.length).trim() } : place;
  return words ? { ...rest, words } : rest;
}

/** What the field holds for a place: the reverse of withWords. */
export function textOf(place: Place, all: Named[]): string {
  return [namedAt(place, all)?.village?.name, place.words].filter(Boolean).join(' ');
}

/** "韩村集市 · 韩村村"; a village with its township, since names repeat in a county. */
export function nameWords(n: Named, grids: Grids): string {
  return [n.name, n.village ? n.village.township : n.township || gridAt(n.place, grids)?.name].filter(Boolean).join(' · ');
}

/** A position in words; empty if the place has none. */
export function positionWords(place: Place, all: Named[], grids: Grids): string {
  const point = pointOf(place);
  if (!point) return '';
  const named = namedAt(place, all);
  if (named) return named.village ? say('where.village', { name: nameWords(named, grids) }) : nameWords(named, grids);
  const from = grids.grids.find((g) => g.id === place.grid) ?? nearest(point, all)?.thing;
  return from ? fromWords(from.name, from.place, point) : say('where.pinned');
}
