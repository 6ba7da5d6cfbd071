import type { Point, TerritoryPreview } from '../lib/api/api';
import type { Overlay } from './canvas';
import { drawNearbyShape } from './nearby';
import { at } from './territory';

/** The south-western and the north-eastern corner around some places. */
function corners(places: Point[]): [Point, Point] {
  const [low, high] = [{ lon: 180, lat: 90 }, { lon: -180, lat: -90 }];
  for (const p of places) {
    [low.lon, low.lat] = [Math.min(low.lon, p.lon), Math.min(low.lat, p.lat)];
    [high.lon, high.lat] = [Math.max(high.lon, p.lon), Math.max(high.lat, p.lat)];
  }
  return [low, high];
}

/** Draws the outlines, or the hydrants, ponds and defibrillators, of an uploaded file, and marks the stations that would lie outside their villages. The map names them itself. */
export function proposalOf(preview: TerritoryPreview): Overlay {
  const areas = preview.outlines.map(({ name, rings: all }) => {
    const rings = all.map((ring) => ring ?? []);
    return { name, rings, box: corners(rings.flat()) };
  });
  const outside = preview.stations.filter((s) => s.outside);
  const nearby = preview.nearby ?? [];
  return {
    places: [...(nearby.length ? corners(nearby.map((l) => l.place)) : []), ...areas.flatMap((a) => a.box), ...outside.map((s) => s.place)],
    draw(c, map, datum, palette, labels) {
      const size = map.getSize();
      [c.strokeStyle, c.fillStyle, c.lineWidth] = [palette.act, palette.act, 2];
      for (const { name, rings, box } of areas) {
        const [low, high] = [at(map, box[0], datum), at(map, box[1], datum)];
        if (high.x < 0 || low.x > size.x || low.y < 0 || high.y > size.y) continue;
        c.beginPath();
        for (const ring of rings) {
          // More points than pixels only cost time.
          const step = Math.ceil(ring.length / (8 + 2 * (high.x - low.x + low.y - high.y)));
          ring.forEach((place, k) => {
            if (k % step) return;
            const p = at(map, place, datum);
            if (k) c.lineTo(p.x, p.y);
            else c.moveTo(p.x, p.y);
          });
          c.closePath();
        }
        c.globalAlpha = 0.12;
        c.fill('evenodd');
        c.globalAlpha = 1;
        c.stroke();
        if (high.x - low.x > 40) labels.add(name, [[(low.x + high.x) / 2, high.y + 16, 'center']], true);
      }
      // Of thousands, one for every few pixels is enough.
      const drawn = new Set<string>();
      for (const l of nearby) {
        const p = at(map, l.place, datum);
        const cell = `${l.kind} ${p.x >> 4} ${p.y >> 4}`;
        if (p.x < 0 || p.y < 0 || p.x > size.x || p.y > size.y || drawn.has(cell)) continue;
        drawn.add(cell);
        drawNearbyShape(c, p, l.kind, 16, palette);
      }
      [c.strokeStyle, c.lineWidth] = [palette.grades[2], 4];
      for (const s of outside) {
        const p = at(map, s.place, datum);
        c.beginPath();
        c.arc(p.x, p.y, 15, 0, 2 * Math.PI);
        c.stroke();
      }
    },
  };
}
