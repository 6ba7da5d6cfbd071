<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { numberOf, readable } from '../../lib/incident/number';
  import PagedTimeline from '../../parts/PagedTimeline.svelte';
  import Written from '../../parts/Written.svelte';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { allMergedInto, countAfterMerge } from './merged';

  // The reports that were merged into an incident. Each opens to its own timeline.
  const { desk, incident: i, unmerge }: { desk: Desk; incident: Shown; unmerge: (other: string) => void } = $props();

  const merged = $derived(allMergedInto(i.id, [...desk.county.incidents.values()]).filter((m) => m.status === 'merged'));
</script>

{#each merged as m (m.id)}
  {const fresh = $derived(countAfterMerge(m))}
  <section aria-label={say('similar.merged')}>
    <details open={fresh > 0}>
      <summary>
        {say('similar.merged')}: {categoryWords(desk.county.category(m.category), m.category)} <span class="figures">#{readable(numberOf(m.id))}</span>
        {#if fresh}<strong>{say('similar.fresh', { n: fresh })}</strong>{/if}
        {#if m.note}<span class="quiet"><Written text={m.note} /></span>{/if}
      </summary>
      <PagedTimeline {desk} incident={m} whole />
    </details>
    <button type="button" class="plain" onclick={() => unmerge(m.id)}>{say('course.unmerge')}</button>
  </section>
{/each}

<style>
  section {
    display: flex;
    align-items: flex-start;
  }
  details {
    flex: 1;
    min-width: 0;
  }
  summary {
    overflow: hidden;
    line-height: 44px;
    text-overflow: ellipsis;
    white-space: nowrap;
    cursor: pointer;
  }
  strong {
    color: var(--g2);
  }
  button {
    flex: none;
    padding: 0 0 0 8px;
  }
</style>
