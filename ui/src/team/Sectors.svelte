<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { may } from '../lib/incident/decisions';
  import { say } from '../words/words.svelte';
  import MapTask from './MapTask.svelte';
  import SectorFoot from './SectorFoot.svelte';
  import SectorList from './SectorList.svelte';
  import type { TeamMap } from './teammap.svelte';

  // The sectors of a search at the desk. What is being done on the map takes the place of the foot.
  const { desk, incident: i, map }: { desk: Desk; incident: Shown; map: TeamMap } = $props();
</script>

<section aria-label={say('team.sectors')}>
  <div class="list">
    {#if map.sectors.length}<SectorList {desk} incident={i} {map} />
    {:else if may(i, 'sectors_drawn')}<button type="button" disabled={map.dividing} onclick={() => map.divide('anew')}>{say(map.dividing ? 'team.dividing' : 'team.divide')}</button>{/if}
  </div>
  {#if map.task ?? map.chosen}<MapTask incident={i} {map} />{:else}<SectorFoot {desk} incident={i} {map} />{/if}
</section>

<style>
  section {
    display: flex;
    flex: 1;
    flex-direction: column;
  }
  .list {
    flex: 1 1 0;
    min-height: 60px;
    overflow-y: auto;
    border-bottom: 1px solid var(--line);
  }
  button {
    width: 100%;
    margin-top: 12px;
  }
</style>
