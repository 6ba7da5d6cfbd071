<script lang="ts">
  import type { Place } from '../lib/api/api';
  import type { County } from '../lib/county/county.svelte';
  import { landmarksAround } from '../lib/county/lastseen';
  import { spotWords } from '../words/lastseen';
  import { textsHere } from '../words/texts';

  // A button for an incident's place and for each landmark around it.
  const { county, around, choose }: { county: County; around: Place; choose: (place: Place) => void } = $props();

  const own = $derived(textsHere(around));
  const landmarks = $derived(landmarksAround(county, around));
  /** People leave out the village's name: 村西头 is the landmark 辛屯村西头. */
  const named = $derived(landmarks.find((l) => own.words && l.words.endsWith(own.words)));
  const spots = $derived([named ?? own, ...landmarks.filter((l) => l !== named)].filter((p) => spotWords(p, county.gridName)));
</script>

{#each spots as place, k (k)}<button type="button" onclick={() => choose(place)}>{spotWords(place, county.gridName)}</button>{/each}
