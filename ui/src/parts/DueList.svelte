<script lang="ts">
  import type { DueView } from '../lib/api/api';
  import { clock } from '../lib/time/clock.svelte';
  import type { County } from '../lib/county/county.svelte';
  import { categoryWords, codedWords, placeWords, spanWords } from '../words/phrases';
  import { say, sayName } from '../words/words.svelte';
  import { shortNumber } from '../lib/incident/number';

  // The tasks due today, the earliest first. It shows incidents and times, never who was how fast.
  const { county, list, select }: { county: County; list: DueView[]; select: (id: string) => void } = $props();

  const step = (d: DueView): string => (d.step ? codedWords(county.category(d.category)?.steps, d.step) : '');
  const spans = (d: DueView): boolean => d.task === 'wish' || d.task === 'appointment' || d.task === 'visit';
</script>

<ul>
  {#each list as d (d.incident + d.task + (d.step ?? '') + d.at)}
    <li>
      <button type="button" class={{ late: d.overdue }} onclick={() => select(d.incident)}>
        <span>
          <strong>{sayName('task', d.task)}{step(d) ? `: ${step(d)}` : ''}</strong>
          {#if d.overdue}<span class="tag">{say('due.late')}</span>{/if}
        </span>
        <span class="figures">
          {spans(d) ? spanWords(d.at, d.until, clock.now) : say('due.by', { time: spanWords(d.at, undefined, clock.now) })}
        </span>
        <span class="quiet">
          {categoryWords(county.category(d.category), d.category)} #{shortNumber(d.incident)} · {placeWords(d.place, county.gridName)} · {sayName('status', d.status)}
        </span>
      </button>
    </li>
  {/each}
</ul>

<style>
  button {
    display: grid;
    width: 100%;
    margin-bottom: 8px;
    padding: 8px 12px;
    text-align: left;
  }
  .late {
    border-left: 6px solid var(--g2);
  }
  .tag {
    padding: 0 8px;
    border: 1px solid currentColor;
    border-radius: 999px;
    font-size: 14px;
    font-weight: 700;
    color: var(--g2);
  }
</style>
