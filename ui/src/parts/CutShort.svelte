<script lang="ts">
  import type { County } from '../lib/county/county.svelte';
  import { say } from '../words/words.svelte';

  // Says what a list of incidents lacks. older: the list is meant to go back in time.
  const { county, older = false }: { county: County; older?: boolean } = $props();
</script>

{#if county.incomplete}<p class="notice" role="status">{say('app.incomplete')}</p>{/if}
{#if older && county.hasOlder}<p class="quiet">{say('app.newest')}</p>{/if}

<style>
  p {
    margin: 4px 12px;
  }
</style>
