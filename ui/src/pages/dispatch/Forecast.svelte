<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { ringWords } from '../../words/phrases';
  import { Forecaster } from './forecaster.svelte';

  // How many people an alarm would reach and how many would come, requested again when the form changes.
  const { desk, query, rings }: { desk: Desk; query: string; rings?: number[] } = $props();

  const forecast = new Forecaster(() => desk, () => query);
  const shown = $derived((forecast.said?.rings ?? []).filter((r) => !rings || rings.includes(r.ring)));
</script>

<div class="forecast" aria-live="polite">
  {#if shown.length}
    <ul>
      {#each shown as r (r.ring)}<li><strong>{ringWords(r.ring)}</strong> {forecast.ringWords(r.ring)}</li>{/each}
    </ul>
  {/if}
  <p class="quiet">{forecast.basisWords}</p>
</div>

<style>
  .forecast {
    padding: 6px 10px;
    border-left: 4px solid var(--line);
    font-size: 14px;
  }
</style>
