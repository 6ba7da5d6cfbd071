<script lang="ts">
  import { onMount } from 'svelte';
  import type { PageDesks } from '../../lib/desk/pagedesks.svelte';
  import { isOfDepartment } from '../../lib/county/delivery';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { flawTimes } from '../../lib/time/times';
  import Dialog from '../../parts/Dialog.svelte';
  import HeldDialog from '../../parts/HeldDialog.svelte';
  import LanguageButton from '../../parts/LanguageButton.svelte';
  import ThemeChoices from '../../parts/ThemeChoices.svelte';
  import VillageWifi from '../../parts/VillageWifi.svelte';
  import { roleWords } from '../../words/roles.svelte';
  import { say } from '../../words/words.svelte';
  import { withoutPush } from '../../lib/browser/agent';
  import BellDialog from './BellDialog.svelte';
  import LedgerDialog from './LedgerDialog.svelte';
  import OtherAddress from './OtherAddress.svelte';
  import { isNeverRung } from './phone';
  import { isOffline, sharedWords } from './sharing';
  import VouchDialog from './VouchDialog.svelte';
  import { vouchesFor } from './vouch';

  // Under the name: who uses this phone, what being on duty means, and all that is seldom set. Several people may share a phone.
  const { desk, pageDesks, mapped, showMap, close }: { desk: Desk; pageDesks: PageDesks; mapped: boolean; showMap: (shown: boolean) => void; close: () => void } = $props();

  const name = $derived(desk.session.person?.name ?? '');
  const others = $derived(pageDesks.desks.filter((d) => d !== desk));
  const carded = $derived(desk.session.way === 'card');
  const neighbours = $derived(vouchesFor(desk.session.person, desk.county.people.neighbours));
  const rung = $derived(!isNeverRung(desk));
  const means = $derived.by(() => {
    if (!rung) return say('phone.duty.never');
    if (isOffline(desk)) return `${say('phone.duty.offline')} · ${say('phone.shared.offline')}`;
    return `${say(!desk.own.duty ? 'phone.duty.off' : desk.sound.unheard ? 'phone.duty.unheard' : 'phone.duty.on')} · ${sharedWords(desk)}`;
  });
  let vouching = $state(false);
  let ending = $state(false);
  let bell = $state<'bell' | 'rest'>();
  let addresses = $state(false);
  let held = $state(false);
  let ledger = $state(false);
  let busy = $state(false);

  onMount(() => desk.loadNeighbours());

  function show(d: Desk): void {
    pageDesks.show(d);
    close();
  }

  function map(shown: boolean, placing = false): void {
    desk.own.placing = placing;
    showMap(shown);
    close();
  }

  async function end(): Promise<void> {
    busy = true;
    await pageDesks.end(desk);
  }
</script>

{#if held}
  <HeldDialog {desk} {close} />
{:else if ledger}
  <LedgerDialog {desk} {close} />
{:else if bell}
  <BellDialog {desk} part={bell} {close} />
{:else if addresses}
  <Dialog title={say('address.title')} {close}>
    {#each desk.bell.others as address (address.device)}
      <OtherAddress {desk} {address} />
    {:else}
      <p role="status">{say('address.none')}</p>
    {/each}
  </Dialog>
{:else if vouching}
  <VouchDialog {desk} people={neighbours} {close} />
{:else}
  <Dialog title={say('device.title')} {close}>
    {#if ending}
      <p>{say('device.end.means', { person: name })}</p>
      <button type="button" class="act" disabled={busy} onclick={() => void end()}>{say('end.do')}</button>
      <button type="button" data-first onclick={() => (ending = false)}>{say('end.not')}</button>
    {:else}
      <p><strong>{say('device.whose', { people: name })}</strong> <span class="quiet">{roleWords(desk.session.person?.roles ?? [])}</span></p>
      <p class="quiet">{means}</p>
      {#each desk.county.mySlots.slice(0, 2) as s (s.from + s.post)}
        <p>{say('roster.mine', { time: flawTimes(s.from, s.until), post: desk.county.stationName(s.post), duty: say(`duty.${s.duty}`) })}</p>
      {/each}
      {#if !isOfDepartment(desk.session.person)}<button type="button" onclick={() => (ledger = true)}>{say('ledger.title')}</button>{/if}
      <div class="row">
        <button type="button" onclick={() => map(!mapped)}>{say(mapped ? 'phone.map.hide' : 'patrol.alarm.look')}</button>
        {#if rung && desk.own.duty}<button type="button" onclick={() => map(true, true)}>{say('patrol.position.hand')}</button>{/if}
      </div>
      <div class="row"><ThemeChoices /><LanguageButton /></div>
      {#each others as d (d)}
        <button type="button" onclick={() => show(d)}>{say('device.show', { person: d.session.person?.name ?? '' })}</button>
      {/each}
      {#if carded}
        <button type="button" onclick={() => (bell = 'bell')}>
          {say('bell.title')}{#if desk.bell.view && !withoutPush()}&nbsp;· {say(desk.bell.setUp ? 'bell.state.set' : 'bell.state.none')}{/if}
        </button>
      {/if}
      <button type="button" onclick={() => (bell = 'rest')}>{say('rest.title')}</button>
      <button type="button" onclick={() => (held = true)}>{say('held.title')}</button>
      {#if carded}
        {#if desk.bell.others.length > 0}<button type="button" onclick={() => (addresses = true)}>{say('address.title')} · {desk.bell.others.length}</button>{/if}
        {#if neighbours.length > 0}<button type="button" onclick={() => (vouching = true)}>{say('vouch.title')}</button>{/if}
        <VillageWifi base={desk.session.stations.villageOf(desk.session.person)} />
        <a href="/enrol">{say('device.more')}</a>
        <p class="quiet">{say('device.more.means')}</p>
        <button type="button" onclick={() => (ending = true)}>{say('device.end', { person: name })}</button>
      {:else}
        <button type="button" onclick={() => void desk.leave()}>{say('app.leave')}</button>
      {/if}
    {/if}
  </Dialog>
{/if}

<style>
  button:not(:global(.plain)) {
    width: 100%;
    min-height: 48px;
    margin-top: 10px;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin-top: 10px;
  }
  div.row > :global(button[type]) {
    flex: 1 0 auto;
    width: auto;
    margin: 0;
    padding: 8px;
  }
  .row > :global([aria-pressed='true']) {
    box-shadow: inset 0 0 0 2px currentColor;
  }
  a {
    display: flex;
    align-items: center;
    min-height: 52px;
    margin-top: 6px;
  }
</style>
