<script lang="ts">
  import type { Point } from '../../lib/api';
  import type { County } from '../../lib/county.svelte';
  import type { Overlay } from '../../map/canvas';
  import CountyMap from '../../map/CountyMap.svelte';
  import { around } from '../../map/labels';
  import { at } from '../../map/territory';

  // The county's map with the villages that have no box.
  const { county, pin, tap }: { county: County; pin?: Point | undefined; tap?: (at: Point) => void } = $props();

  const overlay = $derived.by((): Overlay => {
    const planned = county.planned.flatMap(({ name, place }) => (place ? [{ name, place }] : []));
    return {
      places: [...planned, ...county.stations].flatMap((s) => s.place ?? []),
      draw(c, map, datum, palette, labels) {
        c.fillStyle = palette.act;
        for (const s of planned) {
          const p = at(map, s.place, datum);
          c.beginPath();
          c.arc(p.x, p.y, 4, 0, 2 * Math.PI);
          c.fill();
          labels.add(s.name, around(p, 8, 13), 13, false);
        }
      },
    };
  });
</script>

<div class:picking={tap}><CountyMap {county} incidents={[]} {overlay} {pin} tap={(p) => tap?.(p)} picking={Boolean(tap)} select={() => undefined} /></div>

<style>
  div {
    position: relative;
    height: max(300px, 100vh - 220px);
    overflow: hidden;
    border-radius: 14px;
    isolation: isolate;
  }
  .picking {
    height: max(240px, 100vh - 490px);
  }
</style>
