<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { InputView } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { clock, timeOf } from '../../../lib/time/clock.svelte';
  import { County } from '../../../lib/county/county.svelte';
  import { poll } from '../../../lib/time/poll';
  import { reasonOf } from '../../../words/reason';
  import { officialWords, placeWords } from '../../../words/phrases';
  import { say } from '../../../words/words.svelte';
  import { byPinyin } from '../health';
  import InputForm from './InputForm.svelte';
  import InputRow from './InputRow.svelte';
  import { Inputs } from './inputs.svelte';
  import InputSheet from './InputSheet.svelte';
  import { isUnknown, needsAttention, rankOf } from './inputstatus';
  import Paged from '../Paged.svelte';
  import type { Registry } from '../registry.svelte';
  import Rows from '../Rows.svelte';

  // The buttons, sensors and programs that raise alerts, those that need attention first.
  const { client, registry }: { client: Client; registry: Registry } = $props();

  const county = new County();
  // svelte-ignore state_referenced_locally
  const inputs = new Inputs(client);
  let search = $state('');
  let editing = $state(false);
  let said = $state('');
  let trouble = $state('');
  let pointing = $state(false);
  let ranks = $state.raw(new Map<string, number>());

  const { chosen, chosenID } = $derived(inputs);
  /** Counts and order need no finer time. */
  const minute = $derived(Math.floor(clock.now / 60_000) * 60_000);
  const stationName = (id: string): string => registry.stationName(id);
  const about = (v: InputView): string =>
    [stationName(v.station), v.place && placeWords(v.place, county.gridName), officialWords(county.category(v.category), v.category)].filter(Boolean).join(' · ');
  const stations = $derived([...new Set([...inputs.all.map((v) => v.station), inputs.station])].filter(Boolean).sort((a, b) => byPinyin(stationName(a), stationName(b))));
  const words = $derived(search.toLowerCase().split(/\s+/).filter(Boolean));
  const here = $derived(inputs.all.filter((v) => !inputs.station || v.station === inputs.station));
  const rank = (v: InputView): number => ranks.get(v.id) ?? Number.MAX_SAFE_INTEGER;
  const ordered = $derived([...here].sort((a, b) => rank(a) - rank(b) || byPinyin(stationName(a.station), stationName(b.station)) || byPinyin(a.name, b.name)));
  const shown = $derived(ordered.filter((v) => words.every((w) => `${v.name} ${about(v)} ${v.topic ?? ''}`.toLowerCase().includes(w))));
  const unknown = $derived(here.filter((v) => isUnknown(v, minute)).length);

  // No row moves under the pointer.
  $effect.pre(() => {
    void minute;
    if (!pointing) ranks = new Map(inputs.all.map((v) => [v.id, rankOf(v, untrack(() => clock.now))]));
  });

  async function load(): Promise<void> {
    trouble = '';
    await Promise.all([county.load(client), county.basemap.load(client), inputs.load()]).catch((e: unknown) => (trouble = reasonOf(e)));
  }
  // svelte-ignore state_referenced_locally
  registry.follow(load);

  onMount(() => poll(() => inputs.poll(), 1000, 1000));

  function choose(id: string | undefined, outcome = ''): void {
    [inputs.chosenID, editing, said] = [id, false, outcome];
  }
</script>

<svelte:window onpointerdown={() => inputs.touch()} onkeydown={() => inputs.touch()} onfocus={() => inputs.touch()} />

{#if trouble || inputs.trouble}<p role="alert" class="notice top">{trouble || inputs.trouble} <button type="button" onclick={load}>{say('signin.retry')}</button></p>{/if}
{#if inputs.older.length}<p role="alert" class="notice top">{say('inputs.older', { stations: inputs.older.map(stationName).join(say('village.and')) })}</p>{/if}
<main class={['columns', { open: chosenID === '' || chosen }]} aria-busy={!inputs.readAt}>
  <section class="list" aria-label={say('inputs.list')}>
    <div class="tools">
      <input type="search" aria-label={say('inputs.search')} placeholder={say('inputs.search')} bind:value={search} />
      <select aria-label={say('admin.station')} bind:value={inputs.station}>
        <option value="">{say('admin.station.all')}</option>
        {#each stations as id (id)}<option value={id}>{stationName(id)}</option>{/each}
      </select>
      <button type="button" class="act" onclick={() => choose('')}>{say('inputs.add')}</button>
    </div>
    <p role="status" class={{ notice: said }}>{said}</p>
    {#if inputs.readAt}
      <div class="count">
        <p class="quiet">
          {say('inputs.count', { n: here.length, attention: here.filter((v) => needsAttention(v, minute)).length })}
          {#if unknown}· {say('inputs.count.unknown', { n: unknown })}{/if}
          · <span class="figures">{say('inputs.read', { time: timeOf(inputs.readAt, minute) })}</span>
        </p>
        <button type="button" class="plain" onclick={() => inputs.load()}>{say('inputs.refresh')}</button>
      </div>
      <div role="presentation" onpointerenter={() => (pointing = true)} onpointerleave={() => (pointing = false)}>
        {#key `${inputs.station} ${search}`}
          <Paged all={shown} size={50}>
            {#snippet children(page)}
              <Rows all={page} chosen={chosenID} {choose}>
                {#snippet row(v)}<InputRow input={v} about={about(v)} />{/snippet}
              </Rows>
            {/snippet}
          </Paged>
        {/key}
      </div>
      {#if !shown.length}<p class="placeholder">{say(inputs.all.length ? 'inputs.none' : 'inputs.empty')}</p>{/if}
    {/if}
    {#if !inputs.all.length}<p class="quiet">{say('inputs.about')}</p>{/if}
  </section>
  <div class="sheet">
    {#key chosenID}
      {#if chosenID === '' || (chosen && editing)}
        <InputForm {inputs} {county} {stationName} input={chosen} close={choose} />
      {:else if chosen}
        <InputSheet {inputs} {county} {stationName} input={chosen} edit={() => (editing = true)} close={(outcome) => choose(undefined, outcome)} />
      {:else if inputs.all.length}
        <p class="placeholder">{say('inputs.choose')}</p>
      {/if}
    {/key}
  </div>
</main>

<style>
  main {
    --widths: minmax(300px, 460px) minmax(0, 760px);
    overflow-wrap: anywhere;
  }
  .tools {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 8px;
    margin-bottom: 8px;
  }
  .tools input {
    grid-column: 1 / -1;
  }
  .count {
    display: flex;
    align-items: center;
    justify-content: space-between;
    font-size: 0.9em;
  }
  .count button {
    flex: none;
  }
  .top {
    margin: 8px 18px;
  }
  @media (max-width: 800px) {
    main {
      padding: 8px 8px 0;
    }
  }
</style>
