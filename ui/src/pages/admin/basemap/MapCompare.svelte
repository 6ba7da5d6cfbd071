<script lang="ts">
  import { onMount } from 'svelte';
  import type { MapPreview, Point } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import type { County } from '../../../lib/county/county.svelte';
  import CountyMap from '../../../map/CountyMap.svelte';
  import { chosen, isKey, say } from '../../../words/words.svelte';
  import type { MapChange } from './mapchange.svelte';
  import { sizeWords } from './mapfiles';
  import MapOutcome from './MapOutcome.svelte';

  // Shows an uploaded map beside the one in force, with what it would take away, until the admin decides.
  const { client, county, change, preview }: { client: Client; county: County; change: MapChange; preview: MapPreview } = $props();

  let heading: HTMLElement;
  let view = $state.raw<{ centre: Point; zoom: number }>();
  // Not through the device's cache, which holds one map: the one in force.
  const basemap = $derived({ info: preview.map, read: (id: string, from: number, length: number) => client.piece(`/v1/map/${id}`, from, length) });
  const imported = $derived(preview.imported);
  const layers = $derived(
    Object.entries(imported?.layers ?? {}).flatMap(([layer, n]) => {
      const key = `basemap.layer.${layer}`;
      return isKey(key) ? [`${say(key)} ${n}`] : [];
    }),
  );

  onMount(() => heading.focus());
</script>

<section class="card pane" aria-labelledby="map-preview">
  <h2 id="map-preview" tabindex="-1" bind:this={heading}>{say('basemap.preview')}</h2>
  {#if preview.warnings.length}
    <div class="notice">
      <strong>{say('basemap.warnings')}</strong>
      <ul>
        {#each preview.warnings as warning, k (k)}<li>{warning[chosen.language]}</li>{/each}
      </ul>
    </div>
  {/if}
  <div class="both">
    <figure>
      <figcaption><strong>{say('basemap.now')}</strong> {county.basemap.inForce ? county.basemap.inForce.title : say('basemap.now.none')}</figcaption>
      <div class="picture"><CountyMap {county} incidents={[]} select={() => undefined} label={say('basemap.now')} bind:view /></div>
    </figure>
    <figure>
      <figcaption><strong>{say('basemap.next')}</strong> {preview.map.title}</figcaption>
      <div class="picture"><CountyMap {county} {basemap} incidents={[]} select={() => undefined} label={say('basemap.next')} bind:view /></div>
    </figure>
  </div>
  <div>
    <p>{say('basemap.holds', { what: [...layers, sizeWords(preview.map.bytes)].join(' · ') })}</p>
    {#if imported?.unbuilt}<p>{say('basemap.unbuilt', { n: imported.unbuilt })}</p>{/if}
    {#if imported?.plain}<p>{say('basemap.plain', { n: imported.plain })}</p>{/if}
    {#if imported?.left_out}<p>{say('basemap.left', { n: imported.left_out })}</p>{/if}
    <p class="quiet">{say('basemap.look')}</p>
  </div>
  <MapOutcome outcome={change.outcome} />
  <div class="pair">
    <button type="button" class="act" disabled={change.busy} onclick={() => change.confirm()}>{say('basemap.send')}</button>
    <button type="button" disabled={change.busy} onclick={() => change.discard()}>{say('basemap.discard')}</button>
  </div>
</section>

<style>
  h2 {
    outline: none;
  }
  li {
    margin-top: 4px;
  }
  .both {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(320px, 100%), 1fr));
    gap: 14px;
  }
  figure {
    margin: 0;
  }
  .picture {
    height: 320px;
    margin-top: 6px;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: 12px;
  }
  .pair {
    display: flex;
    gap: 10px;
  }
  .pair button {
    flex: 0 1 180px;
  }
</style>
