<script lang="ts">
  import { clock, timeOf } from '../lib/time/clock.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { deadAfter } from '../lib/api/feed.svelte';
  import { say } from '../words/words.svelte';
  import Bar from './Bar.svelte';
  import SessionBar from './SessionBar.svelte';
  import VillageWifiBar from './VillageWifiBar.svelte';

  // The bar for a lost connection. Short interruptions show nothing, nor does a station that stands in for another.
  // wifi: the page has room for advice on the village's Wi-Fi; an alarm's has not.
  const { desk, wifi = false }: { desk: Desk; wifi?: boolean } = $props();
  const shownAfter = 5_000;

  const page = $derived((clock.now, Date.now()));
  const silent = $derived(desk.feed.lastMessageAt > 0 && page - desk.feed.lastMessageAt > deadAfter);
  const down = $derived(desk.feed.downSince > 0 && page - desk.feed.downSince > shownAfter);
  const lost = $derived(desk.feed.state !== 'idle' && !desk.session.refused && (silent || down));
  const since = $derived(desk.feed.lastMessageAt || desk.feed.downSince);

  /** The desk has its own list of stations. */
  const alone = $derived(desk.page !== 'dispatch' && desk.feed.state === 'up' && (desk.county.cutOff || desk.county.policeCutOff));

  $effect(() => {
    if (lost) desk.sound.play('lost');
  });
</script>

<SessionBar {desk} />
{#if lost}
  <Bar kind="stale" rank="cut" role="alert">
    <span><strong>{say('link.lost', { time: timeOf(since, clock.now) })}</strong> <span class="more">{say('link.lost.more')}</span></span>
    <button type="button" onclick={() => desk.feed.retryNow()}>{say('link.retry')}</button>
  </Bar>
  {#if wifi && desk.session.way === 'card'}<VillageWifiBar {desk} />{/if}
{:else if alone}
  <Bar kind="stale" rank="cut"><span>{say(desk.county.policeCutOff ? 'link.no_police' : 'link.alone.more')}</span></Bar>
{/if}

<style>
  @media (max-width: 600px) {
    .more {
      display: none;
    }
  }
</style>
