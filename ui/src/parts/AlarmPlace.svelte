<script lang="ts">
  import type { Place } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { bearing, distance, pointOf } from '../lib/geo/geo';
  import { bearingWords, distanceWords, placeWords, stationWords } from '../words/phrases';
  import { say } from '../words/words.svelte';

  // A place in words, with distance and direction from this person, and from the nearest station.
  const { desk, place }: { desk: Desk; place: Place } = $props();

  const to = $derived(pointOf(place));
  const me = $derived(desk.own.exact);
</script>

<p class="where">
  <strong>{placeWords(place, desk.county.gridName)}</strong>
  {#if to && me}
    {const metres = $derived(distance(me, to))}
    <span class="figures">
      {#if metres >= 60}
        {say('geo.from', { what: say('geo.you'), distance: distanceWords(metres), bearing: bearingWords(bearing(me, to)) })}
      {:else}
        {say('geo.near', { what: say('geo.you') })}
      {/if}
    </span>
  {/if}
  <span class="quiet figures">{stationWords(place, desk.county.homes)}</span>
</p>

<style>
  .where {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 14px;
  }
</style>
