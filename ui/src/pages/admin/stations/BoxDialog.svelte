<script lang="ts">
  import { onMount } from 'svelte';
  import type { BoxLog, BoxRestart, BoxStatus, SetBoxDevices, StationHealth } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { keepFile } from '../../../lib/browser/file';
  import { poll } from '../../../lib/time/poll';
  import { dayOf, hourOf } from '../../../lib/time/times';
  import Dialog from '../../../parts/Dialog.svelte';
  import Tabs from '../../../parts/Tabs.svelte';
  import { reasonOf } from '../../../words/reason';
  import { chosen, say } from '../../../words/words.svelte';
  import BoxDevices from './BoxDevices.svelte';
  import OpenThere, { hasNews } from './OpenThere.svelte';
  import { boxFacts, findingsOf } from '../health';

  // Looks into one station over the mesh: its status, log and devices, its debug bundle, and a restart.
  const { client, station, close }: { client: Client; station: StationHealth; close: () => void } = $props();

  /** How often a restarting station is asked whether it is back, and when it is overdue, in ms. */
  const [lookEvery, overdueAfter, machineOverdueAfter] = [3000, 120_000, 300_000];
  const tabs = ['status', 'log', 'devices'] as const;

  let tab = $state<(typeof tabs)[number]>('status');
  let status = $state.raw<BoxStatus>();
  let log = $state.raw<BoxLog>();
  /** The restart that waits for confirmation, with the devices to save before it. */
  let asked = $state.raw<{ devices: SetBoxDevices | undefined }>();
  /** Whether that restart is of the whole machine. */
  let machine = $state(false);
  /** The run whose end is awaited. */
  let ending = $state('');
  let progress = $state<'restarting' | 'overdue' | 'back' | 'unchanged' | 'downloaded'>();
  let requests = $state(0);
  let trouble = $state('');

  const path = $derived(`/v1/stations/${encodeURIComponent(station.id)}`);
  const busy = $derived(requests > 0 || ending !== '');
  const findings = $derived(status ? findingsOf(status) : []);
  const readStatus = (): Promise<BoxStatus> => client.search<BoxStatus>(`${path}/status`);

  async function attempt(work: () => Promise<void>): Promise<void> {
    [trouble, progress] = ['', undefined];
    requests++;
    try {
      await work();
    } catch (e) {
      trouble = reasonOf(e);
    }
    requests--;
  }

  const refresh = (): Promise<void> =>
    attempt(async () => {
      if (tab === 'log') log = await client.search<BoxLog>(`${path}/log`);
      else status = await readStatus();
    });

  function show(next: typeof tab): void {
    tab = next;
    if (tab === 'log' && !log) void refresh();
  }

  const download = (): Promise<void> =>
    attempt(async () => {
      keepFile(await client.workbook(`${path}/bundle`), `hive-debug-${station.id}.tar.gz`);
      progress = 'downloaded';
    });

  /** An alarm may have begun since the dialog opened. */
  const ask = (devices?: SetBoxDevices): Promise<void> =>
    attempt(async () => {
      status = await readStatus();
      [asked, machine] = [{ devices }, false];
    });

  const restart = (): Promise<void> =>
    attempt(async () => {
      const [devices, shown] = [asked?.devices, status];
      status = await readStatus();
      if (hasNews(shown?.open, status.open)) return void (trouble = say('guard.news'));
      const answer = await client.change<BoxRestart>(`${path}/${devices ? 'devices' : 'restart'}`, devices ?? { run: shown?.run, machine: machine || undefined });
      [asked, log, tab] = [undefined, undefined, 'status'];
      if (answer.restarting) [ending, progress] = [answer.run, 'restarting'];
      else [status, progress] = [await readStatus(), 'unchanged'];
    });

  async function lookForReturn(): Promise<void> {
    const now = await readStatus();
    if (now.run !== ending) [status, ending, progress] = [now, '', 'back'];
  }

  onMount(() => void refresh());
  $effect(() => {
    if (!ending) return;
    const stop = poll(lookForReturn, lookEvery, lookEvery + 1000);
    const overdue = setTimeout(() => (progress = 'overdue'), machine ? machineOverdueAfter : overdueAfter);
    return () => {
      stop();
      clearTimeout(overdue);
    };
  });
</script>

<Dialog title={say('maintenance.title', { name: station.name })} {close} wide>
  <div class="frame" aria-busy={busy}>
    {#if asked}
      <h3>{say(asked.devices ? 'maintenance.ask.devices' : 'maintenance.ask.restart', { name: station.name })}</h3>
      <OpenThere open={status?.open} />
      <p>{say('maintenance.ask.means')}</p>
      {#if !asked.devices && status?.reboots}
        <label class="choice"><input type="checkbox" bind:checked={machine} /> {say('maintenance.ask.machine')}</label>
        <p class="quiet">{say('maintenance.ask.machine.means')}</p>
      {:else if !asked.devices}
        <p class="quiet">{say('maintenance.ask.program')}</p>
      {/if}
    {:else if status && !ending}
      <Tabs tabs={tabs.map((id) => ({ id, title: say(`maintenance.tab.${id}`) }))} bind:open={() => tab, show}>
        {#if tab === 'status'}
          {#each findings as text, k (k)}<p class="todo">{text[chosen.language]}</p>{:else}<p>{say('maintenance.fine')}</p>{/each}
          <dl>
            {#each boxFacts(status) as [label, words] (label)}
              <div><dt class="quiet">{say(label)}</dt><dd class="figures">{words}</dd></div>
            {/each}
          </dl>
        {:else if tab === 'devices'}
          <BoxDevices {status} {busy} save={ask} />
        {:else if log}
          <p class="quiet">{say('maintenance.log.lead', { n: log.lines.length })}</p>
          {#each [...log.lines].reverse() as line, k (k)}
            <code class={{ wrong: line.level !== 'info' }}>{dayOf(line.at)} {hourOf(line.at, true)} {line.level} {line.text}</code>
          {/each}
        {/if}
      </Tabs>
    {/if}
    {#if trouble}<p class="notice" role="alert">{trouble}</p>{/if}
    <p role="status"><strong>{requests ? say('maintenance.asking') : progress ? say(`maintenance.progress.${progress}`) : ''}</strong></p>
    <div class="actions">
      {#if asked}
        <button type="button" class="act" disabled={busy} onclick={restart}>{say(status?.alarm ? 'maintenance.restart.anyway' : 'maintenance.restart.confirm')}</button>
        <button type="button" disabled={busy} onclick={() => (asked = undefined)}>{say('maintenance.restart.not')}</button>
      {:else if !ending}
        <button type="button" disabled={busy} onclick={refresh}>{say('maintenance.refresh')}</button>
        {#if status}
          <button type="button" disabled={busy} onclick={download}>{say('maintenance.bundle')}</button>
          <button type="button" disabled={busy} onclick={() => ask()}>{say('maintenance.restart')}</button>
        {/if}
      {/if}
    </div>
  </div>
</Dialog>

<style>
  .frame {
    display: flex;
    flex-direction: column;
    max-height: 72vh;
    overflow-wrap: anywhere;
  }
  h3,
  p {
    margin: 8px 0 0;
  }
  .todo {
    padding: 6px 10px;
    border-radius: 8px;
    background: var(--g2-soft);
    white-space: pre-line;
  }
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(8em, 1fr));
    gap: 8px 10px;
    margin: 10px 0 0;
  }
  dd {
    margin: 0;
  }
  code {
    padding: 2px 4px;
    border-top: 1px solid var(--line);
    font-size: max(14px, 0.85em);
  }
  .wrong {
    background: var(--g2-soft);
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin-top: 8px;
  }
</style>
