<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say } from '../../words/words.svelte';
  import ReceiptTable from './ReceiptTable.svelte';
  import DeliveryTable from './DeliveryTable.svelte';
  import { kiosksReached, reachOf } from './rung';

  // Summarises the alarm's delivery in one line; waves and people are folded below.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const people = $derived(desk.county.deliveryStatuses.get(i.id)?.people ?? []);
  const count = (reach: ReturnType<typeof reachOf>): number => people.filter((p) => reachOf(p) === reach).length;
  const kiosks = $derived(kiosksReached(people));
  const sent = $derived(count('sent'));
  const missed = $derived(count('missed'));
</script>

{#if i.waves?.length}
  <details>
    <summary>
      {say('desk.more.reach', { n: count('reached') - kiosks })}
      {#if kiosks}· {say('desk.more.kiosks', { n: kiosks })}{/if}
      {#if sent}· {say('desk.more.sent', { n: sent })}{/if}
      {#if missed}<span class="missed">· {say('desk.more.missed', { n: missed })}</span>{/if}
    </summary>
    <DeliveryTable {desk} incident={i} />
    <ReceiptTable county={desk.county} incident={i} />
  </details>
{/if}

<style>
  .missed {
    color: var(--g2);
  }
</style>
