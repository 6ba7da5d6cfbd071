<script lang="ts">
  import type { Snippet } from 'svelte';

  // A menu behind one button. A click inside or outside closes it.
  const { label, up = false, icon, children }: { label: string; up?: boolean; icon?: Snippet; children: Snippet } = $props();

  let open = $state(false);
  let box: HTMLElement;
  let panel = $state<HTMLElement>();
  let button: HTMLElement;

  function keydown(e: KeyboardEvent): void {
    if (e.key !== 'Escape' || !open) return;
    e.stopPropagation();
    open = false;
    button.focus();
  }
</script>

<svelte:window
  onpointerdown={(e) => open && !box.contains(e.target as Node) && (open = false)}
  onclick={(e) => panel?.contains(e.target as Node) && (open = false)}
  onkeydowncapture={keydown}
/>

<div bind:this={box} class="menu">
  <button bind:this={button} type="button" class={['plain', { icon }]} aria-label={icon ? label : undefined} title={icon ? label : undefined} aria-expanded={open} onclick={() => (open = !open)}>
    {#if icon}{@render icon()}{:else}{label}{/if}
  </button>
  {#if open}<div bind:this={panel} class={['panel', { up }]} role="group" aria-label={label}>{@render children()}</div>{/if}
</div>

<style>
  .menu {
    position: relative;
  }
  button.icon {
    display: grid;
    place-items: center;
    padding: 0;
  }
  .panel {
    position: absolute;
    z-index: 2100;
    top: 100%;
    right: 0;
    display: grid;
    min-width: 220px;
    max-height: 70vh;
    overflow-y: auto;
    padding: 8px;
    border-radius: 14px;
    background: var(--raised);
    box-shadow: var(--lift), 0 0 0 1px var(--line);
  }
  .up {
    top: auto;
    bottom: 100%;
  }
  .panel :global(button),
  .panel :global(a) {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 16px;
    min-height: 44px;
    padding: 6px 12px;
    background: transparent;
    color: var(--ink);
    font-weight: 500;
    text-align: left;
    text-decoration: none;
    white-space: nowrap;
  }
  .panel :global([aria-pressed='true']) {
    color: var(--act);
    font-weight: 700;
  }
  .panel :global(button:hover),
  .panel :global(a:hover) {
    background: var(--chosen);
  }
</style>
