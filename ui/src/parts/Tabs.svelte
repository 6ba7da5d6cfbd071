<script lang="ts" generics="Id extends string">
  import type { Snippet } from 'svelte';

  interface Tab {
    id: Id;
    title: string;
    /** How many things in it are new. */
    news?: number;
  }

  // A row of tabs above one panel, which takes the height that is left and scrolls inside it.
  let { tabs, open = $bindable(), children }: { tabs: Tab[]; open: Id; children: Snippet } = $props();

  const name = $props.id();
  const buttons = $state<HTMLElement[]>([]);

  function keydown(e: KeyboardEvent, from: number): void {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[e.key];
    if (!step) return;
    e.stopPropagation();
    const next = buttons[(from + step + tabs.length) % tabs.length];
    next?.focus();
    next?.click();
  }
</script>

<div class="tabs" role="tablist">
  {#each tabs as tab, k (tab.id)}
    {const selected = $derived(tab.id === open)}
    <button bind:this={buttons[k]} type="button" role="tab" id="{name}-{tab.id}" aria-selected={selected} tabindex={selected ? 0 : -1} onclick={() => (open = tab.id)} onkeydown={(e) => keydown(e, k)}>
      {tab.title}
      {#if tab.news}<span class="news figures">{tab.news}</span>{/if}
    </button>
  {/each}
</div>
<div class="panel" role="tabpanel" tabindex="0" aria-labelledby="{name}-{open}">{@render children()}</div>

<style>
  .tabs {
    display: flex;
    flex: none;
    border-bottom: 1px solid var(--line);
  }
  button {
    flex: 1;
    padding: 4px;
    border-bottom: 3px solid transparent;
    border-radius: 0;
    background: none;
    color: var(--quiet);
    font-weight: 400;
    white-space: nowrap;
  }
  [aria-selected='true'] {
    border-color: var(--act);
    color: var(--ink);
    font-weight: 700;
  }
  .news {
    display: inline-block;
    min-width: 1.45em;
    border-radius: 1em;
    background: var(--act);
    color: var(--on-act);
    font-weight: 700;
  }
  .panel {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    overflow-y: auto;
  }
</style>
