<script lang="ts">
  import { onMount } from 'svelte';
  import { LocalNetwork } from '../lib/browser/localnetwork.svelte';
  import { say } from '../words/words.svelte';

  // Gets the browser's permission for the village's Wi-Fi before an outage needs it. base is the village's station; empty if
  // it has no address for phones.
  const { base }: { base: string } = $props();
  const network = new LocalNetwork();
  onMount(() => network.watch());
</script>

{#if base && network.state && (network.state !== 'granted' || network.tried)}
  <section class="card" aria-label={say('wifi.title')}>
    <h2>{say('wifi.title')}</h2>
    {#if network.state === 'denied'}
      <p role="status">{say('wifi.denied')}</p>
    {:else if network.tried === 'reached'}
      <p role="status">{say('wifi.reached')}</p>
    {:else}
      <p>{say('wifi.why')}</p>
      {#if network.tried}<p role="status" class="notice">{say('wifi.unreached')}</p>{/if}
      <button type="button" disabled={network.asking} onclick={() => void network.ask(base)}>{say(network.asking ? 'wifi.asking' : 'wifi.ask')}</button>
    {/if}
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: 10px;
    margin-top: 14px;
    padding: 16px 18px;
  }
  h2 {
    font-size: 1em;
  }
</style>
