<script lang="ts">
  import { withVillage } from '../../../lib/geo/gridat';
  import type { Client } from '../../../lib/api/client';
  import { reasonOf } from '../../../words/reason';
  import { say } from '../../../words/words.svelte';
  import type { Registry } from '../registry.svelte';
  import type { TerritoryText } from './streetedits';
  import StreetsForm from './StreetsForm.svelte';

  // The streets of each village or grid, by name.
  const { client, registry }: { client: Client; registry: Registry } = $props();

  let text = $state.raw<TerritoryText>();
  let chosen = $state('');
  let trouble = $state('');
  const grids = $derived(registry.territory?.grids ?? []);
  const townships = $derived([...new Set(grids.map((g) => g.township))]);
  const grid = $derived(grids.find((g) => g.id === chosen));

  async function load(): Promise<void> {
    trouble = '';
    try {
      const now = await client.search<{ version: number; text: string }>('/v1/territory');
      await registry.load();
      text = { ...(JSON.parse(now.text) as TerritoryText), version: now.version };
    } catch (e) {
      trouble = reasonOf(e);
    }
  }
  // svelte-ignore state_referenced_locally
  registry.follow(load);
</script>

<main>
  <section class="card pane">
    <p>{say('streets.lead')}</p>
    {#if trouble}<p class="notice" role="alert">{trouble} <button type="button" onclick={load}>{say('signin.retry')}</button></p>{/if}
    <label>
      {say('streets.grid')}
      <select bind:value={chosen}>
        <option value="" disabled></option>
        {#each townships as township (township)}
          <optgroup label={township}>
            {#each grids.filter((g) => g.township === township) as g (g.id)}<option value={g.id}>{withVillage(g)}</option>{/each}
          </optgroup>
        {/each}
      </select>
    </label>
    {#if grid && text}
      {#key grid.id}<StreetsForm {client} {registry} {grid} {text} {load} />{/key}
    {/if}
    <p class="quiet">{say('streets.people')}</p>
  </section>
</main>

<style>
  main {
    flex: 1;
    min-height: 0;
    padding: 8px 18px 18px;
    overflow-y: auto;
  }
  section {
    max-width: 720px;
  }
</style>
