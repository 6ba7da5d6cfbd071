<script lang="ts" module>
  import { later } from '../../parts/later.svelte';

  const VillageWarnings = later(() => import('./VillageWarnings.svelte'));
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import { VillagePage } from '../../bulletin/bulletin.svelte';
  import type { WarningView } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Bar from '../../parts/Bar.svelte';
  import LanguageButton from '../../parts/LanguageButton.svelte';
  import LinkBar from '../../parts/LinkBar.svelte';
  import LinkMark from '../../parts/LinkMark.svelte';
  import Menu from '../../parts/Menu.svelte';
  import OneBar from '../../parts/OneBar.svelte';
  import { say } from '../../words/words.svelte';
  import Forms from '../kiosk/Forms.svelte';
  import Receipt from '../kiosk/Receipt.svelte';
  import Home from './Home.svelte';
  import { Reports } from './reports.svelte';
  import WhereForm from './WhereForm.svelte';

  // The page behind a code for reporting. The emergency numbers stand at the same place until a receipt names the one to ring.
  const { desk }: { desk: Desk } = $props();

  // A page keeps its desk.
  // svelte-ignore state_referenced_locally
  const reports = new Reports(desk);
  const page = new VillagePage(() => desk, () => reports.station || desk.session.stations.own);
  let warnings = $state.raw<WarningView[]>([]);

  const front = $derived(reports.front);
  const call = $derived(front.at === 'call' ? reports.calls.find((c) => c.id === front.id) : undefined);
  const inSheet = $derived(!['home', 'call', 'silent'].includes(front.at));
  const station = $derived(desk.county.stationOf(reports.station || desk.session.stations.own)?.name ?? '');

  $effect(() => reports.save());
  $effect(() => reports.where.save());
  $effect(() => reports.sync());
  $effect(() => {
    if (desk.feed.state === 'up') untrack(() => void reports.load());
  });
</script>

<svelte:window onhashchange={reports.where.scan} />

{#snippet where(readers: string, typed: boolean)}<WhereForm {desk} {reports} {readers} {typed} />{/snippet}
{#snippet village()}{@render where(say('seen.village'), true)}{/snippet}

{#if desk.county.known}<div hidden><VillageWarnings {desk} home={reports.station} loaded={(list) => (warnings = list)} /></div>{/if}
<div class="report">
  <!-- A sheet has a head of its own. -->
  <header class={{ hidden: inSheet }}>
    <h1>{station || say('report.title')}</h1>
    <LinkMark {desk} />
    {#if call}
      <button type="button" class="plain" onclick={() => reports.leave()}>{say('kiosk.done.home')}</button>
    {:else if !inSheet}
      <Menu label={say('kiosk.more')}>
        <button type="button" onclick={() => reports.go({ at: 'notice' })}>{say('kiosk.notice')}</button>
        <LanguageButton />
      </Menu>
    {/if}
  </header>
  <main>
    {#if call}
      {#key call.id}<Receipt {desk} visit={reports} id={call.incident} item={reports.itemOf(call)} {call} forget={() => reports.forget(call.id)} />{/key}
    {:else}
      <OneBar>
        <LinkBar {desk} />
        {#if desk.trouble && desk.feed.state === 'up'}<Bar kind="stale" rank="cut" role="alert"><span>{say('app.trouble', { why: desk.trouble })}</span></Bar>{/if}
      </OneBar>
      <Forms {desk} visit={reports} {page} {warnings} {where} village={reports.asksVillage ? village : undefined}><Home {desk} {reports} {page} {warnings} /></Forms>
    {/if}
  </main>
  {#if !call}
    <footer>
      {#each ['110', '119', '120'] as const as s (s)}<a class={{ sos: s === '110' }} href="tel:{s}"><strong>{s}</strong> {say(`service.${s}`)}</a>{/each}
    </footer>
  {/if}
</div>

<style>
  .report {
    position: fixed;
    top: 0;
    right: 0;
    bottom: 0;
    left: 0;
    display: flex;
    flex-direction: column;
    max-width: 640px;
    margin: 0 auto;
    padding: 0 10px 8px;
    font-size: 17px;
  }
  .report :global(small) {
    font-size: inherit;
  }
  header {
    display: flex;
    align-items: center;
    margin-right: -10px;
    white-space: nowrap;
  }
  h1 {
    flex: 1;
    overflow: hidden;
    font-size: 20px;
    line-height: 44px;
    text-overflow: ellipsis;
  }
  main {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-height: 0;
    line-height: 1.3;
  }
  main :global(.bar),
  main :global(.sheet) {
    margin: 4px 0 2px;
  }
  footer {
    display: flex;
    gap: 8px;
    margin-top: 8px;
  }
  a {
    flex: 1;
    padding: 4px;
    border-radius: 16px;
    background: var(--panel);
    box-shadow: var(--lift);
    color: var(--ink);
    line-height: 1.1;
    text-align: center;
    text-decoration: none;
  }
  strong {
    display: block;
    font-size: 22px;
  }
  .sos {
    background: var(--panic);
    color: var(--on-panic);
  }
  @media (min-height: 700px) {
    .report {
      --gap: 12px;
      --big: 68px;
      --door: 26px;
      --subtitle: 21px;
      padding: 4px 14px 14px;
    }
    strong {
      font-size: 36px;
    }
  }
</style>
