<script lang="ts">
  import type { Snippet } from 'svelte';

  // A person with their most important state: agreed to go, minutes away, on the scene, or unreachable.
  const {
    name,
    title = '',
    state = 'coming',
    children,
  }: { name: string; /** Their office, before the name. */ title?: string; state?: 'agreed' | 'coming' | 'there' | 'away'; children?: Snippet } = $props();

  const first = $derived(Array.from(name.trim())[0] ?? '');
  /** A longer name, such as a namesake's with role and home, gets a line of its own. */
  const maxBeside = 8;
</script>

<span class={['chip', state, { long: name.length > maxBeside }]}>
  <span class="face" aria-hidden="true">{first}</span>
  <span class="name">{title ? `${title} ${name}` : name}</span>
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
  .face {
    display: grid;
    place-items: center;
    flex: none;
    width: 1.8em;
    height: 1.8em;
    border-radius: 50%;
    background: var(--honey);
    color: var(--on-honey);
    font-weight: 700;
  }
  .name {
    flex: none;
  }
  .note {
    color: var(--quiet);
    font-weight: 500;
  }
  .long {
    flex-wrap: wrap;
    row-gap: 0;
    border-radius: 18px;
  }
  .long .name {
    flex: 1 1 calc(100% - 3em);
  }
  .long .note {
    margin-left: 2.5em;
  }
  .agreed .face {
    background: none;
    box-shadow: inset 0 0 0 2px var(--honey);
    color: inherit;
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
