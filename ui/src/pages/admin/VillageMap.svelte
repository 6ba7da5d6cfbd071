<script lang="ts">
  import type { Point } from '../../lib/api';
  import type { County } from '../../lib/county.svelte';
  import type { Overlay } from '../../map/canvas';
  import CountyMap from '../../map/CountyMap.svelte';
  import { at, dot } from '../../map/territory';

  // The county's map with the villages that have no box.
  const { county, pin, tap }: { county: County; pin?: Point | undefined; tap?: (at: Point) => void } = $props();

  const overlay = $derived.by((): Overlay => {
    const planned = county.planned.flatMap((s) => s.place ?? []);
    return {
      places: county.homes.flatMap((s) => s.place ?? []),
      draw(c, map, datum, palette) {
        for (const place of planned) dot(c, at(map, place, datum), 4, palette.act);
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
