<script lang="ts">
  import type { Place } from '../lib/api/api';
  import { pointOf } from '../lib/geo/geo';
  import { lastApp, mapApps, mapLink, rememberApp, type MapApp } from '../lib/geo/mapapps';
  import { say } from '../words/words.svelte';

  // Opens a place in the map app chosen last. It is a plain link; nothing is loaded. People who may not know the exact
  // place receive no coordinates and see no link.
  const { place }: { place: Place } = $props();

  const to = $derived(pointOf(place));
  let app = $state<MapApp>(lastApp());
  let others = $state(false);

  function choose(next: MapApp): void {
    rememberApp(next);
    // After the browser has followed the link, because this change may remove it.
    setTimeout(() => {
      app = next;
      others = false;
    });
  }
</script>

{#snippet link(one: MapApp, words: string)}
  {#if to}<a href={mapLink(one, to, say('navigate.there'))} target="_blank" rel="noopener noreferrer" onclick={() => choose(one)}>{words}</a>{/if}
{/snippet}

{#if to}
  <div class="navigate">
    {@render link(app, say('navigate.go', { app: say(`navigate.${app}`) }))}
    <button type="button" class="plain" aria-expanded={others} onclick={() => (others = !others)}>{say('navigate.other')}</button>
    {#if others}
      {#each mapApps.filter((a) => a !== app) as one (one)}{@render link(one, say(`navigate.${one}`))}{/each}
    {/if}
  </div>
{/if}

<style>
  .navigate {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: 0 16px;
  }
  button {
    padding: 8px 0;
  }
  a {
    display: inline-flex;
    align-items: center;
    min-height: 44px;
    font-weight: 600;
  }
</style>
