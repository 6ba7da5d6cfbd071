<script lang="ts">
  import { onMount } from 'svelte';
  import type { ModemTest, StationHealth } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { poll } from '../../../lib/time/poll';
  import Dialog from '../../../parts/Dialog.svelte';
  import { reasonOf } from '../../../words/reason';
  import { chosen, say } from '../../../words/words.svelte';
  import { modemVerdict, type Tested } from '../health';
  import { reveal } from '../reveal';

  // Tests a station's modem or telephone line with the phone in the admin's hand, and follows the steps.
  const { client, station, device, close }: { client: Client; station: StationHealth; device: Tested; close: () => void } = $props();

  /** How often a running test is read, in ms. */
  const lookEvery = 700;
  const marks = { waiting: '○', running: '▶', passed: '✓', failed: '▲', unsure: '?', skipped: '–' };

  let phone = $state('');
  let test = $state.raw<ModemTest>();
  let busy = $state(false);
  let trouble = $state('');

  const path = $derived(`/v1/stations/${encodeURIComponent(station.id)}/${device}/test`);
  const older = $derived(device === 'modem' && station.report?.modem_speaks === undefined);
  const running = $derived(test?.running ?? false);
  const current = $derived(test?.steps.find((s) => s.state === 'running'));

  async function look(): Promise<void> {
    const before = test;
    try {
      const now = await client.get<ModemTest>(path);
      if (test === before) [test, trouble] = [now, before?.running && now.id !== before.id ? say('modem.lost') : ''];
    } catch (e) {
      if (test === before) trouble = reasonOf(e);
    }
  }

  async function start(e: SubmitEvent): Promise<void> {
    e.preventDefault();
    [busy, trouble] = [true, ''];
    try {
      test = await client.change<ModemTest>(path, { phone });
    } catch (error) {
      trouble = reasonOf(error);
    }
    busy = false;
  }

  onMount(() => void (older || look()));
  $effect(() => (running ? poll(look, lookEvery) : undefined));
</script>

<Dialog title={say(device === 'line' ? 'line.title' : 'modem.title', { name: station.name })} {close}>
  {#if older}
    <p class="notice">{say('modem.older')}</p>
  {:else}
    {#if !running}
      <form onsubmit={start} aria-busy={busy}>
        {#if !test?.id}<p class="quiet">{say(device === 'line' ? 'line.lead' : 'modem.lead')}</p>{/if}
        <label>{say('modem.phone')}<input type="tel" class="figures" data-first required autocomplete="off" maxlength="40" bind:value={phone} /></label>
        <button class="act" disabled={busy}>{say(test?.id ? 'modem.again' : 'modem.start')}</button>
      </form>
    {/if}
    {#if trouble}<p class="notice" role="alert" {@attach reveal}>{trouble}</p>{/if}
    <p role="status" class={{ notice: running }}><strong>{current?.text[chosen.language] || (test?.id ? say(modemVerdict(test)) : '')}</strong></p>
    <ol>
      {#each test?.steps ?? [] as s (s.step)}
        <li>
          <span>{s.name[chosen.language]}</span>
          <span class={s.state}><span aria-hidden="true">{marks[s.state]}</span> {say(`modem.step.${s.state}`)}</span>
          {#if s !== current && s.text.zh}<small>{s.text[chosen.language]}</small>{/if}
        </li>
      {/each}
    </ol>
  {/if}
</Dialog>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: end;
    gap: 8px;
  }
  form p {
    grid-column: 1 / -1;
    margin: 0;
  }
  [role='status'],
  [role='alert'] {
    margin: 10px 0;
  }
  ol {
    margin: 0;
    padding: 0;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    padding: 4px 0;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  small {
    flex-basis: 100%;
  }
  .waiting,
  .skipped {
    color: var(--quiet);
  }
  .passed {
    color: var(--fine);
  }
  .failed {
    color: var(--g2);
    font-weight: 700;
  }
</style>
