<script lang="ts">
  import { categoryWords, stationName } from '../../words/phrases';
  import { chosen, say, sayName } from '../../words/words.svelte';
  import { took } from './query';
  import type { Category, FigureRow, Grouping, Report, Spread, StationInfo, Tally } from './types';

  const { report, categories, tallies, stations }: { report: Report; categories: Category[]; tallies: Tally[]; stations: StationInfo[] } = $props();

  function named(by: Grouping['by'], key: string): string {
    if (!key) return say('history.nowhere');
    if (by === 'category') return categoryWords(categories.find((c) => c.id === key), key);
    if (by === 'grade') return say(`grade.${key as '1' | '2' | '3' | '4'}`);
    if (by === 'level' || by === 'status') return sayName(by, key);
    if (by === 'station') return stationName(stations, key);
    return key;
  }

  const tables = $derived<{ head: string; rows: [string, FigureRow][] }[]>([
    { head: say('history.sum'), rows: [[say('history.all'), report.all]] },
    ...report.groupings
      .filter((g) => g.groups.length)
      .map((g) => ({ head: say(`history.${g.by}`), rows: g.groups.map((x): [string, FigureRow] => [named(g.by, x.key), x.figures]) })),
  ]);
  const counts = ['matters', 'open', 'resolved', 'void', 'cancelled', 'reopened', 'verified', 'followed_up', 'judged'] as const;
  const ratings = ['satisfied', 'partly', 'unsatisfied', 'no_opinion'] as const;
  const spreads = ['answer', 'dispatch', 'arrival', 'closing'] as const;
  const half = (s: Spread): string => (s.n ? took(s.p50) : '–');
  const most = (s: Spread): string => (s.n ? took(s.p90) : '–');
</script>

<p class="quiet">
  {say('history.left', { drills: report.drills, duplicates: report.duplicates })}
  {#each report.as_of as a (a.cell)}<span>{say('history.asof', { cell: a.cell, n: a.index })}</span> {/each}
</p>
<p class="quiet">{say('history.spread.why')}</p>
{#each tables as t (t.head)}
  <h2>{t.head}</h2>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll" role="region" tabindex="0" aria-label={t.head}>
    <table>
      <thead>
        <tr>
          <th scope="col" rowspan="2">{t.head}</th>
          {#each counts as c (c)}<th scope="col" rowspan="2">{say(`history.n.${c}`)}</th>{/each}
          {#each ratings as r (r)}<th scope="col" rowspan="2">{sayName('rating', r)}</th>{/each}
          {#each spreads as s (s)}<th scope="colgroup" colspan="3">{say(`history.${s}`)}</th>{/each}
          {#each tallies as a (a.id)}<th scope="col" rowspan="2">{a.name[chosen.language]}</th>{/each}
        </tr>
        <tr>
          {#each spreads as s (s)}<th scope="col">{say('history.spread.n')}</th><th scope="col">P50</th><th scope="col">P90</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each t.rows as [name, f] (name)}
          <tr>
            <th scope="row">{name}</th>
            {#each counts as c (c)}<td class="figures">{f[c]}</td>{/each}
            {#each ratings as r (r)}<td class="figures">{f.verdicts[r]}</td>{/each}
            {#each spreads as s (s)}
              <td class="figures">{f[s].n}</td><td class="figures">{half(f[s])}</td><td class="figures">{most(f[s])}</td>
            {/each}
            {#each tallies as a (a.id)}<td class="figures">{f.tallies?.[a.id] ?? 0}</td>{/each}
          </tr>
        {/each}
      </tbody>
    </table>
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
</style>
