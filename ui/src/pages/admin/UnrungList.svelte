<script lang="ts">
  import type { Unrung } from '../../lib/api/api';
  import { chosen, say } from '../../words/words.svelte';

  // Who loses a push address; undefined if the station could not say.
  const { people }: { people: Unrung[] | undefined } = $props();
</script>

{#if !people}
  <p class="notice" role="status">{say('unrung.unknown')}</p>
{:else if people.length > 0}
  <div class="notice" role="status">
    <strong>{say('unrung.title')}</strong>
    <ul>
      {#each people as p (p.person)}<li>{p.what[chosen.language]}</li>{/each}
    </ul>
    {#if people.some((p) => p.makers?.length)}<p>{say('unrung.do')}</p>{/if}
  </div>
{/if}

<style>
  .notice {
    margin-top: 8px;
  }
  ul {
    margin: 6px 0;
    padding-left: 1.2em;
    list-style: disc;
  }
</style>
