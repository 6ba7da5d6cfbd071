<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { ageOf, clock } from '../../lib/time/clock.svelte';
  import { ageWords } from '../../words/phrases';
  import { say, sayName } from '../../words/words.svelte';

  // The escalation of an alarm with too few responders or police, until enough are coming or a dispatcher acknowledges it.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const numbers = $derived({
    wanted: i.wanted ?? 0,
    coming: i.coming ?? 0,
    age: say('age.ago', { age: ageWords(ageOf(i.short?.since ?? i.raised_at, clock.now)) }),
  });
</script>

{#if i.short}
  <div class="short" role="alert">
    <p>
      <strong>{say(numbers.coming < numbers.wanted ? 'escalation.short.said' : 'escalation.police.said', numbers)}</strong>
      {#if i.short.level}<span>{say('escalation.short.level', { level: sayName('level', i.short.level) })}</span>{/if}
    </p>
    <button type="button" onclick={() => void desk.do(i.id, { kind: 'acknowledged' })}>
      {say('escalation.acknowledge')}
    </button>
    <p class="quiet">{say('escalation.acknowledge.meaning')}</p>
  </div>
{:else if i.acknowledged && i.alarm?.open}
  <p class="quiet">{say('escalation.acknowledged', { who: desk.county.nameOf(i.acknowledged.by) })}</p>
{/if}

<style>
  .short {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 12px;
    padding: 8px 16px;
    border-radius: 18px;
    background: var(--honey-soft);
  }
  .short p:first-child {
    flex: 1;
  }
  .short .quiet {
    flex-basis: 100%;
  }
  button {
    padding: 6px 12px;
  }
</style>
