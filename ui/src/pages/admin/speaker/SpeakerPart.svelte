<script lang="ts">
  import { onMount } from 'svelte';
  import type { Phrases } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { reasonOf } from '../../../words/reason';
  import { say } from '../../../words/words.svelte';
  import PhraseSheet from './PhraseSheet.svelte';
  import Rows from '../Rows.svelte';
  import { groupOf, groups, lacks, matching, scriptOf, titleOf, uses } from './script';

  // Lists the phrases that loudspeakers or calls say, and which of them are still to be recorded.
  const { client }: { client: Client } = $props();

  /** How often the list is read again while a change waits for the record, in ms. */
  const checkEvery = 1_000;

  let list = $state.raw<Phrases>();
  let trouble = $state('');
  let search = $state('');
  let onlyLacking = $state(false);
  let use = $state(uses.find((u) => location.hash.endsWith(`/${u}`)) ?? 'loudspeaker');
  let chosenID = $state<string>();
  const all = $derived(list ? scriptOf(list, use) : []);
  const shown = $derived(matching(all, search, onlyLacking));
  const chosen = $derived(all.find((p) => p.id === chosenID));

  onMount(load);
  $effect(() => {
    if (!all.some((p) => p.state === 'waiting')) return;
    const timer = setTimeout(() => void load(), checkEvery);
    return () => clearTimeout(timer);
  });

  async function load(): Promise<void> {
    try {
      list = await client.get<Phrases>('/v1/phrases');
      trouble = '';
    } catch (e) {
      trouble = reasonOf(e);
    }
  }
</script>

{#if trouble}<p role="alert" class="notice">{trouble} <button type="button" onclick={load}>{say('signin.retry')}</button></p>{/if}
{#if list?.older?.length}<p role="alert" class="notice">{say('speaker.older', { stations: list.older.join(', ') })}</p>{/if}
<main class={['columns', { open: chosen }]} aria-busy={!list}>
  <section class="list" aria-label={say('speaker.list')}>
    <div class="uses" role="radiogroup" aria-label={say('speaker.for')}>
      {#each uses as u (u)}<label><input type="radio" name="use" value={u} bind:group={use} /> {say(`speaker.for.${u}`)}</label>{/each}
    </div>
    <p class="quiet">{say(use === 'loudspeaker' ? 'speaker.how' : `speaker.how.${use}`)}</p>
    <input type="search" aria-label={say('speaker.search')} placeholder={say('speaker.search')} bind:value={search} />
    <label><input type="checkbox" bind:checked={onlyLacking} /> {say('speaker.lacking', { n: all.filter(lacks).length })}</label>
    {#each groups as group (group)}
      {const phrases = $derived(shown.filter((p) => groupOf(p) === group))}
      {#if phrases.length}
        <h2>{say(`speaker.part.${group}`)}</h2>
        <Rows all={phrases} chosen={chosenID} choose={(id) => (chosenID = id)}>
          {#snippet row(p)}
            <span><strong>{titleOf(p)}</strong> <span class="quiet">{p.within}</span></span>
            <span class={['state', { quiet: p.state !== 'recorded', done: p.state === 'recorded' }]}>{say(`speaker.state.${p.state}`)}</span>
          {/snippet}
        </Rows>
      {/if}
    {/each}
    {#if list && !shown.length}<p class="placeholder">{say('speaker.none')}</p>{/if}
  </section>
  <div class="sheet">
    {#if list && chosen}
      {#key chosenID}<PhraseSheet {client} phrase={chosen} {all} {use} seconds={list.seconds} changed={load} choose={(id) => (chosenID = id)} />{/key}
    {:else}
      <p class="placeholder">{say('speaker.choose')}</p>
    {/if}
  </div>
</main>

<style>
  main {
    --widths: minmax(300px, 440px) minmax(0, 1fr);
  }
  input[type='search'] {
    margin-top: 10px;
  }
  label {
    display: flex;
    align-items: center;
    gap: 8px;
    margin-top: 8px;
  }
  .uses {
    display: flex;
    flex-wrap: wrap;
    gap: 0 24px;
    margin-bottom: 10px;
    font-weight: 600;
  }
  h2 {
    margin: 18px 0 6px;
    font-size: 1em;
  }
  .state {
    flex: none;
    font-size: 0.9em;
  }
  .notice {
    margin: 8px 18px;
  }
</style>
