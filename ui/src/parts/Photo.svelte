<script lang="ts">
  import { untrack } from 'svelte';
  import type { Photos } from '../lib/outbox/photos.svelte';
  import { say } from '../words/words.svelte';
  import Dialog from './Dialog.svelte';

  // A photo as a thumbnail that opens on the full screen. It appears by itself once a station has it.
  const { photos, hash, card, onCard = false }: {
    photos: Photos;
    hash: string;
    /** Puts the photo on the clue card; for dispatchers. */
    card?: ((hash: string) => void) | undefined;
    onCard?: boolean;
  } = $props();

  let large = $state(false);
  const picture = $derived(photos.get(hash));

  $effect(() => {
    const wanted = hash;
    return untrack(() => photos.want(wanted));
  });

  function put(): void {
    card?.(hash);
    large = false;
  }
</script>

{#if picture.state === 'shown'}
  <button type="button" class="thumb" aria-label={say('photo.show')} onclick={() => (large = true)}><img src={picture.url} alt={say('photo.title')} /></button>
  {#if large}
    <Dialog title={say('photo.title')} close={() => (large = false)}>
      <img class="large" src={picture.url} alt={say('photo.title')} />
      {#if onCard}
        <p class="quiet">{say('photo.oncard')}</p>
      {:else if card}
        <button type="button" class="act" onclick={put}>{say('photo.tocard')}</button>
      {/if}
    </Dialog>
  {/if}
{:else}
  <span class="none quiet" role="status">{say(`photo.${picture.state}`)}</span>
{/if}

<style>
  .thumb {
    padding: 0;
    min-height: 0;
    border: 1px solid var(--line);
    border-radius: 6px;
    overflow: hidden;
    line-height: 0;
  }
  .thumb img {
    width: 112px;
    height: 84px;
    object-fit: cover;
  }
  .large {
    max-width: 100%;
    max-height: 70vh;
    object-fit: contain;
  }
  .none {
    display: inline-block;
    padding: 4px 8px;
    border: 1px dashed var(--line);
    border-radius: 6px;
  }
  .act {
    margin-top: 12px;
  }
</style>
