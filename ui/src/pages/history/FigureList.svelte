<script lang="ts">
  import { onMount } from 'svelte';
  import { say } from '../../words/words.svelte';
  import IncidentTable from './IncidentTable.svelte';
  import { listPath, rowsOf, type Listed } from './month';
  import { reason } from './reason';
  import type { Category, Client, HistoryIncident, HistoryPage, StationInfo } from './types';

  // The incidents behind one figure.
  const {
    client, of, heading, categories, stations, close,
  }: { client: Client; of: Listed; heading: string; categories: Category[]; stations: StationInfo[]; close: () => void } = $props();

  let incidents = $state.raw<HistoryIncident[]>();
  let next = $state('');
  let withheld = $state(0);
  let busy = $state(false);
  let trouble = $state('');
  let title: HTMLElement;

  async function more(): Promise<void> {
    [busy, trouble] = [true, ''];
    try {
      const page = await client.get<HistoryPage>(listPath(of, next));
      [incidents, next] = [[...(incidents ?? []), ...rowsOf(of, page.matters)], page.next ?? ''];
      withheld += page.withheld ?? 0;
    } catch (e) {
      trouble = reason(e);
    }
    busy = false;
  }

  onMount(() => {
    title.focus();
    void more();
  });
</script>

<section aria-labelledby="list" aria-busy={busy}>
  <div class="head">
    <button type="button" onclick={close}>{say('month' in of.sheet ? 'month.list.back' : 'history.list.back')}</button>
    <h2 id="list" tabindex="-1" bind:this={title}>{heading} · {of.title}</h2>
  </div>
  {#if trouble}<p role="alert" class="notice">{say('history.trouble', { why: trouble })}</p>{/if}
  {#if withheld}<p>{say('month.list.withheld', { n: withheld })}</p>{/if}
  {#if incidents}<IncidentTable {client} {incidents} {categories} {stations} more={next ? more : undefined} {busy} mayErase={false} />{/if}
</section>

<style>
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 16px;
    margin-bottom: 10px;
  }
  h2 {
    font-size: 1.3em;
  }
  @media print {
    button {
      display: none;
    }
  }
</style>
