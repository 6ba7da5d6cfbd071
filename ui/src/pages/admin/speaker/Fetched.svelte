<script lang="ts">
  import type { Client } from '../../../lib/api/client';
  import { reasonOf } from '../../../words/reason';
  import Played from '../../../parts/Played.svelte';

  // Fetches a sound from the station and offers to play it.
  const { client, path, label }: { client: Client; path: string; label: string } = $props();

  let url = $state('');
  let trouble = $state('');

  $effect(() => {
    let made = '';
    let gone = false;
    client.file(path).then(
      (wav) => {
        if (!gone) [url, trouble] = [(made = URL.createObjectURL(wav)), ''];
      },
      (e: unknown) => (trouble = reasonOf(e)),
    );
    return () => {
      gone = true;
      URL.revokeObjectURL(made);
    };
  });
</script>

<div role="group" aria-label={label}>
  <p class="quiet">{label}</p>
  {#if trouble}<p role="alert">{trouble}</p>{:else if url}{#key url}<Played {url} />{/key}{/if}
</div>

<style>
  p {
    margin-bottom: 6px;
  }
</style>
