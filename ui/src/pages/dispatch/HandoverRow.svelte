<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HandoverIncident } from '../../lib/api/api';
  import { descriptionLines } from '../../lib/county/description';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import DeviceMark from '../../parts/DeviceMark.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import Written from '../../parts/Written.svelte';
  import { categoryWords, placeWords } from '../../words/phrases';
  import { say, sayName } from '../../words/words.svelte';
  import { callsOf, lacksOf } from './rownotes';

  // One incident of a hand-over: a single line, or the whole of it. On paper every row is whole.
  const { desk, row: m, whole, chosen, choose, children }: { desk: Desk; row: HandoverIncident; whole: boolean; chosen: boolean; choose: () => void; children: Snippet } = $props();

  const i = $derived(m.incident);
  const category = $derived(desk.county.category(i.category));
</script>

<li class={{ brief: !whole && !chosen, sealed: i.sealed }}>
  <div class="line">
    <button type="button" class="plain" aria-expanded={chosen} onclick={choose}>
      {#if i.drill}<DrillMark />{/if}<DeviceMark of={i} {category} />
      <GradeMark grade={i.grade} />
      <strong>{categoryWords(category, i.category)}</strong>
      <span class="told">{placeWords(i.place, desk.county.gridName)}</span>
    </button>
    <p class="rest">
      {#each [...callsOf(desk, i), ...lacksOf(desk, i, { merged: undefined, stuck: undefined })] as words, k (k)}<strong class="lack told">{words}</strong>{/each}
      <span>{sayName('status', i.status)}</span>
      <time class="figures quiet">{timeOf(i.raised_at, clock.now)}</time>
      {#if i.note}<span class="told"><Written text={i.note} /></span>{/if}
      {#each descriptionLines(category, i.description?.answers, Boolean(i.chase)) as words, k (k)}<span class="told">{words}</span>{/each}
      {#if m.acknowledged}
        <span class="ok">✓ {say('handover.acked', { person: desk.county.nameOf(m.acknowledged.by), time: timeOf(m.acknowledged.at, clock.now) })} <span class="told"><Written text={m.words} /></span></span>
      {/if}
    </p>
  </div>
  {#each m.said as s (s.at + s.by)}
    <p class="said told"><strong>{desk.county.nameOf(s.by)}</strong> <span class="figures quiet">{timeOf(s.at, clock.now)}</span> <Written text={s.words} /></p>
  {/each}
  {@render children()}
</li>

<style>
  li {
    grid-column: 1 / -1;
    min-width: 0;
    border-bottom: 1px solid var(--line);
  }
  .line,
  button {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 10px;
  }
  button {
    max-width: 100%;
    min-height: 28px;
    padding: 0;
    border-radius: 4px;
    color: inherit;
    font-weight: 400;
    text-align: left;
  }
  .rest {
    display: contents;
  }
  .lack {
    color: var(--g2);
  }
  .ok {
    color: var(--fine);
  }
  .said {
    margin-bottom: 4px;
    padding-left: 10px;
    border-left: 4px solid var(--act);
  }
  @media screen {
    .brief {
      grid-column: auto;
    }
    .brief button {
      flex-wrap: nowrap;
      gap: 6px;
      white-space: nowrap;
    }
    .brief .told {
      overflow: hidden;
      text-overflow: ellipsis;
    }
    .brief .rest {
      display: none;
    }
  }
  @media print {
    .sealed .told {
      display: none;
    }
  }
</style>
