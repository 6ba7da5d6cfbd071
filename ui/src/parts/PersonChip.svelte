<script lang="ts">
  import type { Snippet } from 'svelte';

  // A person with their most important state: minutes away, on the scene, or unreachable.
  const {
    name,
    state = 'coming',
    wide = false,
    children,
  }: { name: string; state?: 'coming' | 'there' | 'away'; wide?: boolean; children?: Snippet } = $props();

  const first = $derived(Array.from(name.trim())[0] ?? '');
</script>

<span class="chip {state}" class:wide>
  <span class="face" aria-hidden="true">{first}</span>
  <span class="name">{name}</span>
  {#if children}<span class="note">{@render children()}</span>{/if}
</span>

<style>
  .chip {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    max-width: 100%;
    padding: 4px 14px 4px 5px;
    border-radius: 999px;
    background: var(--honey-soft);
    color: var(--ink);
    font-weight: 600;
  }
  .wide {
    display: flex;
  }
  .face {
    display: grid;
    place-items: center;
    flex: none;
    width: 2em;
    height: 2em;
    border-radius: 50%;
    background: var(--honey);
    color: var(--on-honey);
    font-size: 0.85em;
    font-weight: 700;
  }
  .name {
    flex: none;
  }
  .note {
    color: var(--quiet);
    font-size: 0.88em;
    font-weight: 500;
  }
  .wide .note {
    flex: 1;
    display: flex;
    gap: 8px;
  }
  .there {
    background: var(--fine-soft);
  }
  .there .face {
    background: var(--fine);
    color: var(--on-grade);
  }
  .away {
    background: transparent;
    box-shadow: inset 0 0 0 1.5px var(--line);
  }
  .away .face {
    background: var(--line);
    color: var(--quiet);
  }
</style>
