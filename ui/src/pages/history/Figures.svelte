<script lang="ts">
  import { tick } from 'svelte';
  import type { Cell } from '../../lib/api/api';
  import { officialWords, stationName, cellName } from '../../words/phrases';
  import { chosen, say, sayName } from '../../words/words.svelte';
  import Count from './Count.svelte';
  import FigureList from './FigureList.svelte';
  import { group, listed, rated, ratings, type Figure, type Listed, type Only } from './month';
  import { took, type Asked } from './query';
  import type { Category, Client, FigureRow, Grouping, Report, StationInfo, Tally } from './types';

  const {
    client, span, report, categories, tallies, stations, boxes, cells,
  }: { client: Client; span: Asked; report: Report; categories: Category[]; tallies: Tally[]; stations: StationInfo[]; boxes: StationInfo[]; cells: Cell[] } = $props();

  /** The figure whose list is open, and its button. Other filters close it. */
  let opened = $state.raw<Listed>();
  const list = $derived(opened?.sheet === span ? opened : undefined);
  let opener: HTMLElement | null = null;

  function open(of: Listed): void {
    [opened, opener] = [of, document.activeElement as HTMLElement | null];
  }

  async function close(): Promise<void> {
    opened = undefined;
    await tick();
    opener?.focus();
  }

  function named(by: Grouping['by'], key: string): string {
    if (!key) return say('history.nowhere');
    if (by === 'category') return officialWords(categories.find((c) => c.id === key), key);
    if (by === 'grade') return say(`grade.${key as '1' | '2' | '3' | '4'}`);
    if (by === 'level') return sayName('level', key);
    if (by === 'status') return sayName('status', key);
    if (by === 'station') return report.station_names?.[key] ?? stationName(stations, key);
    return key;
  }

  const tables = $derived([
    { head: say('history.sum'), rows: [{ name: say('history.all'), f: report.all, only: {} }] },
    ...report.groupings
      .filter((g) => g.groups.length)
      .map((g) => ({ head: say(`history.${g.by}`), rows: g.groups.map((x) => ({ name: named(g.by, x.key), f: x.figures, only: group(g.by, x.key) })) })),
  ]);

  interface Column {
    head: string;
    figure: Figure;
    only?: Only;
    n: (f: FigureRow) => number;
    /** What it shows in place of n. */
    seconds?: (f: FigureRow) => number;
  }

  const spreads = ['answer', 'dispatch', 'arrival', 'closing'] as const;
  const measured = { answer: 'answered', dispatch: 'dispatched', arrival: 'arrived', closing: 'resolved' } as const;
  const count = (c: 'matters' | 'open' | 'resolved' | 'void' | 'cancelled' | 'reopened' | 'verified' | 'followed_up' | 'judged'): Column => ({ head: say(`history.n.${c}`), figure: c, n: (f) => f[c] });
  const result = (t: Tally): Column => ({ head: t.name[chosen.language], figure: 'tally', only: { tally: t.id }, n: (f) => f.tallies?.[t.id] ?? 0 });

  const verdicts = $derived<Column[]>([
    { head: say('history.n.rated'), figure: 'rated', n: (f) => rated(f.verdicts) },
    ...ratings.map((r): Column => ({ head: sayName('rating', r), figure: r, n: (f) => f.verdicts[r] })),
  ]);
  const active = $derived(report.groupings.find((g) => g.by === 'station')?.groups.filter((g) => g.figures.matters > (g.figures.unvisited ?? 0)) ?? []);

  function spread(s: (typeof spreads)[number]): Column[] {
    const all: Column = { head: say('history.spread.n'), figure: measured[s], n: (f) => f[s].n };
    return [all, { ...all, head: 'P50', seconds: (f) => f[s].p50 }, { ...all, head: 'P90', seconds: (f) => f[s].p90 }];
  }

  /** The columns in sets that fit on a screen. One set is shown; paper gets all. */
  const sets = $derived(
    [
      { id: 'counts' as const, columns: (['matters', 'open', 'resolved', 'void', 'cancelled', 'reopened'] as const).map(count) },
      { id: 'verdicts' as const, columns: [...(['resolved', 'verified', 'followed_up', 'judged'] as const).map(count), ...verdicts] },
      { id: 'times' as const, columns: spreads.flatMap(spread) },
      { id: 'results' as const, columns: [count('matters'), ...tallies.map(result)] },
    ].filter((set) => set.columns.length > 1),
  );
  let shown = $state('counts');
</script>

{#snippet figure(c: Column, f: FigureRow, only: Only, name: string)}
  {#if c.n(f)}
    <Count of={listed(span, c.figure, c.n(f), { ...only, ...c.only }, c.only?.tally ? `${name} ${c.head}` : name)} text={c.seconds ? took(c.seconds(f)) : String(c.n(f))} {open} />
  {:else}{c.seconds ? '–' : 0}{/if}
{/snippet}
{#snippet some(n: number, which: StationInfo[])}
  {#if n}<details><summary>{n}</summary><ul>{#each which as s (s.id)}<li>{s.name}</li>{/each}</ul></details>{:else}0{/if}
{/snippet}

{#if list}<FigureList {client} of={list} heading={say('history.figures')} {categories} {stations} {close} />{/if}
<div hidden={!!list}>
  <p class="quiet">
    {say('history.left')}
    <Count of={listed(span, 'drills', report.drills)} text={say('history.left.drills', { n: report.drills })} {open} />
    <Count of={listed(span, 'duplicates', report.duplicates)} text={say('history.left.duplicates', { n: report.duplicates })} {open} />{say('month.stop')}
    {#if report.limited}{say('history.limited')}{/if}
    {#each report.as_of as a (a.cell)}<span>{say('history.asof', { cell: cells.length > 1 ? cellName(cells, a.cell) : say('month.county'), n: a.index })}</span> {/each}
  </p>
  <div class="sets" role="group" aria-label={say('history.columns')}>
    {#each sets as { id } (id)}<button type="button" aria-pressed={id === shown} onclick={() => (shown = id)}>{say(`history.columns.${id}`)}</button>{/each}
  </div>
  {#each sets as { id, columns } (id)}
    <div class={[id, { other: id !== shown }]}>
      <p class="quiet">{id === 'times' ? say('history.spread.why') : say(`history.base.${id}`)}</p>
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
              {#each t.rows as { name, f, only }, row (row)}
                <tr><th scope="row">{name}</th>{#each columns as c, k (k)}<td class="figures">{@render figure(c, f, only, name)}</td>{/each}</tr>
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
          {const own = $derived(boxes.filter((s) => s.township === c.township))}
          <tr>
            <th scope="row">{c.township || say('history.nowhere')}</th>
            <td class="figures">{@render some(c.stations, own)}</td>
            <td class="figures">{@render some(c.raised, own.filter((s) => active.some((g) => g.key === s.id)))}</td>
            <td class="figures">{@render some(c.reached, own.filter((s) => report.reached?.includes(s.id)))}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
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
  tbody th,
  tbody td {
    padding-block: 2px;
    vertical-align: middle;
  }
  summary {
    line-height: 44px;
    cursor: pointer;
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
    tbody tr {
      height: 49px; /* with or without a button */
    }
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
