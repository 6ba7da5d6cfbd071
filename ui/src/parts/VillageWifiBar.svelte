<script lang="ts">
  import { onMount } from 'svelte';
  import { clock } from '../lib/time/clock.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { LocalNetwork, mayBlock } from '../lib/browser/localnetwork.svelte';
  import { say } from '../words/words.svelte';
  import Bar from './Bar.svelte';

  // While the link is lost: says that the browser may be what keeps a phone from its village's station. The page cannot
  // tell, since a blocked connection looks like any other that fails.
  const { desk }: { desk: Desk } = $props();
  const network = new LocalNetwork();
  const base = $derived(desk.session.stations.villageOf(desk.session.person));
  const suspect = $derived((clock.now, base !== '' && mayBlock(base)));
  onMount(() => network.watch(() => desk.feed.startOver()));

  async function ask(): Promise<void> {
    if (await network.ask(base)) desk.feed.startOver();
  }
</script>

{#if suspect && network.state === 'denied'}
  <Bar kind="stale" rank="cut"><span>{say('wifi.if')}{say('wifi.denied')}</span></Bar>
{:else if suspect && network.state === 'prompt'}
  <Bar kind="stale" rank="cut">
    <span>{say(network.tried === 'unreached' ? 'wifi.unreached' : 'wifi.lost')}</span>
    <button type="button" disabled={network.asking} onclick={ask}>{say(network.asking ? 'wifi.asking' : 'wifi.ask')}</button>
  </Bar>
{/if}
