<script lang="ts">
  import { untrack } from 'svelte';
  import type { Photos } from '../lib/outbox/photos.svelte';
  import { say } from '../words/words.svelte';
  import Played from './Played.svelte';

  // A voice message of an event. It appears by itself once a station has it.
  const { photos, hash }: { photos: Photos; hash: string } = $props();

  const sound = $derived(photos.get(hash));

  $effect(() => {
    const wanted = hash;
    return untrack(() => photos.want(wanted));
  });
</script>

{#if sound.state === 'shown'}
  <Played url={sound.url} />
{:else}
  <span class="none quiet" role="status">{say(`voice.${sound.state}`)}</span>
{/if}

<style>
  .none {
    display: inline-block;
    padding: 4px 8px;
    border: 1px dashed var(--line);
    border-radius: 6px;
  }
</style>
