<script lang="ts">
  import { untrack } from 'svelte';
  import type { Point, StationHealth } from '../../../lib/api/api';
  import type { County } from '../../../lib/county/county.svelte';
  import { distance } from '../../../lib/geo/geo';
  import type { Overlay } from '../../../map/canvas';
  import CountyMap from '../../../map/CountyMap.svelte';
  import type { Palette } from '../../../map/palette';
  import { at } from '../../../map/territory';

  // The stations on the county's map, each with a shape for its state.
  const { county, stations, selected, choose }: { county: County; stations: StationHealth[]; selected: string; choose: (id: string) => void } = $props();

  const placed = $derived(stations.flatMap((s) => (s.place ? [{ s, place: s.place }] : [])));
  // A new overlay moves the map, so a refresh that brings the same stations must not make one.
  const which = $derived(
    placed
      .map(({ s }) => s.id)
      .sort()
      .join(),
  );

  function mark(c: CanvasRenderingContext2D, { x, y }: { x: number; y: number }, s: StationHealth, palette: Palette): void {
    const k = s.id === selected ? 1.6 : 1;
    c.beginPath();
    [c.strokeStyle, c.lineWidth] = [palette.paper, 1.5];
    if (s.troubles.length) {
      c.fillStyle = palette.grades[2];
      c.moveTo(x, y - 12 * k);
      c.lineTo(x + 11 * k, y + 8 * k);
      c.lineTo(x - 11 * k, y + 8 * k);
      c.closePath();
    } else if (s.state === 'unknown') {
      c.fillStyle = palette.stale;
      c.rect(x - 7 * k, y - 7 * k, 14 * k, 14 * k);
    } else if (s.state === 'up') {
      c.fillStyle = palette.fine;
      c.arc(x, y, 7 * k, 0, 2 * Math.PI);
    } else {
      [c.fillStyle, c.strokeStyle] = [palette.paper, palette.ink];
      c.arc(x, y, 3.5 * k, 0, 2 * Math.PI);
    }
    c.fill();
    c.stroke();
  }

  const overlay = $derived.by((): Overlay => {
    void which;
    return {
      places: untrack(() => placed.map((p) => p.place)),
      shows: () => [placed, selected],
      draw(c, map, datum, palette, labels) {
        // Last to first, so that trouble lies on top.
        for (const { s, place } of [...placed].reverse()) {
          const p = at(map, place, datum);
          mark(c, p, s, palette);
          labels.keep(p, s.troubles.length ? 10 : 4);
        }
      },
    };
  });

  function tap(p: Point): void {
    const [nearest] = [...placed].sort((a, b) => distance(p, a.place) - distance(p, b.place));
    if (nearest) choose(nearest.s.id);
  }
</script>

<div><CountyMap {county} incidents={[]} {overlay} {tap} select={() => undefined} /></div>

<style>
  div {
    position: relative;
    height: max(320px, 100vh - 215px);
    overflow: hidden;
    border-radius: 14px;
    isolation: isolate;
  }
  @media (max-width: 800px) {
    div {
      height: max(320px, 100vh - 440px);
    }
  }
</style>
