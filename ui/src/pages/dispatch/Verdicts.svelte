<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import Written from '../../parts/Written.svelte';
  import { partyWords } from '../../words/phrases';
  import { sayName } from '../../words/words.svelte';

  // What the parties said of the outcome. Whoever checks the incident reads it first.
  const { incident: i }: { incident: Shown } = $props();
</script>

{#if i.ratings?.length}
  <ul>
    {#each i.ratings as v (v.party)}
      <li class:notice={v.satisfaction === 'unsatisfied'}><Written text={partyWords(v.party)} />: <strong>{sayName('rating', v.satisfaction)}</strong> <Written text={v.words} /></li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: grid;
    gap: 6px;
    overflow-wrap: anywhere;
  }
</style>
