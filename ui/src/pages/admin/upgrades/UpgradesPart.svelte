<script lang="ts">
  import { onMount } from 'svelte';
  import type { UpgradeOrder } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { poll } from '../../../lib/time/poll';
  import { chosen, say } from '../../../words/words.svelte';
  import Confirm from '../Confirm.svelte';
  import type { Registry } from '../registry.svelte';
  import { Rollout } from './rollout.svelte';
  import UpgradeFirst from './UpgradeFirst.svelte';
  import UpgradeStations from './UpgradeStations.svelte';

  // Uploads a release, and steers its way to the stations.
  const { client }: { client: Client; registry: Registry } = $props();

  /** How often the page reads again while it is visible, in ms. */
  const refreshEvery = 3_000;
  const buttons = ['rest', 'resume', 'stop', 'retry'] as const;

  // svelte-ignore state_referenced_locally
  const rollout = new Rollout(client);
  let choosing = $state(false);
  let asking = $state<'rest' | 'resume' | 'withdraw'>();
  const now = $derived(rollout.now);
  // A retry comes first only when a failure has stopped the rollout.
  const offered = $derived((now?.phase === 'halted' ? (['retry', 'resume'] as const) : buttons).filter((b) => now?.orders.includes(b)));

  onMount(() => poll(() => rollout.load(), refreshEvery));

  function press(order: (typeof buttons)[number]): void {
    if (order === 'rest' || (order === 'resume' && now?.phase === 'halted')) asking = order;
    else void rollout.order({ order });
  }

  function agree(): void {
    if (asking) void (asking === 'withdraw' ? rollout.withdraw() : rollout.order({ order: asking }));
    asking = undefined;
  }

  async function start(order: UpgradeOrder): Promise<void> {
    if (await rollout.order(order)) choosing = false;
  }

  function upload(input: HTMLInputElement): void {
    const file = input.files?.[0];
    if (file) void rollout.upload(file);
    input.value = '';
  }
</script>

<main aria-busy={!now}>
  <div class="column">
    {#if rollout.unread}<p role="alert" class="notice">{rollout.unread}</p>{/if}
    {#if now}
      <section class="card pane" aria-labelledby="release">
        <h2 id="release">{now.version ? say('upgrade.to', { version: now.version }) : say('upgrade.title')}</h2>
        {#if now.off}<p class="notice">{now.off[chosen.language]}</p>{/if}
        <p role="status" class={{ halted: now.phase === 'halted' }}>{now.summary[chosen.language]}</p>
        {#if now.version && now.phase !== 'uploaded'}
          <label class="figures">
            {say('upgrade.kept', { n: now.kept, all: now.stations.length })}
            <progress max={now.stations.length} value={now.kept}></progress>
          </label>
        {:else if now.running}
          <p class="quiet">{say('upgrade.running', { version: now.running })}</p>
        {/if}
        <div class="row">
          {#each offered as order (order)}
            <button type="button" class={{ act: order === 'rest' && now.phase === 'held' }} disabled={rollout.busy} onclick={() => press(order)}>
              {say(order === 'resume' && now.phase === 'halted' ? 'upgrade.skip' : `upgrade.${order}`)}
            </button>
          {/each}
          {#if now.orders.includes('start') && now.phase !== 'uploaded'}
            <button type="button" aria-expanded={choosing} onclick={() => (choosing = !choosing)}>{say('upgrade.others')}</button>
          {/if}
          {#if !now.off}
            <label class="file-button">
              {say(now.version ? 'upgrade.file.other' : 'upgrade.file')}
              <input type="file" disabled={rollout.busy} onchange={(e) => upload(e.currentTarget)} />
            </label>
          {/if}
          {#if now.version}<button type="button" class="plain" disabled={rollout.busy} onclick={() => (asking = 'withdraw')}>{say('upgrade.withdraw')}</button>{/if}
        </div>
        {#if now.orders.includes('retry')}
          <p class="quiet">{say('upgrade.retry.means')} {#if now.phase === 'stopped'}{say('upgrade.resume.only')}{/if}</p>
        {/if}
        {#if rollout.sent !== undefined}<label>{say('upgrade.sending')}<progress value={rollout.sent}></progress></label>{/if}
        {#if rollout.refusal}<p role="alert" class="notice">{rollout.refusal}</p>{/if}
        {#if rollout.unrecorded}<p role="status" class="notice">{say('upgrade.unrecorded')}</p>{/if}
      </section>
      {#if now.phase === 'uploaded' || (choosing && now.orders.includes('start'))}
        <UpgradeFirst stations={now.stations} busy={rollout.busy} {start} />
      {:else if now.version}
        <UpgradeStations stations={now.stations} />
      {/if}
    {/if}
  </div>
</main>
{#if asking}
  <Confirm title={say(asking === 'resume' ? 'upgrade.skip' : `upgrade.${asking}`)} yes={say('upgrade.yes')} no={say('upgrade.no')} {agree} close={() => (asking = undefined)}>
    <p>{say(`upgrade.${asking}.means`)}</p>
  </Confirm>
{/if}

<style>
  main {
    flex: 1;
    min-height: 0;
    overflow-y: auto;
    padding: 12px 18px 24px;
  }
  .column {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 14px;
    max-width: 960px;
    margin: 0 auto;
  }
  .halted {
    color: var(--g2);
    font-weight: 700;
  }
  progress {
    display: block;
    width: 100%;
    accent-color: var(--fine);
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: 10px;
  }
</style>
