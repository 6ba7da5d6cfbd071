<script lang="ts">
  import { untrack } from 'svelte';
  import type { Ledger } from '../../lib/api/api';
  import { Problem, Unreachable, type Client } from '../../lib/api/client';
  import { keepFile } from '../../lib/browser/file';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { atPost } from '../../lib/session/posts';
  import { clock } from '../../lib/time/clock.svelte';
  import { dayOf } from '../../lib/time/times';
  import Dialog from '../../parts/Dialog.svelte';
  import { reasonOf } from '../../words/reason';
  import { chosen, say } from '../../words/words.svelte';

  // The person's own work of a month, to print or to save.
  const { desk, close }: { desk: Desk; close: () => void } = $props();

  const thisMonth = dayOf(clock.now).slice(0, 7);
  let month = $state(thisMonth);
  let asked = $state.raw(untrack(load));
  let unsaved = $state('');

  /** A village's box keeps no history. */
  function fromHistory<T>(ask: (station: Client) => Promise<T>): Promise<T> {
    return ask(desk.client).catch((e: unknown) => {
      if (e instanceof Problem && e.status === 429) throw e;
      return atPost(desk.session, ask);
    });
  }

  function load(): Promise<Ledger> {
    const path = `/v1/ledger?month=${month}`;
    return fromHistory((station) => station.search<Ledger>(path));
  }

  function turn(months: number): void {
    const first = new Date(`${month}-01T00:00Z`);
    first.setUTCMonth(first.getUTCMonth() + months);
    month = first.toISOString().slice(0, 7);
    [asked, unsaved] = [load(), ''];
  }

  async function save(of: string): Promise<void> {
    unsaved = '';
    try {
      keepFile(await fromHistory((station) => station.workbook(`/v1/ledger.xlsx?month=${of}`)), `${say('ledger.title')}-${of}.xlsx`);
    } catch (e) {
      unsaved = troubleWords(e);
    }
  }

  function troubleWords(e: unknown): string {
    if (e instanceof Unreachable) return say('ledger.cut');
    return e instanceof Problem && e.status === 404 && e.body.code !== 'no_history' ? say('ledger.older') : reasonOf(e);
  }
</script>

<Dialog title={say('ledger.title')} {close}>
  <div class="row">
    <button type="button" aria-label={say('ledger.before')} onclick={() => turn(-1)}>‹</button>
    <h3>{say('ledger.month', { year: month.slice(0, 4), month: Number(month.slice(5)) })}</h3>
    <button type="button" aria-label={say('ledger.after')} disabled={month >= thisMonth} onclick={() => turn(1)}>›</button>
  </div>
  {#await asked}
    <p role="status">{say('ledger.wait')}</p>
  {:then ledger}
    {#if ledger.rows.length}
      <div class="row keep">
        <button type="button" class="act" onclick={() => void save(ledger.month)}>{say('ledger.save')}</button>
        <button type="button" onclick={() => window.print()}>{say('handover.print')}</button>
      </div>
      {#if unsaved}<p role="alert">{unsaved}</p>{/if}
      <table>
        <caption>{say('ledger.total', { n: ledger.rows.length })}</caption>
        <thead>
          <tr>{#each ['date', 'kind', 'village', 'outcome'] as const as column (column)}<th scope="col">{say(`ledger.column.${column}`)}</th>{/each}</tr>
        </thead>
        <tbody>
          {#each ledger.rows as row (row)}
            <tr><td>{row.date.slice(5)}</td><td>{row.kind[chosen.language]}</td><td>{row.village || '—'}</td><td>{row.outcome[chosen.language]}</td></tr>
          {/each}
        </tbody>
      </table>
    {:else}
      <p role="status">{say('ledger.none')}</p>
    {/if}
    <p class="quiet">{say('ledger.means')}</p>
    <p class="signature">{say('ledger.signature')}</p>
  {:catch e}
    <p role="alert">{troubleWords(e)}</p>
    <button type="button" onclick={() => turn(0)}>{say('ledger.again')}</button>
  {/await}
</Dialog>

<style>
  .row {
    display: flex;
    align-items: center;
    gap: 8px;
    margin-bottom: 10px;
  }
  h3,
  .keep button {
    flex: auto;
    text-align: center;
  }
  p {
    margin: 10px 0;
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  caption,
  th,
  td {
    padding: 6px 3px;
    border-bottom: 1px solid var(--line);
    text-align: left;
    vertical-align: top;
    overflow-wrap: anywhere;
  }
  td:first-child {
    white-space: nowrap;
  }
  .signature {
    display: none;
  }
  @media print {
    :global(.patrol),
    button {
      display: none !important;
    }
    tr {
      break-inside: avoid;
    }
    .signature {
      display: block;
      margin-top: 32px;
    }
  }
</style>
