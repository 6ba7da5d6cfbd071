<script lang="ts">
  import type { Client } from '../../../lib/api/client';
  import { County } from '../../../lib/county/county.svelte';
  import { keepFile } from '../../../lib/browser/file';
  import { reasonOf } from '../../../words/reason';
  import { say } from '../../../words/words.svelte';
  import DatumChoice from './DatumChoice.svelte';
  import GridsCard from './GridsCard.svelte';
  import ListImport from '../lists/ListImport.svelte';
  import Paged from '../Paged.svelte';
  import type { Registry } from '../registry.svelte';
  import Rows from '../Rows.svelte';
  import TerritoryPart from '../territory/TerritoryPart.svelte';
  import { entries, type Entry } from '../tree';
  import VillageMap from './VillageMap.svelte';
  import VillageSheet from './VillageSheet.svelte';

  // The county's tree of names: townships, villages, grids and streets. A border, a position and a box are things that a name may have.
  const { client, registry }: { client: Client; registry: Registry } = $props();

  const county = new County();
  const all = $derived(entries(registry.areas, county.homes));
  const boxes = $derived(new Set(county.stations.map((s) => s.id)));
  const filters = {
    all: () => true,
    box: (e: Entry) => boxes.has(e.station?.id ?? ''),
    planned: (e: Entry) => !boxes.has(e.station?.id ?? ''),
    unplaced: (e: Entry) => !e.village?.place && !e.station?.place,
  };
  let only = $state<keyof typeof filters>('all');
  let search = $state('');
  /** The empty id stands for a new village. */
  let chosenID = $state<string>();
  /** What the tab shows in place of the tree: import or borders. */
  let view = $state(location.hash.split('/')[1]);
  let datum = $state('');
  let said = $state('');
  let trouble = $state('');

  const words = $derived(search.split(/\s+/).filter(Boolean));
  const textOf = (e: Entry): string => [e.township + e.name, e.station?.name, e.station?.id, ...e.parts.map((a) => a.label)].join(' ');
  const shown = $derived(all.filter((e) => filters[only](e) && words.every((w) => textOf(e).includes(w))));
  const chosen = $derived(all.find((e) => e.id === chosenID));
  const villages = $derived(all.filter((e) => e.village?.kind === 'village'));
  const unplaced = $derived(villages.filter(filters.unplaced).length);
  const townships = $derived([...new Set(all.map((e) => e.township).filter(Boolean))]);
  const residents = $derived(new Map(registry.homes.map((h) => [h.home, h.people])));

  async function attempt(work: () => Promise<unknown>): Promise<void> {
    trouble = '';
    await work().catch((e: unknown) => (trouble = reasonOf(e)));
  }
  const load = (): Promise<void> => attempt(() => Promise.all([county.load(client), county.basemap.load(client), registry.refresh()]));
  const download = (): Promise<void> => attempt(async () => keepFile(await client.workbook('/v1/lists/stations.xlsx'), `${say('villages.export.file')}.xlsx`));
  // svelte-ignore state_referenced_locally
  registry.follow(() => {
    said = ''; // it may say that a change is waiting
    return load();
  });

  function choose(id: string | undefined, outcome = ''): void {
    [chosenID, said] = [id, outcome];
  }

  function go(to: string): void {
    location.hash = `villages.tab${to}`;
  }
</script>

<svelte:window onhashchange={() => (view = location.hash.split('/')[1])} />

<main>
  {#if trouble}<p class="notice" role="alert">{trouble} <button type="button" onclick={load}>{say('signin.retry')}</button></p>{/if}
  {#if view}<button type="button" class="back" onclick={() => go('')}>{say('villages.back')}</button>{/if}
  {#if view === 'borders'}
    <TerritoryPart {client} {county} {load} />
  {:else if view}
    <div class="import">
      <ListImport {client} kind="stations" choices={datum ? { datum } : {}} done={() => void load()}>
        <p>{say('villages.lead')}</p>
        <DatumChoice bind:value={datum} />
      </ListImport>
    </div>
  {:else}
    <div class={['columns', { open: chosenID === '' || chosen }]}>
      <section class="list" aria-label={say('villages.title')}>
        <div class="buttons">
          <button type="button" class="act" onclick={() => choose('')}>{say('villages.add')}</button>
          <button type="button" onclick={() => go('/import')}>{say('villages.import')}</button>
          <button type="button" onclick={download}>{say('villages.export')}</button>
          <button type="button" onclick={() => go('/borders')}>{say('villages.borders')}</button>
        </div>
        <div class="tools">
          <input type="search" aria-label={say('villages.search')} placeholder={say('villages.search')} bind:value={search} />
          <select aria-label={say('villages.show')} bind:value={only}>
            {#each ['all', 'box', 'planned', 'unplaced'] as const as f (f)}<option value={f}>{say(`villages.show.${f}`)}</option>{/each}
          </select>
        </div>
        <p role="status" class={{ notice: said, quiet: !said }}>{said || say('villages.count', { n: villages.length, grids: villages.flatMap((e) => e.parts).filter((a) => a.kind === 'grid').length, boxes: boxes.size })}</p>
        {#if unplaced && only !== 'unplaced'}
          <p class="notice">{say('villages.unplaced.count', { n: unplaced })} <button type="button" onclick={() => (only = 'unplaced')}>{say('villages.unplaced.show')}</button></p>
        {/if}
        <Paged all={shown} size={50}>
          {#snippet children(page)}
            {#each new Set(page.map((e) => e.township)) as township (township)}
              <h2>{township || say('villages.township.none')}</h2>
              <Rows all={page.filter((e) => e.township === township)} chosen={chosenID} {choose} wrap>
                {#snippet row(e)}
                  <span><strong>{e.name}</strong> {#if !e.station?.name.includes(e.name)}{e.station?.name}{/if}</span>
                  <span class="quiet small">
                    {say(!filters.box(e) ? 'villages.planned' : e.station?.alive ? 'villages.alive' : 'villages.down')} · {say('villages.people', { n: residents.get(e.station?.id ?? '') ?? 0 })}
                    {#if filters.unplaced(e)}· <b>{say('villages.unplaced')}</b>{:else if e.village?.border}· {say('villages.border')}{/if}
                  </span>
                  {#if e.parts.length}<span class="quiet small parts">{e.parts.map((a) => a.name).join(' · ')}</span>{/if}
                {/snippet}
              </Rows>
            {/each}
          {/snippet}
        </Paged>
        {#if shown.length === 0}<p class="quiet">{say('villages.none')}</p>{/if}
      </section>
      <div class="sheet">
        {#if chosenID === '' || chosen}
          {#key chosenID}
            {#if chosen?.village}<GridsCard {client} {registry} village={chosen.village} parts={chosen.parts} />{/if}
            <VillageSheet {client} {county} entry={chosen} hasBox={boxes.has(chosen?.station?.id ?? '')} {townships} reload={load} close={(outcome) => choose(undefined, outcome)} />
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
    --widths: minmax(300px, 440px) minmax(0, 1fr);
    padding: 0;
  }
  .import {
    position: relative;
    overflow-y: auto;
    padding: 4px 4px 24px;
  }
  .back {
    align-self: start;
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
  h2 {
    margin: 14px 0 6px;
    font-size: 1em;
  }
  .parts {
    flex-basis: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .small {
    font-size: 0.9em;
  }
</style>
