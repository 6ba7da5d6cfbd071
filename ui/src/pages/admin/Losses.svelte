<script lang="ts">
  import type { Loss } from '../../lib/api/api';
  import { chosen, say } from '../../words/words.svelte';

  // Says what a change takes away, from whom, and how to avoid it.
  const { losses }: { losses: Loss[] } = $props();

  /** How many people or incidents one loss names; the rest are counted. */
  const named = 12;
  const some = (names: string[]): string => names.slice(0, named).join(say('losses.comma')) + (names.length > named ? '…' : '');
</script>

{#if losses.length > 0}
  <section class="notice" aria-label={say('losses.title')}>
    <strong>{say('losses.title')}</strong>
    <ul>
      {#each losses as loss, k (k)}
        <li>
          <p>{loss.what[chosen.language]}</p>
          {#if loss.people?.length}<p>{say('losses.people', { n: loss.people.length, names: some(loss.people.map((p) => p.name ?? say('name.person'))) })}</p>{/if}
          {#if loss.incidents?.length}<p>{say('losses.incidents', { n: loss.incidents.length, names: some(loss.incidents) })}</p>{/if}
          <p>{say('losses.avoid', { how: loss.do[chosen.language] })}</p>
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  section {
    overflow-wrap: anywhere;
  }
  li {
    margin-top: 8px;
  }
  p:first-child {
    font-weight: 700;
  }
</style>
