<script lang="ts">
  import type { Item } from '../../lib/outbox/item';
  import { say } from '../../words/words.svelte';
  import Ask from './Ask.svelte';
  import type { Reported } from './reported.svelte';

  // Asks where whoever comes to the house finds the reporter.
  const { r, close }: { r: Reported; close?: () => void } = $props();

  function give(address: string): Promise<Item> {
    const item = r.tell({ kind: 'messaged', address });
    close?.();
    return item;
  }
</script>

<Ask title={say('talk.address.ask')} readers={say('talk.address.readers')} field={{ draft: `talk.address.${r.id}`, most: 200, example: say('talk.address.example'), send: say('talk.address.send') }} answer={give} />
