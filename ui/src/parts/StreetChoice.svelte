<script lang="ts">
  import type { Category } from '../lib/api';
  import { distinctNames, streetIn, withStreet, type Street } from '../lib/streets';
  import { say } from '../words/words.svelte';

  // One optional touch that writes the street into the words of a place. Only small matters have it.
  let { category, streets, words = $bindable() }: { category: Category | undefined; streets: Street[]; words: string } = $props();

  const names = $derived(category?.streets ? distinctNames(streets) : []);
  const chosen = $derived(streetIn(words, names));
</script>

{#if names.length}
  <div role="group" aria-label={say('streets.which')}>
    <span>{say('streets.which')} <small class="quiet">{say('streets.optional')}</small></span>
    {#each names as name (name)}
      <button type="button" aria-pressed={name === chosen} onclick={() => (words = withStreet(words, name, names))}>{name}</button>
    {/each}
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    align-items: center;
  }
  button {
    min-width: 4em;
    overflow-wrap: anywhere;
  }
  [aria-pressed='true'] {
    background: var(--act);
    color: var(--on-act);
  }
</style>
