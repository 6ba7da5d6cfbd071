<script lang="ts">
  import type { Place } from '../lib/api/api';
  import type { County } from '../lib/county/county.svelte';
  import { landmarksAround } from '../lib/county/lastseen';
  import { spotWords } from '../words/lastseen';
  import { textsHere } from '../words/texts';

  // A button for an incident's place and for each landmark around it.
  const { county, around, choose }: { county: County; around: Place; choose: (place: Place) => void } = $props();

  const own = $derived(textsHere(around));
  const spots = $derived([own, ...landmarksAround(county, around).filter((l) => l.words !== own.words)].filter((p) => spotWords(p, county.gridName)));
</script>

{#each spots as place, k (k)}<button type="button" onclick={() => choose(place)}>{spotWords(place, county.gridName)}</button>{/each}
