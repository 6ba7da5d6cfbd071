<script lang="ts" generics="T">
  import type { Snippet } from 'svelte';
  import { say } from '../../words/words.svelte';

  // Shows a long list one page at a time.
  const { all, size, children }: { all: T[]; size: number; children: Snippet<[T[]]> } = $props();

  let wanted = $state(1);
  let top: HTMLElement;
  const pages = $derived(Math.max(1, Math.ceil(all.length / size)));
  const page = $derived(Math.min(wanted, pages));

  function turn(by: number): void {
    wanted = page + by;
    top.focus({ preventScroll: true });
    top.scrollIntoView();
  }
</script>

<div bind:this={top} tabindex="-1" class="page">{@render children(all.slice((page - 1) * size, page * size))}</div>
{#if pages > 1}
  <div class="turn">
    <button type="button" disabled={page === 1} onclick={() => turn(-1)}>{say('list.page.back')}</button>
    <span class="figures" aria-live="polite">{say('list.page', { page, pages })}</span>
    <button type="button" disabled={page === pages} onclick={() => turn(1)}>{say('list.page.next')}</button>
  </div>
{/if}

<style>
  .page {
    outline: none;
  }
  .turn {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 12px;
    margin-top: 8px;
  }
</style>
