<script lang="ts">
  import type { Client } from '../../../lib/api/client';
  import { County } from '../../../lib/county/county.svelte';
  import { reasonOf } from '../../../words/reason';
  import { inputTime } from '../../../lib/time/times';
  import CountyMap from '../../../map/CountyMap.svelte';
  import { say } from '../../../words/words.svelte';
  import Confirm from '../Confirm.svelte';
  import MapCompare from './MapCompare.svelte';
  import { sizeWords } from './mapfiles';
  import MapForm from './MapForm.svelte';
  import { MapChange } from './mapchange.svelte';
  import type { Registry } from '../registry.svelte';

  // Shows the base map in force and replaces it.
  const { client, registry }: { client: Client; registry: Registry } = $props();

  const county = new County();
  // svelte-ignore state_referenced_locally
  const change = new MapChange(client, county.basemap);
  let trouble = $state('');
  let ending = $state(false);
  let loaded = $state(false);
  const map = $derived(county.basemap.inForce);

  // svelte-ignore state_referenced_locally
  registry.follow(load);

  // A map is judged by the villages on it, and most of them may have no box yet.
  $effect(() => {
    if (loaded && registry.stations.length) county.stations = registry.stations;
  });

  async function load(): Promise<void> {
    trouble = '';
    try {
      await Promise.all([county.load(client), county.basemap.load(client)]);
      loaded = true;
    } catch (e) {
      trouble = reasonOf(e);
    }
  }

  function end(): void {
    ending = false;
    void change.end();
  }
</script>

<main class="part">
  {#if trouble}<p role="alert">{trouble} <button type="button" onclick={load}>{say('signin.retry')}</button></p>{/if}
  {#if map !== undefined && change.preview}
    <MapCompare {client} {county} {change} preview={change.preview} />
  {:else if map !== undefined}
    <section class="card" aria-labelledby="in-force">
      <div class="picture"><CountyMap {county} incidents={[]} still select={() => undefined} /></div>
      <div class="facts">
        <h2 id="in-force">{map?.title || say('basemap.map')}</h2>
        {#if map}
          <dl>
            <dt>{say('basemap.credit')}</dt>
            <dd>{map.credit}</dd>
            <dt>{say('basemap.datum')}</dt>
            <dd>{say(`basemap.datum.${map.datum}`)}</dd>
            <dt>{say('basemap.size')}</dt>
            <dd class="figures">{sizeWords(map.bytes)}</dd>
            <dt>{say('basemap.by')}</dt>
            <dd class="figures">{county.nameOf(map.by)} · {inputTime(map.at).replace('T', ' ')}</dd>
            <dt>{say('basemap.version')}</dt>
            <dd class="figures">{map.version}</dd>
          </dl>
          {#if map.stations}<p class="quiet">{say('basemap.stations', { n: map.stations })}</p>{/if}
          {#if !map.here}<p role="status">{say('basemap.fetching')}</p>{/if}
          <button type="button" class="plain" disabled={change.busy} onclick={() => (ending = true)}>{say('basemap.end')}</button>
        {:else}
          <p>{say('basemap.none')}</p>
        {/if}
      </div>
    </section>
  {/if}
  {#if map !== undefined}<MapForm {change} first={!map} />{/if}
</main>
{#if ending}
  <Confirm title={say('basemap.end')} agree={end} close={() => (ending = false)}>
    <p>{say('basemap.end.means')}</p>
  </Confirm>
{/if}

<style>
  .part {
    display: grid;
    gap: 18px;
    grid-auto-rows: max-content;
    max-width: 1080px;
    padding: 8px 18px 32px;
    overflow-y: auto;
  }
  section {
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
    overflow: hidden;
  }
  .picture {
    min-height: 340px;
  }
  .facts {
    display: grid;
    gap: 12px;
    align-content: start;
    padding: 20px;
  }
  h2 {
    font-size: 1.1em;
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 6px 14px;
  }
  dt {
    color: var(--quiet);
  }
  dd {
    overflow-wrap: anywhere;
  }
  .facts button {
    justify-self: start;
    margin-left: -16px;
  }
  @media (max-width: 800px) {
    section {
      grid-template-columns: minmax(0, 1fr);
    }
    .picture {
      min-height: 240px;
    }
  }
</style>
