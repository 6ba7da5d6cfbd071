<script lang="ts">
  import type { Desk } from '../lib/desk.svelte';
  import CountyMap from '../map/CountyMap.svelte';
  import DoDont from '../pages/patrol/DoDont.svelte';
  import { say } from '../words/words.svelte';
  import type { Stored } from './own';
  import { Searcher } from './searcher.svelte';
  import SectorStep from './SectorStep.svelte';
  import { TeamMap } from './teammap.svelte';

  // A searcher's sector on a page that was opened without a link, and therefore has no incident.
  const { desk, stored }: { desk: Desk; stored: Stored } = $props();

  const searcher = new Searcher(() => desk, () => stored.incident);
  const map = new TeamMap(() => desk, () => undefined, searcher);
</script>

<div class="map"><CountyMap county={desk.county} incidents={[]} me={desk.own.at} overlay={map.overlay} near select={() => undefined} /></div>
<main aria-label={say('team.map.own')}>
  <DoDont card={stored.card} />
  <SectorStep {desk} {searcher} />
</main>

<style>
  .map {
    flex: 1 0 160px;
  }
  main {
    display: grid;
    gap: 8px;
    padding: 12px 18px;
  }
</style>
