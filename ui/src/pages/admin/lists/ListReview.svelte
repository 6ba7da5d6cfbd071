<script lang="ts">
  import type { ListPreview, Text } from '../../../lib/api/api';
  import { chosen, say } from '../../../words/words.svelte';
  import ListRows from './ListRows.svelte';
  import type { OpenList } from './openlist.svelte';

  // What a list would do, and the clerk's confirmation.
  const { list, preview, kind, apply }: { list: OpenList; preview: ListPreview; kind: string; apply: () => void } = $props();

  const notesShown = 4;
  const areasShown = 12;
  const { new_grids: grids = [], new_streets: streets = [] } = $derived(preview);
  const areas = $derived([...grids, ...streets]);
  const addWords = $derived(!grids.length ? 'list.streets.add' : streets.length ? 'list.areas.add' : 'list.grids.add');
  const { added, changed, losing, wrong } = $derived(preview.counts);
  /** An unknown skill is asked about too, but makes no row wrong. */
  const asking = $derived(preview.questions.some((q) => q.column !== 'skills'));
  /** Answers are remembered by applying a list, even one that changes nothing. */
  const onlyAnswers = $derived(added + changed + wrong === 0 && list.answers.words.length + Object.keys(list.answers.columns).length > 0);
</script>

{#snippet notes(some: Text[])}
  <ul class="quiet">
    {#each some as note, k (k)}<li>{note[chosen.language]}</li>{/each}
  </ul>
{/snippet}

<section class="card pane" aria-label={say('list.preview')} aria-busy={list.checking}>
  <h2>{say('list.preview')}</h2>
  {#if losing}<p class="notice losing">{say('list.losing', { n: losing })}</p>{/if}
  {#if wrong}<p class="notice">{say(asking ? 'list.wrong.asked' : 'list.wrong', { n: wrong })}</p>{/if}
  {#if preview.notes.length}{@render notes(preview.notes.slice(0, notesShown))}{/if}
  {#if preview.notes.length > notesShown}
    <details>
      <summary>{say('list.notes.rest', { n: preview.notes.length - notesShown })}</summary>
      {@render notes(preview.notes.slice(notesShown))}
    </details>
  {/if}
  {#if areas.length}
    <div>
      <label class="choice">
        <input type="checkbox" checked={list.addStreets} onchange={(e) => list.setAddStreets(e.currentTarget.checked)} />
        {say(addWords, { grids: grids.length, n: streets.length })}
      </label>
      <details open={areas.length <= areasShown}>
        <summary>{say('list.streets.check')}</summary>
        <p class="quiet">{areas.join(say('list.comma'))}</p>
      </details>
    </div>
  {/if}
  <ListRows rows={preview.rows} {kind} />
  <div class="confirm">
    {#if list.refusal}<p class="notice" role="alert">{list.refusal()}</p>{/if}
    {#if list.trouble}<p class="notice">{list.trouble()}</p>{/if}
    <p role="status"><strong>{list.checking ? say('list.checking') : added + changed ? say('list.sum', { added, changed }) : say('list.nothing')}</strong></p>
    {#if added + changed || onlyAnswers}
      {#if losing}<label class="choice accept"><input type="checkbox" disabled={list.checking} bind:checked={list.accept} /> {say('list.accept', { n: losing })}</label>{/if}
      {#if wrong}<label class="choice"><input type="checkbox" disabled={list.checking} bind:checked={list.skipWrong} /> {say('list.skip', { n: wrong })}</label>{/if}
      <button type="button" class="act finish" disabled={!list.ready} onclick={apply}>{say(onlyAnswers ? 'list.remember' : 'list.apply')}</button>
    {/if}
  </div>
</section>

<style>
  section {
    gap: 12px;
  }
  .losing {
    background: var(--g2);
    color: var(--on-grade);
    font-weight: 700;
  }
  summary {
    padding: 0;
  }
  .confirm {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
    padding-top: 16px;
    border-top: 1px solid var(--line);
  }
  .accept {
    color: var(--g2);
    font-weight: 700;
  }
</style>
