<script lang="ts">
  import type { Coded, ListHeader, ListPreview, ListQuestion } from '../../../lib/api/api';
  import { codedWords } from '../../../words/phrases';
  import { chosen, isKey, say } from '../../../words/words.svelte';
  import { headerIn } from './listrows';
  import { keyOf, type OpenList } from './openlist.svelte';
  import Paged from '../Paged.svelte';

  // Asks what a list's headers and words stand for, and lets the clerk correct what the station assumed.
  const { list, preview, forAll }: { list: OpenList; preview: ListPreview; forAll: string[] } = $props();

  /** Each word may offer all the county's villages. */
  const wordsPerPage = 12;
  /** api.NoMeaning */
  const noMeaning = '-';

  let showKnown = $state(false);
  const unknownHeaders = $derived(preview.headers.filter((h) => list.askedHeaders.includes(h.header)));
  const knownHeaders = $derived(preview.headers.filter((h) => !list.askedHeaders.includes(h.header)));
  const words = $derived(new Map([...preview.questions, ...preview.meanings].map((q) => [keyOf(q), q])));
  const allAsked = $derived(list.askedWords.flatMap((key) => words.get(key) ?? []));
  const sheets = $derived(allAsked.filter((q) => q.column === 'sheet'));
  const asked = $derived(allAsked.filter((q) => q.column !== 'sheet'));
  const known = $derived(preview.meanings.filter((q) => !allAsked.includes(q)));
  const offered = $derived(forAll.filter((column) => preview.options[column]?.length));
  // svelte-ignore state_referenced_locally
  let showForAll = $state(Object.keys(list.answers.for_all).length > 0);

  const label = (column: string): string => codedWords(preview.columns, column);
  const meaning = (q: ListQuestion): string => list.answers.words.find((w) => keyOf(w) === keyOf(q))?.means ?? q.means ?? '';
  const sayOr = (key: string, otherwise: string, values = {}): string => (isKey(key) ? say(key, values) : otherwise);
</script>

{#snippet options(all: Coded[] | null | undefined)}
  {#each all ?? [] as o (o.id)}<option value={o.id}>{o.name[chosen.language]}</option>{/each}
{/snippet}

{#snippet headers(some: ListHeader[])}
  <div class="asks">
    {#each some as h (h.header)}
      <label>
        <span class="what"><strong>{h.column ? headerIn(h.header, chosen.language) : h.header}</strong> {#if h.sample}<span class="quiet">{say('list.column.sample', { sample: h.sample })}</span>{/if}</span>
        <select value={list.answers.columns[h.header] ?? h.column ?? ''} onchange={(e) => list.setColumn(h.header, e.currentTarget.value)}>
          <option value="">{say('list.column.none')}</option>
          {@render options(preview.columns)}
        </select>
      </label>
    {/each}
  </div>
{/snippet}

{#snippet questions(some: ListQuestion[])}
  <div class="asks">
    {#each some as q (keyOf(q))}
      <label>
        <span><strong>{q.word}</strong> <span class="quiet">{sayOr(`list.word.rows.${q.column}`, say('list.word.rows', { column: label(q.column), n: q.rows }), { n: q.rows })}</span></span>
        <select class={{ open: !meaning(q) }} value={meaning(q)} onchange={(e) => list.setWord(q, e.currentTarget.value)}>
          <option value="" disabled>{say('list.word.open')}</option>
          <option value={noMeaning}>{sayOr(`list.word.none.${q.column}`, say('list.word.none'))}</option>
          {#if q.options.length}<optgroup label={say('list.word.likely')}>{@render options(q.options)}</optgroup>{/if}
          <optgroup label={say('list.word.all')}>{@render options(preview.options[q.column]?.filter((o) => !q.options.some((likely) => likely.id === o.id)))}</optgroup>
        </select>
      </label>
    {/each}
  </div>
{/snippet}

{#if preview.missing?.length}
  <p class="notice" role="alert">{say('list.columns.missing', { names: preview.missing.map(label).join(say('list.comma')) })}</p>
{/if}
{#if sheets.length}
  <section aria-label={say('list.sheets')}>
    <h2>{say('list.sheets')}</h2>
    <Paged all={sheets} size={wordsPerPage} children={questions} />
    <button type="button" disabled={sheets.every(meaning)} onclick={() => list.setWord({ column: 'sheet', word: '*' }, 'read')}>{say(sheets.some(meaning) ? 'list.sheets.rest' : 'list.sheets.all')}</button>
  </section>
{/if}
{#if unknownHeaders.length}
  <section aria-label={say('list.columns.unknown')}>
    <h2>{say('list.columns.unknown')}</h2>
    <p class="quiet">{say('list.columns.hint')}</p>
    {@render headers(unknownHeaders)}
  </section>
{/if}
{#if asked.length}
  {const n = $derived(asked.filter((q) => !meaning(q)).length)}
  <section aria-label={say('list.words')}>
    <h2>{say('list.words')}</h2>
    <p class="quiet">{n ? say('list.words.hint', { n }) : say('list.words.answered')}</p>
    <Paged all={asked} size={wordsPerPage} children={questions} />
  </section>
{/if}
<div>
  {#if knownHeaders.length}
    <details>
      <summary>{say('list.columns.known', { n: knownHeaders.length, names: knownHeaders.map((h) => headerIn(h.header, chosen.language)).join(say('list.comma')) })}</summary>
      {@render headers(knownHeaders)}
    </details>
  {/if}
  {#if known.length}
    <details bind:open={showKnown}>
      <summary>{say('list.words.known', { n: known.length })}</summary>
      {#if showKnown}<Paged all={known} size={wordsPerPage} children={questions} />{/if}
    </details>
  {/if}
  {#if offered.length}
    <details bind:open={showForAll}>
      <summary>{say('list.all')}</summary>
      <div class="asks">
        {#each offered as column (column)}
          <label>
            <span>{sayOr(`list.all.${column}`, label(column))}</span>
            <select value={list.answers.for_all[column] ?? ''} onchange={(e) => list.setForAll(column, e.currentTarget.value)}>
              <option value="">{say('list.all.none')}</option>
              {@render options(preview.options[column])}
            </select>
          </label>
        {/each}
      </div>
    </details>
  {/if}
</div>

<style>
  h2 {
    font-size: 1.1em;
  }
  .asks {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(220px, 100%), 1fr));
    gap: 12px 16px;
    align-items: end;
    margin: 8px 0;
  }
  .what {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .open {
    background: var(--stale-ground);
    color: var(--stale-ink);
  }
  summary {
    padding: 10px 0;
  }
</style>
