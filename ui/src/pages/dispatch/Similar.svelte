<script lang="ts">
  import type { Shown, SimilarFound } from '../../lib/api/api';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { readable, numberOf, shortNumber } from '../../lib/incident/number';
  import PagedTimeline from '../../parts/PagedTimeline.svelte';
  import Written from '../../parts/Written.svelte';
  import { ageWords, apartWords, categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { keyOf } from './commands';
  import { allMergedInto, countAfterMerge } from './merged';

  // Possible duplicates, and the incidents merged into this one with their timelines.
  const {
    desk,
    incident: i,
    merge,
    unmerge,
    show,
  }: { desk: Desk; incident: Shown; merge: (other: string) => void; unmerge: (other: string) => void; show: (id: string) => void } = $props();

  let found = $state.raw<SimilarFound>();
  const marks = $derived(desk.county.similar[i.id]);
  const merged = $derived(allMergedInto(i.id, [...desk.county.incidents.values()]).filter((m) => m.status === 'merged'));
  /** By default only the most likely duplicate is shown. */
  let every = $state(false);
  const name = (category: string): string => categoryWords(desk.county.category(category), category);

  // Request again only when the list may have changed, not on every frame.
  const id = $derived(i.id);
  const away = $derived(i.status === 'archived');
  const waits = $derived(i.waiting === 'follow_up');
  const open = $derived(!isClosed(i));
  const asked = $derived(`${JSON.stringify(marks ?? [])} ${merged.length} ${waits}`);

  $effect(() => {
    void asked;
    if (away) return;
    let gone = false;
    void desk.county
      .loadSimilarTo(desk.client, id)
      .then((f) => {
        if (!gone) found = f;
        // The desk and the follow-up call need their reporters, also long after the merge.
        if (waits || open) for (const m of f.merged) if (!desk.county.incidents.get(m.id)?.may) void desk.county.loadIncident(desk.client, m.id).catch(() => undefined);
      })
      .catch(() => undefined);
    return () => (gone = true);
  });
</script>

{#if i.merged_into}
  <p class="notice" role="note">
    {say('similar.into', { n: shortNumber(i.merged_into) })}
    <button type="button" onclick={() => show(i.merged_into ?? '')}>{say('similar.show')}</button>
  </p>
{/if}
{#if !isClosed(i) && found?.similar.length}
  <section aria-label={say('similar.title')}>
    <h3>{say('similar.title')}</h3>
    <ul>
      {#each every ? found.similar : found.similar.slice(0, 1) as s, k (s.incident)}
        <li>
          <button type="button" class="plain" onclick={() => show(s.incident)}>
            <strong>{name(s.category)}</strong> <span class="figures">#{shortNumber(s.incident)}</span>
            <span class="figures">{say('similar.far', { metres: apartWords(s), age: ageWords(s.apart) })}</span>
          </button>
          {#if s.cell === i.cell}
            <button type="button" onclick={() => merge(s.incident)}>{say('similar.merge')}{#if k === 0}&nbsp;<kbd>{keyOf('merge')}</kbd>{/if}</button>
          {:else}
            <span class="quiet">{say('similar.cell')}</span>
          {/if}
        </li>
      {/each}
    </ul>
    {#if !every && found.similar.length > 1}
      <button type="button" class="plain rest" onclick={() => (every = true)}>{say('desk.ringing.more', { n: found.similar.length - 1 })}</button>
    {/if}
  </section>
{/if}
{#each merged as m (m.id)}
  {@const fresh = countAfterMerge(m)}
  <section aria-label={say('similar.merged')}>
    <h3>
      {say('similar.merged')}: {name(m.category)} <span class="figures">#{readable(numberOf(m.id))}</span>
      {#if fresh}<strong class="fresh">{say('similar.fresh', { n: fresh })}</strong>{/if}
    </h3>
    {#if m.note}<p><Written text={m.note} /></p>{/if}
    <details open={fresh > 0}>
      <summary>{say('dispatch.timeline')}</summary>
      <PagedTimeline {desk} incident={m} />
    </details>
    <button type="button" onclick={() => unmerge(m.id)}>{say('course.unmerge')}</button>
  </section>
{/each}

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
  }
  li .plain {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    gap: 2px 10px;
    padding: 4px 0;
    text-align: left;
  }
  li + li {
    margin-top: 6px;
  }
  .rest {
    padding: 4px 0;
  }
  .notice {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
  }
  .fresh {
    margin-left: 8px;
    color: var(--g2);
  }
  summary {
    min-height: 44px;
    line-height: 44px;
    cursor: pointer;
  }
</style>
