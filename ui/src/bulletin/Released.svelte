<script lang="ts">
  import { untrack } from 'svelte';
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import SentMark from '../parts/SentMark.svelte';
  import { VillagePage } from './bulletin.svelte';
  import Withdraw from './Withdraw.svelte';

  // Withdraws a released proposal from its own screen. The village's page says whether it stands there, and whether this person may.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const village = $derived((desk.page === 'patrol' ? desk.session.person?.home : undefined) ?? i.station ?? '');
  const page = new VillagePage(() => desk, () => village, true);
  const sent = $derived(desk.outbox.items.filter(({ path }) => path.endsWith(`/items/${i.id}/withdrawal`)).pop());
  const status = $derived(i.status);

  $effect(() => {
    void status;
    untrack(() => void page.load());
  });
</script>

{#if sent}<SentMark item={sent} />{/if}
{#if (!sent || sent.state === 'refused') && page.proposals.some((p) => p.id === i.id)}<Withdraw {desk} {village} id={i.id} />{/if}
