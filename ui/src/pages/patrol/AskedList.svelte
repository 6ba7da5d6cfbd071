<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import CutShort from '../../parts/CutShort.svelte';
  import Age from '../../parts/Age.svelte';
  import { categoryWords } from '../../words/phrases';
  import { progressOf } from '../../lib/county/delivery';
  import { happened } from './happened';
  import { whereWords } from '../../lib/desk/where';
  import { say } from '../../words/words.svelte';

  // What somebody of a department has asked for, also after it was done: the receipt is read then.
  const { desk, select }: { desk: Desk; select: (id: string) => void } = $props();

  /** The rest is in the incident's number. */
  const most = 20;
  const list = $derived(
    [...desk.county.incidents.values()]
      .filter((i) => i.mine?.raised)
      .sort((a, b) => Number(isClosed(a)) - Number(isClosed(b)) || Date.parse(b.raised_at) - Date.parse(a.raised_at))
      .slice(0, most),
  );

  $effect(() => {
    if (desk.feed.state === 'up') void desk.county.loadIncidents(desk.client).catch(() => undefined);
  });
</script>

{#if list.length}
  <section aria-label={say('deliver.mine')}>
    <h2>{say('deliver.mine')}</h2>
    <ul>
      {#each list as i (i.id)}
        <li>
          <button type="button" class="tile" onclick={() => select(i.id)}>
            <strong>{categoryWords(desk.county.category(i.category), i.category)}</strong>
            <span class="state" class:over={isClosed(i)}>{say(`deliver.${progressOf(i)}`)}</span>
            <p>{happened(i, desk.county.category(i.category))}</p>
            <p>{whereWords(desk, i.place)}</p>
            <Age at={i.raised_at} />
          </button>
        </li>
      {/each}
    </ul>
    <CutShort county={desk.county} />
  </section>
{/if}

<style>
  h2 {
    margin: 8px 0 4px;
    font-size: 14px;
    color: var(--quiet);
  }
  button {
    display: block;
    width: 100%;
    margin-bottom: 8px;
    padding: 10px 12px;
    text-align: left;
  }
  .state {
    margin-left: 8px;
  }
  .over {
    color: var(--fine);
    font-weight: 700;
  }
</style>
