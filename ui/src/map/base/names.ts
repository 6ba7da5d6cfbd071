import type L from 'leaflet';
import { around, type Labels } from '../labels';
import type { Name } from './kinds';
import { extent } from './tile';

/** The zoom from which a label of a rank is shown. */
const from: Record<Name['of'], (rank: number) => number> = {
  road: (rank) => [12.5, 13.5, 15, 16][rank] ?? 16,
  water: () => 12.5,
  place: (rank) => (rank < 3 ? 9 : rank < 5 ? 12 : 13.5),
};
/** About the size of labels, in pixels. */
const size = 14;
/** The least distance between equal labels, in pixels: a road repeats its name in each tile. */
const apart = 420;
/** How much of a straight part a label may cover. */
const share = 0.9;

/** Adds the labels of tiles, except names that the county's own layer shows. */
export function writeNames(map: L.Map, tiles: { key: string; names: Name[] }[], labels: Labels, known: Set<string>): void {
  const zoom = map.getZoom();
  const corner = map.getPixelBounds().min as L.Point;
  const seen = map.getSize();
  const all = tiles.flatMap(({ key, names }) => {
    const [z = 0, x = 0, y = 0] = key.split('/').map(Number);
    const unit = (256 * 2 ** (zoom - z)) / extent;
    return names
      .filter((n) => zoom >= from[n.of](n.rank) && !known.has(n.words))
      .map((n) => ({ ...n, x: (x * extent + n.x) * unit - corner.x, y: (y * extent + n.y) * unit - corner.y, room: n.room * unit }))
      .filter((n) => n.x > 0 && n.y > 0 && n.x < seen.x && n.y < seen.y);
  });
  const order = { place: 0, road: 1, water: 2 };
  const written = new Map<string, Name[]>();
  for (const n of all.sort((a, b) => order[a.of] - order[b.of] || a.rank - b.rank || b.room - a.room)) {
    const before = written.get(n.words) ?? [];
    if (n.of !== 'place' && widthOf(n.words) > n.room * share) continue;
    if (before.some((m) => Math.hypot(m.x - n.x, m.y - n.y) < apart)) continue;
    written.set(n.words, [...before, n]);
    if (n.of === 'place') labels.add(n.words, [[n.x, n.y, 'center'], ...around(n as unknown as L.Point, 4)]);
    else labels.along(n.words, n, n.angle);
  }
}

/** The approximate width of a label in pixels: a Chinese character is as wide as high, a letter about half. */
const widthOf = (words: string): number => [...words].reduce((wide, c) => wide + (c > '\u2e80' ? size : size * 0.55), 0);
