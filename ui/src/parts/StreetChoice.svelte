<script lang="ts">
  import type { Category } from '../lib/api/api';
  import { distinctNames, streetIn, withStreet, type Street } from '../lib/geo/streets';
  import { say } from '../words/words.svelte';
  import PickButton from './PickButton.svelte';

  // An optional choice that writes the street into the words of a place. Only small matters have it.
  let { category, streets, room = Infinity, words = $bindable() }: { category: Category | undefined; streets: Street[]; /** for so many buttons; more streets go behind one */ room?: number; words: string } = $props();

  const names = $derived(category?.streets ? distinctNames(streets) : []);
  const chosen = $derived(streetIn(words, names));
  const pick = (name: string): void => void (words = withStreet(words, name, names));
</script>

{#if names.length > room}
  <PickButton label={say('streets.which')} options={names.map((name) => ({ id: name, name }))} {chosen} {pick} />
{:else if names.length}
  <div role="group" aria-label={say('streets.which')}>
    <span>{say('streets.which')} <small class="quiet">{say('streets.optional')}</small></span>
    {#each names as name (name)}
      <button type="button" aria-pressed={name === chosen} onclick={() => pick(name)}>{name}</button>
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
