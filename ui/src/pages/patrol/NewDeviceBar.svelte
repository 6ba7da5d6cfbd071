<script lang="ts">
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { endDevice } from '../../lib/desk/pagedesks.svelte';
  import Bar from '../../parts/Bar.svelte';
  import { say } from '../../words/words.svelte';
  import OtherAddress from './OtherAddress.svelte';

  // Asks whether a device that was let in as this person, or a new push address, is hers.
  const { desk }: { desk: Desk } = $props();
  let failed = $state(false);
  const addresses = $derived(desk.session.way === 'card' ? desk.bell.others.filter((a) => desk.bell.asksAbout(a)) : []);

  async function end(device: string): Promise<void> {
    failed = !(await endDevice(desk.session, device));
    if (!failed) desk.newDevices.answered(device);
  }
</script>

{#each desk.newDevices.list as d (d.device)}
  <Bar kind="stale" rank="note">
    <span style:min-width="100%">
      {say('device.new', { person: desk.session.person?.name ?? '', device: d.name ?? say('name.device'), at: timeOf(d.let_in, clock.now) })}
      {#if failed}{say('device.new.failed')}{/if}
    </span>
    <button type="button" onclick={() => desk.newDevices.answered(d.device)}>{say('device.new.mine')}</button>
    <button type="button" onclick={() => void end(d.device)}>{say('device.new.end')}</button>
  </Bar>
{/each}
<!-- They look alike, so they do not take turns. -->
{#each addresses.slice(0, 1) as address (address.device)}
  <Bar kind="stale" rank="note"><OtherAddress {desk} {address} /></Bar>
{/each}
