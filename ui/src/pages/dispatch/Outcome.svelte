<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { factsOf } from '../../lib/api/earlier';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import Written from '../../parts/Written.svelte';
  import { partyWords } from '../../words/phrases';
  import { lineDetail } from '../../words/timeline';
  import { say, sayName } from '../../words/words.svelte';

  // How an incident ended and what the parties said of that. Whoever checks it or calls about it reads this first.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const kind = $derived(i.status === 'void' ? 'registered' : i.status === 'cancelled' ? 'cancelled' : 'resolved');
  const end = $derived(isClosed(i) && !i.merged_into ? factsOf(i).filter((l) => l.kind === kind && (l.verdict === 'accepted' || l.provisional)).pop() : undefined);
</script>

{#if end}
  <div class={['end', { done: end.kind === 'resolved' }]}>
    <p><strong><Written text={lineDetail(end, desk.county.gridName, desk.county.category(i.category))} /></strong></p>
    <p class="quiet">{timeOf(end.told_at, clock.now)} {end.by ? desk.county.nameOf(end.by) : say('name.automatic')}</p>
  </div>
{/if}
{#if i.ratings?.length}
  <ul>
    {#each i.ratings as v (v.party)}
      <li class={{ notice: v.satisfaction === 'unsatisfied' }}><Written text={partyWords(v.party)} />: <strong>{sayName('rating', v.satisfaction)}</strong> <Written text={v.words} /></li>
    {/each}
  </ul>
{/if}
{#if i.judgement}
  {const j = $derived(i.judgement)}
  <p>{say('course.judgement', { satisfied: j.satisfied, partly: j.partly, unsatisfied: j.unsatisfied, none: j.no_opinion })}</p>
{/if}

<style>
  .end,
  ul {
    overflow-wrap: anywhere;
  }
  .end {
    padding: 8px 12px;
    border-radius: 16px;
    background: var(--panel);
  }
  .end strong {
    font-size: 17px;
  }
  .done {
    background: var(--fine-soft);
  }
</style>
