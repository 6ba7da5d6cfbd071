<script lang="ts">
  import type { InputView } from '../../../lib/api/api';
  import { clock } from '../../../lib/time/clock.svelte';
  import { say } from '../../../words/words.svelte';
  import { doubtOf, heardWords, modeAt, modeWords, troublesOf } from './inputstatus';

  // One input in the list. about names its station, place and category.
  const { input: v, about }: { input: InputView; about: string } = $props();

  const doubt = $derived(doubtOf(v, clock.now));
</script>

<span class="lines">
  <span class="head">
    <strong>{v.name}</strong>
    <span class="small figures {modeAt(v, clock.now) === 'on' ? 'quiet' : 'notice'}">{modeWords(v, clock.now)}</span>
  </span>
  <span class="small quiet">{about}</span>
  {#if v.state}<span class="small quiet figures">{say('inputs.heard')} {heardWords(v, clock.now)}</span>{/if}
  {#each troublesOf(v) as trouble (trouble)}<strong class="small trouble"><span aria-hidden="true">▲</span> {trouble}</strong>{/each}
  {#if doubt}<span class="small doubt">{doubt}</span>{/if}
</span>

<style>
  .lines {
    display: grid;
    flex: 1;
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 12px;
  }
  .small {
    font-size: 0.9em;
  }
  .notice {
    padding: 0 8px;
  }
  .trouble {
    color: var(--g2);
  }
  .doubt {
    color: var(--stale);
  }
</style>
