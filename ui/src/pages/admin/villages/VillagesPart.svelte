<script lang="ts">
  import type { StationInfo } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { County } from '../../../lib/county/county.svelte';
  import { keepFile } from '../../../lib/browser/file';
  import { reasonOf } from '../../../words/reason';
  import { say } from '../../../words/words.svelte';
  import DatumChoice from './DatumChoice.svelte';
  import ListImport from '../lists/ListImport.svelte';
  import Paged from '../Paged.svelte';
  import type { Registry } from '../registry.svelte';
  import Rows from '../Rows.svelte';
  import VillageMap from './VillageMap.svelte';
  import VillageSheet from './VillageSheet.svelte';

  // The county's villages and stations, with or without a box.
  const { client, registry }: { client: Client; registry: Registry } = $props();

  const county = new County();
  const order = new Intl.Collator('zh', { numeric: true });
  const all = $derived([...county.homes].sort((a, b) => order.compare(a.township, b.township) || order.compare(a.name, b.name)));
  const boxes = $derived(new Set(county.stations.map((s) => s.id)));
  const filters = {
    all: () => true,
    box: (s: StationInfo) => boxes.has(s.id),
    planned: (s: StationInfo) => !boxes.has(s.id),
    unplaced: (s: StationInfo) => !s.place,
  };
  let only = $state<keyof typeof filters>('all');
  let search = $state('');
  /** The empty id stands for a new village. */
  let chosenID = $state<string>();
  let importing = $state(false);
  let datum = $state('');
  let said = $state('');
  let trouble = $state('');

  const words = $derived(search.split(/\s+/).filter(Boolean));
  const shown = $derived(all.filter((s) => filters[only](s) && words.every((w) => `${s.township}${s.name} ${s.id}`.includes(w))));
  const chosen = $derived(all.find((s) => s.id === chosenID));
  const townships = $derived([...new Set(all.map((s) => s.township).filter(Boolean))]);
  const residents = $derived(new Map(registry.homes.map((h) => [h.home, h.people])));

  async function attempt(work: () => Promise<unknown>): Promise<void> {
    trouble = '';
    await work().catch((e: unknown) => (trouble = reasonOf(e)));
  }
  const load = (): Promise<void> => attempt(() => Promise.all([county.load(client), county.basemap.load(client)]));
  const reload = (): Promise<void> => attempt(() => Promise.all([county.loadStations(client), registry.refresh()]));
  const download = (): Promise<void> => attempt(async () => keepFile(await client.workbook('/v1/lists/stations.xlsx'), `${say('villages.export.file')}.xlsx`));
  // svelte-ignore state_referenced_locally
  registry.follow(() => {
    said = ''; // it may say that a change is waiting
    return load();
  });

  function choose(id: string | undefined, outcome = ''): void {
    [chosenID, said] = [id, outcome];
  }
</script>

<main>
  {#if trouble}<p class="notice" role="alert">{trouble} <button type="button" onclick={load}>{say('signin.retry')}</button></p>{/if}
  {#if importing}
    <div class="import">
      <button type="button" onclick={() => (importing = false)}>{say('villages.back')}</button>
      <ListImport {client} kind="stations" choices={datum ? { datum } : {}} done={() => void reload()}>
        <p>{say('villages.lead')}</p>
        <DatumChoice bind:value={datum} />
      </ListImport>
    </div>
  {:else}
    <div class="columns" class:open={chosenID === '' || chosen}>
      <section class="list" aria-label={say('villages.title')}>
        <div class="buttons">
          <button type="button" class="act" onclick={() => choose('')}>{say('villages.add')}</button>
          <button type="button" onclick={() => (importing = true)}>{say('villages.import')}</button>
          <button type="button" onclick={download}>{say('villages.export')}</button>
        </div>
        <div class="tools">
          <input type="search" aria-label={say('villages.search')} placeholder={say('villages.search')} bind:value={search} />
          <select aria-label={say('villages.show')} bind:value={only}>
            {#each ['all', 'box', 'planned', 'unplaced'] as const as f (f)}<option value={f}>{say(`villages.show.${f}`)}</option>{/each}
          </select>
        </div>
        <p role="status" class:notice={said} class:quiet={!said}>{said || say('villages.count', { n: all.length, boxes: boxes.size })}</p>
        <Paged all={shown} size={50}>
          {#snippet children(page)}
            <Rows all={page} chosen={chosenID} {choose} wrap>
              {#snippet row(s)}
                <span><strong>{s.name}</strong> <span class="quiet small">{s.township}</span></span>
                <span class="quiet small">
                  {say(!boxes.has(s.id) ? 'villages.planned' : s.alive ? 'villages.alive' : 'villages.down')} · {say('villages.people', { n: residents.get(s.id) ?? 0 })}
                  {#if !s.place}· <b>{say('villages.unplaced')}</b>{/if}
                </span>
              {/snippet}
            </Rows>
          {/snippet}
        </Paged>
        {#if shown.length === 0}<p class="quiet">{say('villages.none')}</p>{/if}
      </section>
      <div class="sheet">
        {#if chosenID === '' || chosen}
          {#key chosenID}
            <VillageSheet {client} {county} station={chosen} hasBox={boxes.has(chosenID ?? '')} {townships} {reload} close={(outcome) => choose(undefined, outcome)} />
          {/key}
        {:else}
          <p class="quiet">{say('villages.choose')}</p>
          <VillageMap {county} />
        {/if}
      </div>
    </div>
  {/if}
</main>

<style>
  main {
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    padding: 8px 18px 0;
  }
  .columns {
    --widths: minmax(300px, 400px) minmax(0, 1fr);
    padding: 0;
  }
  .import {
    position: relative;
    overflow-y: auto;
    padding: 4px 4px 24px;
  }
  .import > button {
    margin-bottom: 12px;
  }
  .tools {
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
    gap: 8px;
    margin-top: 8px;
  }
  .columns p {
    margin: 8px 0;
  }
  .small {
    font-size: 0.9em;
  }
</style>
