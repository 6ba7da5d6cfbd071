<script lang="ts">
  import type { UpgradeStation } from '../../../lib/api/api';
  import { chosen, say } from '../../../words/words.svelte';
  import Paged from '../Paged.svelte';
  import { matches } from './rollout.svelte';

  // Lists how each station stands, in the order that they come in: trouble first.
  const { stations }: { stations: UpgradeStation[] } = $props();

  const groups = ['failed', 'unable', 'waiting', 'working', 'queued', 'kept'] as const;
  let search = $state('');
  let only = $state('');
  const shown = $derived(stations.filter((s) => (!only || s.group === only) && matches(s, search)));
  const count = (group: string): number => stations.filter((s) => s.group === group).length;
</script>

<section class="card" aria-label={say('upgrade.stations')}>
  <div class="filters">
    <select aria-label={say('upgrade.only')} bind:value={only}>
      <option value="">{say('upgrade.all')} · {stations.length}</option>
      {#each groups as g (g)}<option value={g}>{say(`upgrade.group.${g}`)} · {count(g)}</option>{/each}
    </select>
    <input type="search" aria-label={say('upgrade.search')} placeholder={say('upgrade.search')} bind:value={search} />
  </div>
  <Paged all={shown} size={50}>
    {#snippet children(some)}
      <ul>
        {#each some as s (s.station)}
          <li>
            <div>
              <strong>{s.name}</strong>
              <span class="quiet">{[s.township, s.first && say('upgrade.first'), s.running].filter(Boolean).join(' · ')}</span>
              {#if s.group !== 'kept' && s.group !== 'queued'}<p>{s.text[chosen.language]}</p>{/if}
              {#if s.detail}<details><summary>{say('upgrade.detail')}</summary><p lang="en">{s.detail}</p></details>{/if}
            </div>
            <span class="group {s.group}">{say(`upgrade.group.${s.group}`)}</span>
          </li>
        {:else}
          <li class="quiet">{say('upgrade.none')}</li>
        {/each}
      </ul>
    {/snippet}
  </Paged>
</section>

<style>
  section {
    padding: 20px;
    overflow-wrap: anywhere;
  }
  .filters {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(200px, 100%), 1fr));
    gap: 10px;
    margin-bottom: 12px;
  }
  li {
    display: flex;
    justify-content: space-between;
    gap: 12px;
    padding: 10px 0;
    border-top: 1px solid var(--line);
  }
  .group {
    flex: none;
    color: var(--quiet);
    font-weight: 700;
  }
  .failed {
    color: var(--g2);
  }
  .unable,
  .waiting {
    color: var(--stale);
  }
  .working {
    color: var(--act);
  }
  .kept {
    color: var(--fine);
  }
</style>
