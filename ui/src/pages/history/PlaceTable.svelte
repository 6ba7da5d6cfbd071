<script lang="ts">
  import { chosen, say } from '../../words/words.svelte';
  import Count from './Count.svelte';
  import { behind, cell, content, earlier, inOrder, listed, rated, type Column, type Listed, type Place, type Sheet } from './month';
  import { took } from './query';
  import type { FigureRow, Tally } from './types';

  // The places of a month compared with the previous month, to sort and print.
  const {
    sheet, places, all, before, tallies, head, list, open,
  }: {
    sheet: Sheet; places: Place[]; all: FigureRow; before: FigureRow; /** results in columns of their own, of this month */ tallies: Tally[]; /** heading of the first column */ head: string; list: (of: Listed) => void; /** opens a place that has a report of its own */ open?: ((place: string) => void) | undefined;
  } = $props();

  /** How many rows fit on an A4 sheet below the summary. */
  const onPaper = 31;
  const columns = ['matters', 'resolved', 'answer', 'satisfied'] as const;
  const words = { matters: 'history.n.matters', resolved: 'month.done', answer: 'month.answer', satisfied: 'month.satisfied.of' } as const;

  let by = $state<Column>('matters');
  let down = $state(true);
  const rows = $derived([...places].sort(inOrder(by, down)));

  function sort(column: Column): void {
    [by, down] = [column, column === by ? !down : column !== 'name'];
  }

  const sorted = (c: Column): 'ascending' | 'descending' | undefined => (c === by ? (down ? 'descending' : 'ascending') : undefined);

  function shown(f: FigureRow | undefined, column: (typeof columns)[number]): string {
    const n = cell(f, column);
    if (n === undefined) return '–';
    return column === 'answer' ? took(n) : f && column === 'satisfied' ? `${content(f.verdicts)}/${rated(f.verdicts)}` : String(n);
  }
</script>

{#snippet figures(p: Place)}
  {#each columns as c (c)}
    <td class="figures"><Count of={behind(sheet, p, p.now, c)} text={shown(p.now, c)} open={list} /></td>
    <td class="figures quiet"><Count of={behind(earlier(sheet), p, p.before, c)} text={shown(p.before, c)} open={list} /></td>
  {/each}
  {#each tallies as t (t.id)}
    <td class="figures"><Count of={listed(sheet, 'tally', p.now?.tallies?.[t.id] ?? 0, { ...p.only, tally: t.id }, `${p.name} ${t.name[chosen.language]}`.trim())} open={list} /></td>
  {/each}
{/snippet}
{#snippet sorter(c: Column, word: string)}
  <button type="button" class="plain" onclick={() => sort(c)}>{word}<span aria-hidden="true">{c === by ? (down ? ' ↓' : ' ↑') : ''}</span></button>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll" role="region" tabindex="0" aria-label={say('month.places')}>
  <table>
    <thead>
      <tr>
        <th scope="col" rowspan="2" aria-sort={sorted('name')}>{@render sorter('name', head)}</th>
        {#each columns as c (c)}<th scope="colgroup" colspan="2" aria-sort={sorted(c)}>{@render sorter(c, say(words[c]))}</th>{/each}
        {#each tallies as t (t.id)}<th scope="col" rowspan="2" class="result">{t.name[chosen.language]}</th>{/each}
      </tr>
      <tr>{#each columns as c (c)}<th scope="col">{say('month.this')}</th><th scope="col">{say('month.before')}</th>{/each}</tr>
    </thead>
    <tbody>
      <tr class="sum"><th scope="row">{say('month.sum')}</th>{@render figures({ name: '', only: {}, now: all, before })}</tr>
      {#each rows as p, k (p.name)}
        <tr class={{ beyond: k >= onPaper }}>
          <th scope="row">
            {#if open && !p.only.lacks}<button type="button" class="plain place" onclick={() => open(p.name)}>{p.name}</button>{:else}{p.name}{/if}
          </th>
          {@render figures(p)}
        </tr>
      {/each}
    </tbody>
  </table>
</div>
{#if rows.length > onPaper}<p class="more">{say('month.more', { n: rows.length - onPaper })}</p>{/if}

<style>
  table {
    min-width: 0;
  }
  th,
  td {
    padding: 0 8px;
    border: 0;
    border-bottom: 1px solid var(--line);
    background: none;
    vertical-align: middle;
  }
  thead th {
    text-align: right;
    font-weight: 500;
  }
  thead th:first-child,
  tbody th {
    text-align: left;
  }
  thead tr:last-child th {
    text-align: right;
    color: var(--quiet);
  }
  thead button {
    min-width: 0;
    padding: 4px 0;
  }
  .result {
    white-space: normal;
    word-break: keep-all;
  }
  tbody th {
    font-weight: 500;
  }
  .place {
    min-width: 0;
    padding: 0;
  }
  .sum > * {
    font-weight: 700;
  }
  .more {
    display: none;
  }
  @media (max-width: 700px) {
    table {
      min-width: 46em;
    }
  }
  @media print {
    table {
      font-size: 13px;
    }
    th,
    td,
    .quiet,
    button {
      color: #000;
    }
    th,
    td {
      padding: 0 6px;
      border-color: #999;
      line-height: 1.3;
    }
    thead button,
    .place {
      min-height: 0;
      padding: 0;
    }
    thead button span,
    .beyond {
      display: none;
    }
    .more {
      display: block;
      margin-top: 4px;
    }
  }
</style>
