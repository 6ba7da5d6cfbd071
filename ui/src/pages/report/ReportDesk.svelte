<script lang="ts">
  import { untrack } from 'svelte';
  import { VillagePage } from '../../bulletin/bulletin.svelte';
  import BulletinSheet from '../kiosk/BulletinSheet.svelte';
  import ProposalForm from '../kiosk/ProposalForm.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import LanguageButton from '../../parts/LanguageButton.svelte';
  import LinkBar from '../../parts/LinkBar.svelte';
  import { say } from '../../words/words.svelte';
  import Booking from '../kiosk/Booking.svelte';
  import Choices from '../kiosk/Choices.svelte';
  import ErrandForm from '../kiosk/ErrandForm.svelte';
  import Notice from '../kiosk/Notice.svelte';
  import Receipt from '../kiosk/Receipt.svelte';
  import Home from './Home.svelte';
  import ReportForm from './ReportForm.svelte';
  import { Reports } from './reports.svelte';
  import WhereForm from './WhereForm.svelte';

  // The page behind a code for reporting. The emergency numbers stand at the same place in every state, as the panic button does at a kiosk.
  const { desk }: { desk: Desk } = $props();

  // A page keeps its desk.
  // svelte-ignore state_referenced_locally
  const reports = new Reports(desk);
  const page = new VillagePage(() => desk, () => reports.station || desk.session.stations.own);

  const front = $derived(reports.front);
  const call = $derived(front.at === 'call' ? reports.calls.find((c) => c.id === front.id) : undefined);
  const station = $derived(desk.county.stationOf(reports.station || desk.session.stations.own)?.name ?? '');
  let top: HTMLElement;

  $effect(() => reports.save());
  $effect(() => reports.where.save());
  $effect(() => reports.sync());
  $effect(() => {
    if (desk.feed.state === 'up') untrack(() => void reports.load());
  });
  $effect(() => {
    void reports.front;
    top.scrollTop = 0;
  });
</script>

<svelte:window onhashchange={reports.where.scan} />

<div class="report">
  <header>
    <h1>{station || say('report.title')}</h1>
    <span class="link" class:lost={desk.feed.state !== 'up'} role="status">{say(desk.feed.state === 'up' ? 'link.up' : desk.feed.state === 'connecting' ? 'link.connecting' : 'link.down')}</span>
    <LanguageButton />
  </header>
  <main bind:this={top}>
    <LinkBar {desk} />
    {#if call}
      {#key call.id}<Receipt {desk} visit={reports} id={call.incident} item={reports.itemOf(call)} {call} />{/key}
      {#if call.incident}<button type="button" class="plain forget" onclick={() => reports.forget(call.id)}>{say('report.forget')}</button>{/if}
    {:else if front.at === 'bulletin'}
      <BulletinSheet {desk} visit={reports} {page} />
    {:else if front.at === 'report' && front.category === 'proposal'}
      <ProposalForm {desk} visit={reports} {page} more={reports.unplaced}>
        {#if reports.asksVillage}<WhereForm {desk} {reports} readers={say('seen.village')} />{/if}
      </ProposalForm>
    {:else if front.at === 'report' && front.category === 'errand'}
      <ErrandForm {desk} visit={reports} unplaced={reports.unplaced}>{#if reports.asksVillage}<WhereForm {desk} {reports} readers={say('seen.village')} />{/if}</ErrandForm>
    {:else if front.at === 'report'}
      {#key front.category}<ReportForm {desk} {reports} id={front.category} />{/key}
    {:else if front.at === 'booking'}
      {#key front.category}<Booking {desk} visit={reports} id={front.category} />{/key}
    {:else if front.at === 'choices'}
      <Choices {desk} visit={reports} door={front.door} />
    {:else if front.at === 'notice'}
      <Notice {desk} visit={reports} />
    {:else if front.at === 'silent'}
      <section class="silent">
        <p>{say('kiosk.receipt.silent')}</p>
        <button type="button" class="plain" onclick={reports.home}>{say('kiosk.done')}</button>
      </section>
    {:else}
      <Home {desk} {reports} {page} />
    {/if}
    {#if desk.trouble && desk.feed.state === 'up'}<p role="alert" class="notice">{say('app.trouble', { why: desk.trouble })}</p>{/if}
  </main>
  <footer>
    <a class="sos" href="tel:110"><strong>110</strong><span>{say('report.call')}</span></a>
    {#each ['119', '120'] as const as s (s)}<a class="service" href="tel:{s}"><strong>{s}</strong> {say(`service.${s}`)}</a>{/each}
  </footer>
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
    font-size: 1.0625rem;
  }
  header {
    display: flex;
    align-items: center;
    gap: 10px;
    padding: 6px 6px 2px 16px;
    white-space: nowrap;
  }
  h1 {
    overflow: hidden;
    font-size: 1.25rem;
    text-overflow: ellipsis;
  }
  .link {
    flex: 1;
    color: var(--quiet);
    font-size: 0.9375rem;
  }
  .lost {
    color: var(--stale);
    font-weight: 700;
  }
  main {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 14px;
    min-height: 0;
    padding: 8px 16px 20px;
    overflow-y: auto;
  }
  main :global(.bar) {
    border: 0;
    border-radius: 14px;
    font-size: 0.9em;
  }
  main :global(button) {
    min-height: 52px;
  }
  .forget {
    color: var(--quiet);
  }
  .silent {
    flex: 1;
    display: grid;
    align-content: center;
    justify-items: center;
    gap: 24px;
    color: var(--quiet);
  }
  footer {
    display: flex;
    gap: 8px;
    margin: 0 16px 12px;
  }
  footer a {
    flex: 1 1 auto;
    padding: 6px 10px 8px;
    border-radius: 20px;
    font-size: 0.9375rem;
    font-weight: 700;
    line-height: 1.25;
    text-align: center;
    text-decoration: none;
  }
  footer strong {
    display: block;
    font-size: 2.25rem;
    line-height: 1.1;
  }
  .sos {
    background: linear-gradient(180deg, #c4001f, #a1001c);
    color: var(--on-panic);
  }
  .service {
    background: var(--panel);
    box-shadow: inset 0 0 0 2px var(--line);
    color: var(--ink);
  }
</style>
