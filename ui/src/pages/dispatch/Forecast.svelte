<script lang="ts">
  import { untrack } from 'svelte';
  import type { Forecast } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { ringWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';

  // How many people an alarm would reach and how many would come, requested again when the form changes.
  const { desk, query, rings }: { desk: Desk; query: string; rings?: number[] } = $props();

  let said = $state<Forecast>();
  let trouble = $state(false);

  $effect(() => {
    const path = `/v1/forecast?${query}`;
    let stale = false;
    untrack(() => {
      said = undefined;
      trouble = false;
    });
    desk.client.get<Forecast>(path).then(
      (f) => !stale && (said = f),
      () => !stale && (trouble = true),
    );
    return () => {
      stale = true;
    };
  });

  const shown = $derived((said?.rings ?? []).filter((r) => !rings || rings.includes(r.ring)));
</script>

<div class="forecast" aria-live="polite">
  {#if said}
    <ul>
      {#each shown as r (r.ring)}
        <li>
          <strong>{ringWords(r.ring)}</strong>
          {say('forecast.people', { people: r.people, reachable: r.reachable })}
          {#if r.accept !== undefined}{say('forecast.accept', { n: r.accept, s: said.within })}{/if}
        </li>
      {/each}
    </ul>
    <p class="quiet">
      {#if shown.some((r) => r.accept !== undefined)}
        {say(said.hours ? 'forecast.basis.hours' : 'forecast.basis', { n: said.alarms })}
      {:else}
        {say('forecast.none', { n: said.alarms })}
      {/if}
      {say('forecast.stations', { n: said.answered, of: said.asked })}
    </p>
  {:else if trouble}
    <p class="quiet">{say('forecast.trouble')}</p>
  {:else}
    <p class="quiet">{say('forecast.asking')}</p>
  {/if}
</div>

<style>
  .forecast {
    padding: 6px 10px;
    border-left: 4px solid var(--line);
    font-size: 14px;
  }
</style>
