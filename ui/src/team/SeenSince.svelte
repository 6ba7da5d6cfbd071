<script lang="ts">
  import { say } from '../words/words.svelte';
  import type { TeamMap } from './teammap.svelte';

  // Tells who directs a search that the person was seen in a sector after it was searched, one sector at a time.
  const { map }: { map: TeamMap } = $props();

  const sector = $derived(map.seenSince[0]);
</script>

{#if sector}
  <div class="notice" role="status">
    <p>{say('team.seen_since', { name: sector.name })}</p>
    <button type="button" onclick={() => map.searchAgain(sector)}>{say('team.again')}</button>
  </div>
{/if}

<style>
  div {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 4px 4px 4px 12px;
  }
  p {
    flex: 1;
    line-height: 1.25;
  }
  button {
    flex: none;
  }
</style>
