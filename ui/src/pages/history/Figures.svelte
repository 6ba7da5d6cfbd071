<script lang="ts">
  import type { Cell } from '../../lib/api/api';
  import { officialWords, stationName, cellName } from '../../words/phrases';
  import { chosen, say, sayName } from '../../words/words.svelte';
  import { took } from './query';
  import type { Category, FigureRow, Grouping, Report, Spread, StationInfo, Tally } from './types';

  const {
    report, categories, tallies, stations, cells,
  }: { report: Report; categories: Category[]; tallies: Tally[]; stations: StationInfo[]; cells: Cell[] } = $props();

  function named(by: Grouping['by'], key: string): string {
    if (!key) return say('history.nowhere');
    if (by === 'category') return officialWords(categories.find((c) => c.id === key), key);
    if (by === 'grade') return say(`grade.${key as '1' | '2' | '3' | '4'}`);
    if (by === 'level') return sayName('level', key);
    if (by === 'status') return sayName('status', key);
    if (by === 'station') return stationName(stations, key);
    return key;
  }

  const tables = $derived<{ head: string; rows: [string, FigureRow][] }[]>([
    { head: say('history.sum'), rows: [[say('history.all'), report.all]] },
    ...report.groupings
      .filter((g) => g.groups.length)
      .map((g) => ({ head: say(`history.${g.by}`), rows: g.groups.map((x): [string, FigureRow] => [named(g.by, x.key), x.figures]) })),
  ]);

  interface Column {
    head: string;
    value: (f: FigureRow) => number | string;
  }

  const spreads = ['answer', 'dispatch', 'arrival', 'closing'] as const;
  const count = (c: 'matters' | 'open' | 'resolved' | 'void' | 'cancelled' | 'reopened' | 'verified' | 'followed_up' | 'judged'): Column => ({ head: say(`history.n.${c}`), value: (f) => f[c] });
  const rating = (r: keyof FigureRow['verdicts']): Column => ({ head: sayName('rating', r), value: (f) => f.verdicts[r] });
  const time = (s: Spread, seconds: number): string => (s.n ? took(seconds) : '–');
  const spread = (s: (typeof spreads)[number]): Column[] => [
    { head: say('history.spread.n'), value: (f) => f[s].n },
    { head: 'P50', value: (f) => time(f[s], f[s].p50) },
    { head: 'P90', value: (f) => time(f[s], f[s].p90) },
  ];

  /** The columns in sets that fit on a screen. One set is shown; paper gets all. */
  const sets = $derived(
    [
      { id: 'counts' as const, columns: (['matters', 'open', 'resolved', 'void', 'cancelled', 'reopened'] as const).map(count) },
      { id: 'verdicts' as const, columns: [...(['verified', 'followed_up', 'judged'] as const).map(count), ...(['satisfied', 'partly', 'unsatisfied', 'no_opinion'] as const).map(rating)] },
      { id: 'times' as const, columns: spreads.flatMap(spread) },
      { id: 'results' as const, columns: tallies.map((a): Column => ({ head: a.name[chosen.language], value: (f) => f.tallies?.[a.id] ?? 0 })) },
    ].filter((set) => set.columns.length),
  );
  let shown = $state('counts');
</script>

<p class="quiet">
  {say('history.left', { drills: report.drills, duplicates: report.duplicates })}
  {#if report.limited}{say('history.limited')}{/if}
  {#each report.as_of as a (a.cell)}<span>{say('history.asof', { cell: cells.length > 1 ? cellName(cells, a.cell) : say('month.county'), n: a.index })}</span> {/each}
</p>
<div class="sets" role="group" aria-label={say('history.columns')}>
  {#each sets as { id } (id)}<button type="button" aria-pressed={id === shown} onclick={() => (shown = id)}>{say(`history.columns.${id}`)}</button>{/each}
</div>
{#each sets as { id, columns } (id)}
  <div class={id} class:other={id !== shown}>
    {#if id === 'times'}<p class="quiet">{say('history.spread.why')}</p>{/if}
    {#each tables as t (t.head)}
      <h2>{t.head}</h2>
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="scroll" role="region" tabindex="0" aria-label={t.head}>
        <table>
          <thead>
            {#if id === 'times'}
              <tr><td></td>{#each spreads as s (s)}<th scope="colgroup" colspan="3">{say(`history.${s}`)}</th>{/each}</tr>
            {/if}
            <tr><th scope="col" class="first">{t.head}</th>{#each columns as c, k (k)}<th scope="col" class="number">{c.head}</th>{/each}</tr>
          </thead>
          <tbody>
            {#each t.rows as [name, f], row (row)}
              <tr><th scope="row">{name}</th>{#each columns as c, k (k)}<td class="figures">{c.value(f)}</td>{/each}</tr>
            {/each}
          </tbody>
        </table>
      </div>
    {/each}
  </div>
{/each}
{#if report.few.length}
  <p>
    {say('history.few')}
    {#each report.few as f (f.category)}<span>{named('category', f.category)} {f.matters ?? say('history.few.under')}</span> {/each}
  </p>
{/if}
<h2>{say('history.coverage')}</h2>
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll" role="region" tabindex="0" aria-label={say('history.coverage')}>
  <table>
    <thead>
      <tr>
        <th scope="col">{say('history.township')}</th>
        <th scope="col">{say('history.cover.stations')}</th>
        <th scope="col">{say('history.cover.raised')}</th>
        <th scope="col">{say('history.cover.reached')}</th>
      </tr>
    </thead>
    <tbody>
      {#each report.coverage as c (c.township)}
        <tr>
          <th scope="row">{c.township || say('history.nowhere')}</th>
          <td class="figures">{c.stations}</td>
          <td class="figures">{c.raised}</td>
          <td class="figures">{c.reached}</td>
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  h2 {
    margin: 18px 0 6px;
    font-size: 1.1em;
  }
  .sets {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    margin: 10px 0;
  }
  button[aria-pressed='true'] {
    background: var(--act);
    color: var(--on-act);
  }
  table {
    min-width: 0;
  }
  thead th {
    white-space: nowrap;
  }
  .first {
    width: 14em;
  }
  .number {
    text-align: right;
  }
  .results .number {
    min-width: 6em;
    white-space: normal;
  }
  @media (max-width: 700px) {
    th,
    td {
      padding: 6px 4px;
    }
    .first {
      position: sticky;
      left: 0;
    }
    th[scope='row'] {
      min-width: 5em;
      white-space: normal;
    }
  }
  @media screen {
    .other {
      display: none;
    }
  }
  @media print {
    .sets {
      display: none;
    }
  }
</style>
