<script lang="ts">
  import { onMount } from 'svelte';
  import type { Grids, StationInfo } from '../../lib/api/api';
  import { Client } from '../../lib/api/client';
  import { distance } from '../../lib/geo/geo';
  import { codeURL, phoneStations } from '../../lib/geo/placecode';
  import { reasonOf } from '../../words/reason';
  import { readJSON, tab, writeJSON } from '../../lib/browser/storage';
  import PageButtons from '../../parts/PageButtons.svelte';
  import QrCode from '../../parts/QrCode.svelte';
  import { say } from '../../words/words.svelte';
  import { addressesIn, maxCodes } from './addresses';

  // A sheet of codes to print, one for each gate or address. Everything in them is public: no sign-in is needed, and the
  // addresses stay in this tab.
  const key = 'hive.codes';
  /** How far from a station its landmarks are added, in metres. */
  const nearby = 3_000;

  const client = new Client(
    () => '',
    () => '',
  );
  let stations = $state.raw<StationInfo[]>([]);
  let grids = $state.raw<Grids>();
  let chosen = $state('');
  let text = $state(readJSON<string>(tab, key, ''));
  let trouble = $state('');
  /** The station whose address the codes of a station name; without via, phones can open none. */
  let named = $state.raw<{ home: string; via: StationInfo | undefined }>();

  const station = $derived(stations.find((s) => s.id === chosen));
  const all = $derived(addressesIn(text, grids?.landmarks ?? []));
  const codes = $derived(all.length ? all.slice(0, maxCodes) : [{ words: '' }]);
  const via = $derived(named?.home === chosen ? named.via : undefined);

  onMount(async () => {
    try {
      const [known, territory] = await Promise.all([client.get<{ stations: StationInfo[]; planned?: StationInfo[] }>('/v1/stations'), client.get<Grids>('/v1/grids')]);
      [stations, grids] = [[...known.stations, ...(known.planned ?? [])], territory];
      chosen = stations.find((s) => s.self)?.id ?? '';
    } catch (e) {
      trouble = reasonOf(e);
    }
  });

  $effect(() => writeJSON(tab, key, text));
  $effect(() => {
    if (chosen) void loadVia(chosen);
  });

  /** Printed codes name the best station, also if it is down today. */
  async function loadVia(home: string): Promise<void> {
    try {
      const [best] = await phoneStations(client, home);
      if (home === chosen) [named, trouble] = [{ home, via: best }, ''];
    } catch (e) {
      trouble = reasonOf(e);
    }
  }

  function addLandmarks(): void {
    const at = station?.place;
    const near = (grids?.landmarks ?? []).filter((l) => !at || distance(at, l.place) <= nearby).map((l) => l.name);
    const lines = text.split('\n').map((l) => l.trim());
    text = [...lines.filter(Boolean), ...near.filter((n) => !lines.includes(n))].join('\n');
  }
</script>

<main>
  <div class="made">
    <header><h1>{say('codes.title')}</h1><PageButtons /></header>
    <p>{say('codes.lead')}</p>
    {#if trouble}<p role="alert" class="notice">{trouble}</p>{/if}
    <form onsubmit={(e) => e.preventDefault()}>
      <label>{say('codes.station')}<select bind:value={chosen}>{#each stations as s (s.id)}<option value={s.id}>{stations.some((o) => o !== s && o.name === s.name) ? `${s.township} ${s.name}` : s.name}</option>{/each}</select></label>
      <label>{say('codes.list')} <small class="quiet">{say('codes.hint')}</small><textarea rows="6" bind:value={text}></textarea></label>
      {#if all.length > maxCodes}<p role="alert">{say('codes.too', { n: maxCodes })}</p>{/if}
      {#if via}
        <p class="quiet">{say('codes.via', { station: via.name, address: new URL(via.url).host })}</p>
      {:else if named?.home === chosen}
        <p role="alert" class="notice">{say('codes.unreachable')}</p>
      {/if}
      <div class="pair">
        <button type="button" onclick={addLandmarks}>{say('codes.landmarks')}</button>
        <button type="button" class="act" disabled={!via} onclick={() => window.print()}>{say('codes.print')}</button>
      </div>
    </form>
  </div>
  {#if station && via}
    <ul>
      {#each codes as c, n (n)}
        <li>
          <QrCode text={codeURL(via, station, c)} label={c.words || station.name} />
          <h2>{say('codes.scan')}</h2>
          <p class="address">{c.words || station.name}</p>
          <p class="danger">{say('codes.danger')}</p>
          {#if c.words && c.lon === undefined}<p class="quiet made">{say('codes.without')}</p>{/if}
        </li>
      {/each}
    </ul>
  {/if}
</main>

<style>
  main {
    max-width: 1000px;
    margin: 0 auto;
    padding: 12px 18px 40px;
  }
  header {
    display: flex;
    align-items: center;
  }
  h1 {
    flex: 1;
    font-size: 1.5rem;
  }
  form {
    margin: 14px 0 24px;
  }
  .pair {
    display: flex;
    flex-wrap: wrap;
    gap: 12px;
  }
  .pair button {
    flex: 1;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(220px, 1fr));
    gap: 16px;
  }
  /* Black on white in every theme, as printed. */
  li {
    padding: 14px;
    border: 1px dashed #7a8591;
    background: #fff;
    color: #000;
    text-align: center;
    break-inside: avoid;
  }
  li :global(svg) {
    max-width: 190px;
  }
  h2 {
    font-size: 1.25rem;
  }
  small {
    font-size: 0.8125rem;
    font-weight: 400;
  }
  .address {
    font-size: 1.125rem;
    font-weight: 700;
    overflow-wrap: anywhere;
  }
  li .quiet {
    color: #4d5864;
    font-size: 0.875rem;
  }
  @media print {
    .made {
      display: none;
    }
    main {
      max-width: none;
      padding: 0;
    }
    ul {
      grid-template-columns: repeat(3, 1fr);
      gap: 0;
    }
  }
</style>
