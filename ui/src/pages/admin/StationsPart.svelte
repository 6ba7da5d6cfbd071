<script lang="ts">
  import { onMount, tick } from 'svelte';
  import type { CountyHealth } from '../../lib/api';
  import type { Client } from '../../lib/client';
  import { County } from '../../lib/county.svelte';
  import { reasonOf } from '../../lib/reason';
  import { hourOf } from '../../lib/times';
  import { say } from '../../words/words.svelte';
  import { filters, matches } from './health';
  import Paged from './Paged.svelte';
  import PairBox from './PairBox.svelte';
  import type { Registry } from './registry.svelte';
  import StationCard from './StationCard.svelte';
  import StationMap from './StationMap.svelte';

  // How every station is, those with trouble first.
  const { client }: { client: Client; registry: Registry } = $props();

  /** How often the page reads again while it is visible, in ms. */
  const refreshEvery = 10_000;

  const county = new County();
  let health = $state.raw<CountyHealth>();
  let failure = $state('');
  let reading = false;
  let search = $state('');
  let township = $state('');
  let only = $state<keyof typeof filters>('all');
  let onMap = $state(false);
  let selected = $state('');
  /** The station to pair a box with; empty while none is chosen. */
  let pairing = $state<string>();
  let details = $state<HTMLElement>();

  const all = $derived(health?.stations ?? []);
  const now = $derived(health ? Date.parse(health.at) : 0);
  const names = $derived(new Map(all.map((s) => [s.id, s.name])));
  const townships = $derived([...new Set(all.map((s) => s.township).filter(Boolean))].sort(new Intl.Collator('zh').compare));
  const inTownship = $derived(all.filter((s) => !township || s.township === township));
  const shown = $derived(inTownship.filter((s) => filters[only](s) && matches(s, search)));
  const unplaced = $derived(shown.filter((s) => !s.place).length);
  const tapped = $derived(shown.find((s) => s.id === selected) ?? shown.find(filters.trouble));
  const count = (f: keyof typeof filters): number => inTownship.filter(filters[f]).length;
  const nameOf = (id: string): string => names.get(id) ?? id;

  async function refresh(): Promise<void> {
    if (reading || document.hidden) return;
    reading = true;
    try {
      [health, failure] = [await client.get<CountyHealth>('/v1/stations/health'), ''];
    } catch (e) {
      failure = reasonOf(e);
    }
    reading = false;
  }

  const pair = (id: string): void => void (pairing = id);

  function endPairing(): void {
    pairing = undefined;
    void refresh();
  }

  async function choose(id: string): Promise<void> {
    selected = id;
    await tick();
    details?.scrollIntoView({ block: 'nearest' });
  }

  function showMap(): void {
    onMap = true;
    // Without them the stations are drawn on an empty map.
    Promise.all([county.load(client), county.basemap.load(client)]).catch(() => undefined);
  }

  onMount(() => {
    void refresh();
    const timer = setInterval(refresh, refreshEvery);
    return () => clearInterval(timer);
  });
</script>

<svelte:document onvisibilitychange={refresh} />

<main aria-busy={!health && !failure}>
  <div class="lead">
    <p class="quiet">{say('health.lead')}</p>
    <button type="button" class="act" onclick={() => pair('')}>{say('pair.title')}</button>
  </div>
  {#if failure}<p class="notice" role="alert">{health ? say('health.stale', { time: hourOf(now, true), why: failure }) : failure}</p>{/if}
  {#if health}
    {#if !health.collects}<p class="notice">{say('health.elsewhere')}</p>{/if}
    <div class="tools">
      <input type="search" aria-label={say('health.search')} placeholder={say('health.search')} bind:value={search} />
      <select aria-label={say('health.township')} bind:value={township}>
        <option value="">{say('health.township.all')}</option>
        {#each townships as t (t)}<option value={t}>{t}</option>{/each}
      </select>
      <select aria-label={say('health.show')} bind:value={only}>
        {#each ['all', 'trouble', 'silent', 'up', 'older', 'planned'] as const as f (f)}<option value={f}>{say(`health.show.${f}`)} ({count(f)})</option>{/each}
      </select>
      <button type="button" class:act={!onMap} aria-pressed={!onMap} onclick={() => (onMap = false)}>{say('health.list')}</button>
      <button type="button" class:act={onMap} aria-pressed={onMap} onclick={showMap}>{say('health.map')}</button>
    </div>
    <p>
      <strong role="status">{say('health.count', { n: inTownship.length, trouble: count('trouble'), up: count('up'), planned: count('planned') })}</strong>
      <span class="quiet figures">{say('health.at', { time: hourOf(now, true) })}</span>
    </p>
    {#if onMap}
      <StationMap {county} stations={shown} selected={tapped?.id ?? ''} {choose} />
      <p class="quiet">{say('health.legend')} {unplaced ? say('health.unplaced', { n: unplaced }) : ''}</p>
      <div bind:this={details}>{#if tapped}<StationCard station={tapped} {now} {nameOf} {pair} />{/if}</div>
    {:else}
      {#key `${search} ${township} ${only}`}
        <Paged all={shown} size={50}>
          {#snippet children(page)}
            <ul>
              {#each page as s (s.id)}<li><StationCard station={s} {now} {nameOf} {pair} /></li>{/each}
            </ul>
          {/snippet}
        </Paged>
      {/key}
    {/if}
    {#if shown.length === 0}<p class="quiet">{say('health.none')}</p>{/if}
  {/if}
</main>

{#if pairing !== undefined}<PairBox {client} station={pairing} close={endPairing} />{/if}

<style>
  main {
    position: relative;
    flex: 1;
    min-height: 0;
    padding: 0 18px 24px;
    overflow-y: auto;
  }
  p {
    margin: 8px 0;
  }
  .lead {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    margin: 8px 0;
  }
  .lead button {
    flex: none;
  }
  .tools {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 1fr) minmax(0, 1fr) auto auto;
    gap: 8px;
  }
  .tools > * {
    margin: 0;
  }
  li + li {
    margin-top: 6px;
  }
  @media (max-width: 800px) {
    .tools {
      grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    }
    input {
      grid-column: 1 / -1;
    }
  }
</style>
