<script lang="ts">
  import { onMount } from 'svelte';
  import type { NotJoinedResponse } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { reasonOf } from '../../../words/reason';
  import { say } from '../../../words/words.svelte';
  import NotJoinedPeople from './NotJoinedPeople.svelte';
  import Paper from './Paper.svelte';
  import { type Filter, narrowed, someOf } from './slips';
  import SlipsForm from './SlipsForm.svelte';

  // Lists who has not joined yet, by village, and prints slips for those who are shown. It never sorts or scores by numbers.
  const { client }: { client: Client } = $props();

  /** Up to how many people are shown without opening their villages. */
  const fewPeople = 60;

  let list = $state.raw<NotJoinedResponse>();
  let loading = $state(true);
  let trouble = $state('');
  let onPaper = $state(false);
  let asked = 0;
  const filter = $state<Filter>({ township: '', village: '', search: '' });
  const opened = $state<Record<string, boolean>>({});

  const all = $derived(list?.villages ?? []);
  const townships = $derived(all.map((v) => v.township).filter((t, k, each) => t && each.indexOf(t) === k));
  const offered = $derived(all.filter((v) => !filter.township || v.township === filter.township));
  const shown = $derived(narrowed(all, filter));
  const count = $derived(shown.reduce((n, v) => n + v.people.length, 0));

  onMount(load);

  async function load(): Promise<void> {
    const mine = ++asked;
    [loading, trouble] = [true, ''];
    try {
      const answer = await client.search<NotJoinedResponse>('/v1/slips');
      if (mine === asked) [list, loading] = [answer, false];
    } catch (e) {
      if (mine === asked) [trouble, loading] = [reasonOf(e), false];
    }
  }
</script>

<main aria-busy={loading}>
  {#if trouble}<p role="alert" class="notice wide">{trouble} <button type="button" onclick={load}>{say('signin.retry')}</button></p>{/if}
  {#if list}
    <div class="filter wide">
      <label>
        {say('slips.township')}
        <select bind:value={filter.township} onchange={() => (filter.village = '')}>
          <option value="">{say('slips.township.all')}</option>
          {#each townships as t (t)}<option value={t}>{t}</option>{/each}
        </select>
      </label>
      <label>
        {say('slips.village')}
        <select bind:value={filter.village}>
          <option value="">{say('slips.village.all')}</option>
          {#each offered as v (v.id)}<option value={v.id}>{filter.township || townships.length < 2 ? v.name : `${v.township} ${v.name}`}</option>{/each}
        </select>
      </label>
      <label>{say('slips.search')}<input type="search" bind:value={filter.search} /></label>
    </div>
    {#if list.unsure.length}
      <p class="notice wide">{say('slips.unsure', { n: list.unsure.length, stations: someOf(list.unsure.map((s) => s.name), 5) })}</p>
    {/if}
    <SlipsForm {client} villages={shown} stale={loading} changed={load} />
    <section aria-label={say('slips.list')}>
      <div class="head">
        <h2>{say('slips.list')} <span class="quiet figures">{say('slips.count', { n: count })}</span></h2>
        <button type="button" class="plain" onclick={load}>{say('slips.refresh')}</button>
        <button type="button" class="plain" disabled={!count} onclick={() => (onPaper = true)}>{say('slips.list.print')}</button>
      </div>
      <p class="quiet">{say('slips.who')}</p>
      {#each shown as v (v.id)}
        {const open = $derived(opened[v.id] ?? (count <= fewPeople || shown.length === 1))}
        <details class="card" {open} ontoggle={(e) => e.currentTarget.open !== open && (opened[v.id] = !open)}>
          <summary><strong>{v.name}</strong> <span class="quiet">{v.township} {say('slips.count', { n: v.people.length })}</span></summary>
          {#if open}<NotJoinedPeople people={v.people} />{/if}
        </details>
      {:else}
        <p class="placeholder">{say('slips.none')}</p>
      {/each}
    </section>
  {:else if loading}
    <p role="status" class="quiet none wide">{say('slips.loading')}</p>
  {/if}
</main>

{#if onPaper}
  <Paper title={say('slips.list')} close={() => (onPaper = false)}>
    {#each shown as v (v.id)}
      <section class="printed">
        <h2>{v.township} {v.name} · {say('slips.list')}</h2>
        <NotJoinedPeople people={v.people} />
      </section>
    {/each}
  </Paper>
{/if}

<style>
  main {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(300px, 420px) minmax(0, 1fr);
    grid-auto-rows: max-content;
    align-items: start;
    gap: 14px 24px;
    min-height: 0;
    padding: 12px 18px 24px;
    overflow-y: auto;
  }
  .wide {
    grid-column: 1 / -1;
  }
  .filter {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(150px, 100%), 1fr));
    gap: 8px 12px;
    max-width: 860px;
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
  }
  h2 {
    margin-right: auto;
    font-size: 1.1em;
  }
  details {
    margin-top: 10px;
    padding: 0 18px;
  }
  summary {
    padding: 12px 0;
    color: inherit;
  }
  .printed {
    max-width: 188mm;
    margin: 0 auto;
    padding: 18px;
  }
  .printed h2 {
    margin-bottom: 8px;
  }
  .printed + .printed {
    break-before: page;
  }
  @media (max-width: 800px) {
    main {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
