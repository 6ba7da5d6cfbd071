<script lang="ts">
  import type { Shown, SimilarFound } from '../../lib/api/api';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { shortNumber } from '../../lib/incident/number';
  import { ageWords, apartWords, categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { allMergedInto } from './merged';

  // Possible duplicates. The same request names the reports merged into this one, which are then loaded.
  const { desk, incident: i, merge, show }: { desk: Desk; incident: Shown; merge: (other: string) => void; show: (id: string) => void } = $props();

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

{#if open && found?.similar.length}
  <section aria-label={say('similar.title')}>
    {#each every ? found.similar : found.similar.slice(0, 1) as s (s.incident)}
      <div>
        <button type="button" class="plain other" onclick={() => show(s.incident)}>
          {say('similar.title')}: <strong>{name(s.category)}</strong> #{shortNumber(s.incident)}
          <span class="quiet">{say('similar.far', { metres: apartWords(s), age: ageWords(s.apart) })} {s.cell === i.cell ? '' : say('similar.cell')}</span>
        </button>
        {#if !every && found.similar.length > 1}<button type="button" class="plain" onclick={() => (every = true)}>{say('desk.ringing.more', { n: found.similar.length - 1 })}</button>{/if}
        {#if s.cell === i.cell}<button type="button" class="plain" onclick={() => merge(s.incident)}>{say('similar.merge')}</button>{/if}
      </div>
    {/each}
  </section>
{/if}

<style>
  section {
    padding: 0 4px;
    border-radius: 12px;
    background: var(--panel);
  }
  div {
    display: flex;
  }
  button {
    padding: 2px 8px;
  }
  .other {
    flex: 1;
    color: var(--ink);
    font-weight: 400;
    line-height: 1.3;
    text-align: left;
  }
  span {
    display: block;
    font-size: 14px;
  }
</style>
