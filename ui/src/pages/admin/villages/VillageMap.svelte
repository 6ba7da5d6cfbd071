<script lang="ts">
  import type { Point } from '../../../lib/api/api';
  import type { County } from '../../../lib/county/county.svelte';
  import { bordered, unmapped } from '../../../lib/geo/unmapped';
  import type { Overlay } from '../../../map/canvas';
  import CountyMap from '../../../map/CountyMap.svelte';
  import { around } from '../../../map/labels';
  import { at, dot, villagesNamed } from '../../../map/territory';

  // The county's map with the villages that have no box.
  const { county, pin, tap }: { county: County; pin?: Point | undefined; tap?: (at: Point) => void } = $props();

  const overlay = $derived.by((): Overlay => {
    const planned = county.planned.flatMap((s) => s.place ?? []);
    const unnamed = unmapped(county.planned, bordered(county.grids));
    return {
      places: county.homes.flatMap((s) => s.place ?? []),
      draw(c, map, datum, palette, labels) {
        const dots = planned.map((place) => at(map, place, datum));
        for (const p of dots) dot(c, p, 4, palette.act);
        if (map.getZoom() >= villagesNamed) return;
        // Zoomed out, only villages with room around them get a name: one with wrong coordinates does.
        for (const p of dots) labels.keep(p, 4);
        for (const v of unnamed) labels.add(v.name, around(at(map, v.place, datum), 14));
      },
    };
  });
</script>

<div class={{ picking: tap }}><CountyMap {county} incidents={[]} {overlay} {pin} tap={(p) => tap?.(p)} picking={Boolean(tap)} select={() => undefined} /></div>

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
