<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import type { CountyHealth, StationHealth } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { County } from '../../../lib/county/county.svelte';
  import { reasonOf } from '../../../words/reason';
  import { clock } from '../../../lib/time/clock.svelte';
  import { hourOf } from '../../../lib/time/times';
  import { poll } from '../../../lib/time/poll';
  import { say } from '../../../words/words.svelte';
  import BoxDialog from './BoxDialog.svelte';
  import { byPinyin, disputesTime, filters, hasOtherTime, heaviestFirst, inOrder, matches, type Tested } from '../health';
  import ModemDialog from './ModemDialog.svelte';
  import Paged from '../Paged.svelte';
  import PairBox from './PairBox.svelte';
  import type { Registry } from '../registry.svelte';
  import RetireBox from './RetireBox.svelte';
  import SettingsDialog from './SettingsDialog.svelte';
  import StationCard from './StationCard.svelte';
  import StationMap from './StationMap.svelte';
  import TimeDialog from './TimeDialog.svelte';
  import TroubleMatters from '../TroubleMatters.svelte';
  import VotersAsked from './VotersAsked.svelte';
  import WarningsHeldUp from './WarningsHeldUp.svelte';

  // How every station is, those with trouble first.
  const { client, readOnly = false }: { client: Client; registry: Registry; readOnly?: boolean } = $props();

  /** How often the page reads again while it is visible, in ms. */
  const refreshEvery = 10_000;

  /** The marks of StationMap. */
  const legend = [
    ['▲', '--g2', 'health.show.trouble'],
    ['●', '--fine', 'health.legend.fine'],
    ['■', '--stale', 'health.state.unknown'],
    ['○', '--map-ink', 'health.state.planned'],
  ] as const;

  const county = new County();
  let health = $state.raw<CountyHealth>();
  let failure = $state('');
  let search = $state('');
  let township = $state('');
  let only = $state<keyof typeof filters>('all');
  let onMap = $state(false);
  let selected = $state('');
  /** The station to pair a box with; empty while none is chosen. */
  let pairing = $state<string>();
  let looking = $state.raw<StationHealth>();
  let configuring = $state.raw<StationHealth>();
  let retiring = $state.raw<Pick<StationHealth, 'id' | 'name' | 'township'>>();
  let testing = $state.raw<{ station: StationHealth; device: Tested }>();
  let confirming = $state(false);
  /** The time was confirmed, and some stations have yet to say that their dispute is over. */
  let confirmed = $state(false);
  let details = $state<HTMLElement>();

  const all = $derived(inOrder(health?.stations ?? []));
  const cutOff = $derived(health?.cut_off ?? false);
  const now = $derived(health ? Date.parse(health.at) : 0);
  const disputing = $derived(all.filter(disputesTime).length);
  const names = $derived(new Map(all.map((s) => [s.id, s.name])));
  const townships = $derived([...new Set(all.map((s) => s.township).filter(Boolean))].sort(byPinyin));
  const inTownship = $derived(all.filter((s) => !township || s.township === township));
  const metered = $derived(only === 'heavy' ? all.filter(filters.heavy).length : 0);
  /** Places by traffic. They do not follow each new figure, or the cards would move under the pointer. */
  const places = $derived(new Map(metered ? untrack(() => heaviestFirst(all)).map((s, k) => [s.id, k]) : []));
  const placeOf = (s: StationHealth): number => places.get(s.id) ?? 0;
  const shown = $derived(inTownship.filter((s) => filters[only](s) && matches(s, search)).sort((a, b) => placeOf(a) - placeOf(b)));
  const unplaced = $derived(shown.filter((s) => !s.place).length);
  const tapped = $derived(shown.find((s) => s.id === selected) ?? shown.find(filters.trouble));
  const count = (f: keyof typeof filters): number => inTownship.filter(filters[f]).length;
  const nameOf = (id: string): string => names.get(id) ?? id;

  async function refresh(): Promise<void> {
    try {
      [health, failure] = [await client.get<CountyHealth>('/v1/stations/health'), ''];
      clock.set(health.at);
      confirmed &&= disputing > 0;
    } catch (e) {
      failure = reasonOf(e);
    }
  }

  const pair = (id: string): void => void (pairing = id);
  const lookInto = $derived(health?.collects && !readOnly ? (s: StationHealth): void => void (looking = s) : undefined);
  const configure = $derived(health?.collects && !readOnly ? (s: StationHealth): void => void (configuring = s) : undefined);
  const test = (station: StationHealth, device: Tested): void => void (testing = { station, device });

  const retire = $derived(health?.collects && !readOnly ? beginRetiring : undefined);

  function beginRetiring(s: typeof retiring): void {
    [pairing, retiring] = [undefined, s];
  }

  /** Goes on to pairing, if it is told with which station. */
  function endRetiring(next?: string): void {
    [pairing, retiring] = [next, undefined];
    void refresh();
  }

  function endPairing(): void {
    pairing = undefined;
    void refresh();
  }

  function endConfiguring(): void {
    configuring = undefined;
    void refresh();
  }

  function endConfirming(): void {
    [confirming, confirmed] = [false, true];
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

  onMount(() => poll(refresh, refreshEvery));
</script>

<main aria-busy={!health && !failure}>
  {#if !readOnly}<TroubleMatters {client} />{/if}
  <div class="tools">
    <input type="search" aria-label={say('health.search')} placeholder={say('health.search')} bind:value={search} />
    <button type="button" class="act" onclick={() => pair('')}>{say('pair.title')}</button>
    <select aria-label={say('health.township')} bind:value={township}>
      <option value="">{say('health.township.all')}</option>
      {#each townships as t (t)}<option value={t}>{t}</option>{/each}
    </select>
    <select aria-label={say('health.show')} bind:value={only}>
      {#each ['all', 'trouble', 'silent', 'up', 'older', 'heavy', 'planned'] as const as f (f)}<option value={f}>{say(`health.show.${f}`)} ({count(f)})</option>{/each}
    </select>
    <button type="button" onclick={() => (onMap ? (onMap = false) : showMap())}>{say(onMap ? 'health.list' : 'health.map')}</button>
  </div>
  {#if failure}<p class="notice" role="alert">{health ? say('health.stale', { time: hourOf(now, true), why: failure }) : failure}</p>{/if}
  {#if health}
    {#if !health.collects}<p class="notice">{say('health.elsewhere')}</p>{/if}
    <WarningsHeldUp {client} {nameOf} />
    {#if configure && !cutOff}<VotersAsked {client} cells={health.cells ?? []} stations={all} named={refresh} />{/if}
    {#if disputing || all.some(hasOtherTime)}
      <p class="notice">
        {confirmed ? say('time.confirmed') : say(disputing ? 'time.disputed' : 'time.differs', { n: disputing })}
        {#if health.collects && !readOnly}<button type="button" onclick={() => (confirming = true)}>{say('time.confirm')}</button>{/if}
      </p>
    {/if}
    <p>
      <strong role="status">{say('health.count', { n: inTownship.length, trouble: count('trouble'), up: count('up'), planned: count('planned') })}</strong>
      <span class="quiet figures">{say('health.at', { time: hourOf(now, true) })}</span>
      <span class="quiet lead">{say('health.lead')}</span>
    </p>
    {#if count('unknown') && !cutOff}<p class="notice">{say('health.meeting', { n: count('unknown') })}</p>{/if}
    {#if only === 'heavy'}<p class="quiet">{say('health.traffic.hint')}</p>{/if}
    {#if onMap}
      <div class="mapped">
        <StationMap {county} stations={shown} selected={tapped?.id ?? ''} {choose} />
        <div>
          <p class="legend">
            {#each legend as [shape, colour, word] (word)}<span><span style:color="var({colour})">{shape}</span> {say(word)}</span>{/each}
          </p>
          <p class="quiet">{say('health.legend')} {unplaced ? say('health.unplaced', { n: unplaced }) : ''}</p>
          <div bind:this={details}>{#if tapped}<StationCard station={tapped} {now} {cutOff} disputed={disputing > 0} {nameOf} {pair} {lookInto} {retire} {configure} {test} />{/if}</div>
        </div>
      </div>
    {:else}
      {#key `${search} ${township} ${only}`}
        <Paged all={shown} size={50}>
          {#snippet children(page)}
            <ul>
              {#each page as s (s.id)}<li><StationCard station={s} {now} {cutOff} disputed={disputing > 0} {nameOf} {pair} {lookInto} {retire} {configure} {test} /></li>{/each}
            </ul>
          {/snippet}
        </Paged>
      {/key}
    {/if}
    {#if shown.length === 0}<p class="quiet">{say('health.none')}</p>{/if}
  {/if}
</main>

{#if pairing !== undefined}<PairBox {client} station={pairing} retire={beginRetiring} close={endPairing} />{/if}
{#if looking}<BoxDialog {client} station={looking} close={() => (looking = undefined)} />{/if}
{#if configuring}<SettingsDialog {client} station={configuring} close={endConfiguring} />{/if}
{#if retiring}<RetireBox {client} station={retiring} pair={endRetiring} close={() => endRetiring()} />{/if}
{#if confirming}<TimeDialog {client} stations={all} done={endConfirming} close={() => (confirming = false)} />{/if}
{#if testing}<ModemDialog {client} {...testing} close={() => (testing = undefined)} />{/if}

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
    margin-left: 1em;
  }
  .tools,
  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin-top: 8px;
  }
  .tools > * {
    flex: none;
    width: auto;
    min-width: 0;
    margin: 0;
  }
  .tools input {
    flex: 2 1 0;
  }
  .tools select {
    flex: 1 1 0;
  }
  .legend {
    gap: 0 16px;
  }
  .mapped {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 24em;
    gap: 0 14px;
  }
  li + li {
    margin-top: 6px;
  }
  @media (max-width: 800px) {
    .lead {
      display: none;
    }
    .tools input {
      flex-basis: 55%;
    }
    .tools select {
      flex-basis: 30%;
    }
    .mapped {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
