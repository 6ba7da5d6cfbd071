<script lang="ts">
  import type { Snippet } from 'svelte';

  // Rows behind one line at the foot of the queue.
  const { label, ids, chosenID, held, rowHeight, row }: {
    label: string;
    ids: string[];
    chosenID: string | undefined;
    /** The pointer is over the queue. */
    held: boolean;
    rowHeight: number;
    row: Snippet<[string]>;
  } = $props();

  /** A long list claims the room of only so many rows, or it would squeeze the desk's own. */
  const mostClaimed = 10;

  let unfolded = $state(false);
  /** The selected row shows below the closed fold, and stays while the pointer is over the queue. */
  let peek = $state<string>();
  $effect(() => {
    if (chosenID && ids.includes(chosenID)) peek = chosenID;
    else if (!held) peek = undefined;
  });
  const below = $derived(ids.filter((id) => unfolded || id === peek));
</script>

{#if ids.length}
  <button type="button" class="plain" aria-expanded={unfolded} onclick={() => (unfolded = !unfolded)}>
    {label}
    <svg viewBox="0 0 16 16" aria-hidden="true"><path d="m3 6 5 5 5-5" /></svg>
  </button>
  {#if below.length}
    <ul style:flex={below.length > 1 ? `0 1 ${Math.min(mostClaimed, below.length) * rowHeight}px` : 'none'}>
      {#each below as id (id)}{@render row(id)}{/each}
    </ul>
  {/if}
{/if}

<style>
  button {
    flex: none;
    display: flex;
    align-items: center;
    justify-content: space-between;
    height: 48px;
    padding: 0 20px;
    border-top: 1px solid var(--line);
    border-radius: 0;
    outline-offset: -3px;
    color: var(--quiet);
    font-weight: 400;
  }
  ul {
    position: relative;
    min-height: 0;
    overflow-y: auto;
    padding: 0 8px;
  }
  svg {
    width: 18px;
    height: 18px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.5;
  }
  [aria-expanded='true'] svg {
    transform: scaleY(-1);
  }
</style>
