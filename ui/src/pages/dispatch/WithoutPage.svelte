<script lang="ts">
  import type { Shown } from '../../lib/api';
  import type { County } from '../../lib/county.svelte';
  import CallLink from '../../parts/CallLink.svelte';
  import { say, sayName } from '../../words/words.svelte';

  // Who has accepted by push, text or key and done nothing on a page since. No message has the exact place.
  const { county, incident: i }: { county: County; incident: Shown } = $props();

  const answers = $derived(i.alarm?.open === false ? [] : (i.answers ?? []).filter((a) => a.step === 'accepted' && a.way));
</script>

{#if answers.length}
  <div class="notice" role="note">
    <p>{say('desk.responder.blind')}</p>
    <ul>
      {#each answers as { person, way } (person)}
        {@const number = county.person(person)?.phone}
        <li>
          {say('desk.responder.way', { who: county.nameOf(person), how: sayName('notifier', way ?? '') })}
          {#if number}<CallLink {number} label="desk.responder.call" />{/if}
        </li>
      {/each}
    </ul>
  </div>
{/if}

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 18px;
  }
</style>
