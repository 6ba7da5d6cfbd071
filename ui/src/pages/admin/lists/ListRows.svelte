<script lang="ts">
  import type { ListRow } from '../../../lib/api/api';
  import { chosen, say } from '../../../words/words.svelte';
  import { type Filter, filters, fits, gravestFirst, searched, sheetIn } from './listrows';
  import Paged from '../Paged.svelte';

  // The rows of a preview, with their totals as filters.
  const { rows, kind }: { rows: ListRow[]; kind: string } = $props();

  const rowsPerPage = 20;
  let wanted = $state<Filter>('all');
  let search = $state('');
  const sorted = $derived(gravestFirst(rows));
  const groups = $derived(filters.map((f) => ({ filter: f, rows: sorted.filter((r) => fits(r, f)) })).filter((g) => g.rows.length > 0));
  const group = $derived(groups.find((g) => g.filter === wanted) ?? groups[0]);
  const shown = $derived(searched(group?.rows ?? [], search, chosen.language));
</script>

<div class="tools">
  <div class="filters" role="group" aria-label={say('list.show')}>
    {#each groups as g (g.filter)}
      <button type="button" class={g.filter} aria-pressed={g === group} onclick={() => (wanted = g.filter)}>
        {say(`list.rows.${g.filter}`)} <span class="figures">{g.rows.length}</span>
      </button>
    {/each}
  </div>
  <input type="search" aria-label={say('list.search')} placeholder={say('list.search')} bind:value={search} />
</div>
{#key `${group?.filter} ${search}`}
  <Paged all={shown} size={rowsPerPage}>
    {#snippet children(some)}
      <table>
        <thead>
          <tr>
            <th scope="col">{say('list.head.outcome')}</th>
            <th scope="col">{say(kind === 'people' ? 'list.head.name.people' : 'list.head.name')}</th>
            <th scope="col">{say('list.head.details')}</th>
            <th scope="col">{say('list.head.line')}</th>
          </tr>
        </thead>
        <tbody>
          {#each some as row (row)}
            {const mark = $derived(fits(row, 'losing') ? 'losing' : row.outcome)}
            <tr class={mark}>
              <td class="outcome"><span class="mark {mark}">{say(`list.rows.${mark}`)}</span></td>
              <td class="name"><strong>{row.name}</strong> <span class="quiet">{row.where}</span></td>
              <td class="details">
                {#each row.losses ?? [] as t, k (k)}<p class="loss"><span aria-hidden="true">−</span> {t[chosen.language]}</p>{/each}
                {#each row.warnings ?? [] as t, k (k)}<p><span class="mark warned">{say('list.rows.warned')}</span> {t[chosen.language]}</p>{/each}
                {#each row.changes ?? [] as t, k (k)}<p class="change">{t[chosen.language]}</p>{/each}
                {#each row.notes ?? [] as t, k (k)}<p class={{ quiet: row.outcome !== 'wrong' }}>{t[chosen.language]}</p>{/each}
              </td>
              <td class="line quiet figures">{sheetIn(row.sheet ?? '', chosen.language)} <span>{say('list.line', { n: row.line })}</span></td>
            </tr>
          {:else}
            <tr><td class="details quiet" colspan="4">{say('list.rows.none')}</td></tr>
          {/each}
        </tbody>
      </table>
    {/snippet}
  </Paged>
{/key}

<style>
  .tools,
  .filters {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  .filters {
    flex: 100 1 auto;
  }
  input {
    flex: 1 1 190px;
    width: 190px;
  }
  button {
    padding: 8px 12px;
  }
  button[aria-pressed='true'] {
    box-shadow: inset 0 0 0 2px var(--ink);
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th {
    color: var(--quiet);
    font-weight: 400;
    text-align: left;
    white-space: nowrap;
  }
  th,
  td {
    padding: 7px 10px;
    vertical-align: top;
  }
  tbody tr {
    border-top: 1px solid var(--line);
  }
  .outcome {
    width: 1%;
  }
  .name {
    width: 24%;
  }
  .line {
    width: 16%;
  }
  .line span,
  .mark {
    white-space: nowrap;
  }
  .mark {
    padding: 1px 10px;
    border-radius: 999px;
    background: var(--ground);
    font-weight: 600;
  }
  .mark.added {
    background: var(--fine-soft);
    color: var(--fine);
  }
  .mark.changed {
    background: var(--chosen);
    color: var(--act);
  }
  .mark.wrong,
  .mark.warned,
  button.wrong,
  button.warned {
    background: var(--stale-ground);
    color: var(--stale-ink);
  }
  .mark.losing,
  button.losing {
    background: var(--g2);
    color: var(--on-grade);
  }
  tr.losing {
    background: var(--g2-soft);
  }
  .loss {
    color: var(--g2);
    font-weight: 700;
  }
  .change {
    display: inline-block;
    margin-right: 1em;
  }
  @media (max-width: 700px) {
    thead {
      display: none;
    }
    tbody tr {
      display: flex;
      flex-wrap: wrap;
      gap: 2px 8px;
      padding: 8px;
    }
    td,
    .outcome,
    .name {
      width: auto;
      padding: 0;
    }
    .details,
    .line {
      width: 100%;
    }
  }
</style>
