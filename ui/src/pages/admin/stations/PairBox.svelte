<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { Paired, StationInfo } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { County } from '../../../lib/county/county.svelte';
  import { keepFile } from '../../../lib/browser/file';
  import { reasonOf } from '../../../words/reason';
  import { isTrusted } from '../../../lib/session/stationdirectory';
  import { poll } from '../../../lib/time/poll';
  import Dialog from '../../../parts/Dialog.svelte';
  import { say } from '../../../words/words.svelte';
  import { choices } from './pairchoices';
  import { reveal } from '../reveal';

  // Pairs the box that shows a code with a village that has none, and watches it come up.
  interface Props {
    client: Client;
    /** The id of the village to begin with; may be empty. */
    station: string;
    /** Leads to the dialog that takes the present box of a village out. */
    retire: (village: StationInfo) => void;
    close: () => void;
  }
  const { client, station, retire, close }: Props = $props();

  /** How often the stations are read while a paired box is awaited, and after how long it is late, in ms. */
  const lookEvery = 2_000;
  const lateAfter = 90_000;
  const maxShown = 30;

  const county = new County();
  let loaded = $state(false);
  let code = $state('');
  let search = $state('');
  let chosenID = $state(untrack(() => station));
  let busy = $state(false);
  let trouble = $state('');
  let paired = $state.raw<Paired>();
  let pairedAs = $state('');
  let late = $state(false);
  let codeInput = $state<HTMLElement>();

  const byCode = (all: StationInfo[]): StationInfo[] => all.filter((s) => !isTrusted(s.kind));
  const vacant = $derived(byCode(county.planned));
  const found = $derived(choices(vacant, byCode(county.stations), search));
  const shown = $derived(found.slice(0, maxShown));
  const chosen = $derived(vacant.find((s) => s.id === chosenID));
  const up = $derived(county.stations.some((s) => s.id === paired?.station && s.alive));

  /** The id tells apart villages of one name in one township. */
  function nameOf(s: StationInfo): string {
    const twin = county.homes.some((o) => o.id !== s.id && o.name === s.name && o.township === s.township);
    return [s.township, s.name, twin ? s.id : ''].filter(Boolean).join(' ');
  }

  async function attempt(work: () => Promise<unknown>): Promise<void> {
    [busy, trouble] = [true, ''];
    await work().catch((e: unknown) => (trouble = reasonOf(e)));
    busy = false;
  }

  const load = (): Promise<void> => attempt(() => county.loadStations(client).then(() => (loaded = true)));
  const download = (): Promise<void> => attempt(async () => keepFile(await client.file('/v1/preparation'), 'county.json'));

  /** The button that was pressed disappears, so the focus needs another place. */
  function choose(id: string): void {
    chosenID = id;
    codeInput?.focus();
  }

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    if (!chosen || busy) return;
    pairedAs = nameOf(chosen);
    void attempt(async () => (paired = await client.change<Paired>('/v1/pairings', { code, station: chosenID })));
  }

  function next(): void {
    [paired, late, code, search, chosenID] = [undefined, false, '', '', ''];
    void load();
  }

  const focus = (element: HTMLElement): void => element.focus();

  onMount(() => void load());

  $effect(() => {
    if (!paired || up) return;
    const stopLooking = poll(() => county.loadStations(client), lookEvery, lookEvery);
    const waiting = setTimeout(() => (late = true), lateAfter);
    return () => {
      stopLooking();
      clearTimeout(waiting);
    };
  });
</script>

<Dialog title={say('pair.title')} {close}>
  {#if paired}
    <p class={['outcome', { up }]} role="status">{say(up ? 'pair.up' : late ? 'pair.late' : 'pair.waiting', { name: pairedAs })}</p>
    <div class="buttons">
      <button type="button" class="act" {@attach focus} onclick={next}>{say('pair.next')}</button>
      <button type="button" onclick={close}>{say('pair.done')}</button>
    </div>
  {:else}
    <form onsubmit={submit} aria-busy={busy}>
      <p class="notice"><strong>{say('pair.warning')}</strong> {say('pair.warning.why')}</p>
      <label>{say('pair.code')}<input class="code figures" {@attach focus} bind:this={codeInput} data-first required inputmode="numeric" autocomplete="off" maxlength="30" bind:value={code} /></label>
      {#if chosen}
        <p class="chosen"><strong>{nameOf(chosen)}</strong> <button type="button" onclick={() => choose('')}>{say('pair.other')}</button></p>
      {:else if loaded}
        <label>{say('pair.village')}<input type="search" placeholder={say('villages.search')} bind:value={search} /></label>
        <ul>
          {#each shown as { village, hasBox } (village.id)}
            <li><button type="button" onclick={() => (hasBox ? retire(village) : choose(village.id))}>{nameOf(village)}{hasBox ? ` · ${say('pair.has')}` : ''}</button></li>
          {/each}
        </ul>
        {#if found.length > maxShown}<p class="quiet">{say('pair.more', { n: found.length - maxShown })}</p>{/if}
        {#if shown.some((c) => c.hasBox)}<p class="quiet">{say('pair.replace')}</p>{/if}
        {#if found.length === 0}<p class="quiet">{say('pair.none')}</p>{/if}
      {:else if trouble}
        <button type="button" onclick={load}>{say('signin.retry')}</button>
      {/if}
      {#if trouble}<p class="notice" role="alert" {@attach reveal}>{trouble}</p>{/if}
      {#if chosen}<button class="act" disabled={busy}>{say('pair.do', { name: nameOf(chosen) })}</button>{/if}
    </form>
    <p class="quiet prepare">{say('pair.prepare')} <button type="button" onclick={download}>{say('pair.download')}</button></p>
  {/if}
</Dialog>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
    overflow-wrap: anywhere;
  }
  form p {
    margin: 0;
  }
  .code {
    font-size: 1.5em;
    letter-spacing: 0.08em;
  }
  ul {
    max-height: 200px;
    overflow-y: auto;
    border-radius: 14px;
    background: var(--raised);
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  li button {
    width: 100%;
    border-radius: 0;
    outline-offset: -3px;
    box-shadow: none;
    text-align: left;
  }
  .chosen,
  .prepare,
  .buttons {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
  .chosen,
  .prepare {
    justify-content: space-between;
  }
  .prepare {
    margin: 16px 0 0;
    padding-top: 12px;
    border-top: 1px solid var(--line);
  }
  .outcome {
    margin: 0 0 16px;
    font-size: 1.1em;
  }
  .up {
    color: var(--fine);
    font-weight: 700;
  }
</style>
