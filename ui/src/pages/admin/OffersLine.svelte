<script lang="ts">
  import { onMount } from 'svelte';
  import type { RuleOffers } from '../../lib/api/api';
  import type { Client } from '../../lib/api/client';
  import { say } from '../../words/words.svelte';
  import { isPressing } from './offers';

  // Says that changes for the rules are on offer, unless they would not work yet.
  const { client, open }: { client: Client; open: () => void } = $props();

  let pressing = $state(false);

  onMount(() => {
    client.get<RuleOffers>('/v1/rules/offers').then(
      ({ offers }) => (pressing = offers.some(isPressing)),
      () => undefined, // an older station offers nothing
    );
  });
</script>

{#if pressing}
  <aside>{say('offers.hint')} <button type="button" class="plain" onclick={open}>{say('offers.hint.open')}</button></aside>
{/if}

<style>
  aside {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 8px;
    margin: 4px 18px;
    padding-left: 12px;
    border-radius: 12px;
    background: var(--chosen);
  }
  button {
    flex: none;
  }
</style>
