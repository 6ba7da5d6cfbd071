<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { Client } from '../../../lib/api/client';
  import type { County } from '../../../lib/county/county.svelte';
  import { keepFile } from '../../../lib/browser/file';
  import { reasonOf } from '../../../words/reason';
  import CountyMap from '../../../map/CountyMap.svelte';
  import { proposalOf } from '../../../map/proposal';
  import { say } from '../../../words/words.svelte';
  import { TerritoryChange } from './territorychange.svelte';
  import TerritoryChoices from './TerritoryChoices.svelte';
  import TerritoryFindings from './TerritoryFindings.svelte';

  // Shows the territory in force, and a file of areas on top of it before it is saved.
  const { client, county, load }: { client: Client; county: County; load: () => Promise<void> } = $props();

  // svelte-ignore state_referenced_locally
  const change = new TerritoryChange(client, load);
  let trouble = $state('');
  const step = $derived(change.step);
  const overlay = $derived(change.checked && proposalOf(change.checked.preview));
  const outlined = $derived(new Set(county.grids.outlines.map((o) => o.id)));
  const counts = $derived({ grids: county.grids.grids.length, drawn: county.grids.grids.filter((g) => outlined.has(g.id)).length, marks: county.grids.landmarks.length });

  onDestroy(() => change.close());

  async function download(): Promise<void> {
    const { text } = await client.search<{ text: string }>('/v1/territory');
    keepFile(new Blob([text], { type: 'application/geo+json' }), `${say('areas.export.file')}.geojson`);
  }

  function open(input: HTMLInputElement): void {
    const file = input.files?.[0];
    if (file) void change.open(file);
    input.value = '';
  }
</script>

<div class="borders">
  <div class="picture card">
    <div class="map"><CountyMap {county} incidents={[]} {overlay} select={() => undefined} /></div>
    {#if change.checked}
      <ul class="key">
        {#if !change.checked.preview.nearby}<li><i class="new"></i>{say('areas.key.new')}</li>{/if}
        <li><i class="now"></i>{say('areas.key.now')}</li>
        {#if change.checked.preview.stations.some((s) => s.outside)}<li><i class="outside"></i>{say('areas.key.outside')}</li>{/if}
      </ul>
    {/if}
  </div>
  <section class="card pane" aria-labelledby="areas-head" aria-busy={change.busy}>
    <h2 id="areas-head">{change.file?.name ?? say('areas.now')}</h2>
    {#if trouble}<p role="alert">{trouble}</p>{/if}
    <div role="status">
      {#if step.state === 'sending'}<p class="notice">{step.share < 1 ? say('areas.sending', { n: Math.round(step.share * 100) }) : say('areas.reading')}</p>
      {:else if step.state === 'saving'}<p class="notice">{say('admin.sending')}</p>
      {:else if step.state === 'waiting'}<p class="notice">{say('admin.waiting')}</p>
      {:else if step.state === 'done'}<p class="done">{say('admin.done')}</p>
      {:else if step.state === 'stale' || step.state === 'overtaken'}<p class="notice">{say(`areas.${step.state}`)}</p>
      {:else if step.state === 'refused'}<p class="notice">{reasonOf(step.error)}</p>{/if}
    </div>
    {#if change.checked}
      {#key change.checked}<TerritoryFindings {change} checked={change.checked} />{/key}
      <TerritoryChoices {change} preview={change.checked.preview} />
    {:else if !change.file}
      <p>{say('areas.count', counts)}{say('areas.means')}</p>
      {#if county.grids.nearby}<p>{say('nearby.count', { hydrant: 0, pond: 0, aed: 0, ...county.grids.nearby })}</p>{/if}
    {/if}
    <div class="buttons">
      <label class="file-button">
        {say(change.file ? 'areas.other' : 'areas.choose')}
        <input type="file" disabled={change.busy} onchange={(e) => open(e.currentTarget)} />
      </label>
      {#if change.file}<button type="button" class="plain" disabled={change.busy} onclick={() => change.close()}>{say('areas.cancel')}</button>
      {:else}<button type="button" class="plain" onclick={() => download().then(() => (trouble = ''), (e: unknown) => (trouble = reasonOf(e)))}>{say('areas.export')}</button>{/if}
    </div>
    {#if !change.checked}<p class="quiet">{say('areas.formats')}</p><p class="quiet">{say('nearby.formats')}</p>{/if}
  </section>
</div>

<style>
  .borders {
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) 440px;
    gap: 18px;
    min-height: 0;
    padding-bottom: 18px;
  }
  .picture {
    display: grid;
    grid-template-rows: minmax(0, 1fr) auto;
    overflow: hidden;
  }
  section {
    grid-auto-rows: max-content;
    overflow-y: auto;
  }
  [role='status']:not(:has(p)) {
    margin-top: -14px;
  }
  .key,
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 18px;
  }
  .key {
    padding: 8px 16px;
  }
  i {
    display: inline-block;
    width: 16px;
    height: 16px;
    margin-right: 6px;
    vertical-align: -2px;
  }
  .new {
    border: 2px solid var(--act);
  }
  .now {
    border: 1px dashed var(--map-ink);
  }
  .outside {
    border: 3px solid var(--g2);
    border-radius: 50%;
  }
  @media (max-width: 860px) {
    .borders {
      grid-template: 320px max-content / minmax(0, 1fr);
      overflow-y: auto;
    }
  }
</style>
