<script lang="ts">
  import { onMount } from 'svelte';
  import type { PageDesks } from '../../lib/desk/pagedesks.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { hearsNoAlarm } from '../../lib/county/groups';
  import Dialog from '../../parts/Dialog.svelte';
  import HeldDialog from '../../parts/HeldDialog.svelte';
  import VillageWifi from '../../parts/VillageWifi.svelte';
  import { roleWords } from '../../words/roles.svelte';
  import { say } from '../../words/words.svelte';
  import { withoutPush } from '../../lib/browser/agent';
  import BellDialog from './BellDialog.svelte';
  import { isOfDepartment } from '../../lib/county/delivery';
  import OtherAddress from './OtherAddress.svelte';
  import VouchDialog from './VouchDialog.svelte';
  import { vouchesFor } from './vouch';

  // Who uses this phone, and how to remove them. Several people may share it.
  const { desk, pageDesks, close }: { desk: Desk; pageDesks: PageDesks; close: () => void } = $props();

  const name = $derived(desk.session.person?.name ?? '');
  const others = $derived(pageDesks.desks.filter((d) => d !== desk));
  const carded = $derived(desk.session.way === 'card');
  const neighbours = $derived(vouchesFor(desk.session.person, desk.county.people.neighbours));
  let vouching = $state(false);
  let ending = $state(false);
  let bell = $state<'bell' | 'rest'>();
  let addresses = $state(false);
  let held = $state(false);
  let busy = $state(false);

  onMount(() => desk.loadNeighbours());

  function show(d: Desk): void {
    pageDesks.show(d);
    close();
  }

  async function end(): Promise<void> {
    busy = true;
    await pageDesks.end(desk);
  }
</script>

{#if held}
  <HeldDialog {desk} {close} />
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
      {#each others as d (d)}
        <button type="button" onclick={() => show(d)}>{say('device.show', { person: d.session.person?.name ?? '' })}</button>
      {/each}
      {#if !isOfDepartment(desk.session.person) && !hearsNoAlarm(desk.session.person, desk.county.categories)}
        {#if carded}
          <button type="button" onclick={() => (bell = 'bell')}>
            {say('bell.title')}{#if desk.bell.view && !withoutPush()}&nbsp;· {say(desk.bell.setUp ? 'bell.state.set' : 'bell.state.none')}{/if}
          </button>
        {/if}
        <button type="button" onclick={() => (bell = 'rest')}>{say('rest.title')}</button>
      {/if}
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
    min-height: 56px;
    margin-top: 10px;
  }
  a {
    display: flex;
    align-items: center;
    min-height: 52px;
    margin-top: 6px;
  }
</style>
