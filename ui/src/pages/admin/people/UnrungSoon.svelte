<script lang="ts">
  import { onMount } from 'svelte';
  import type { Unrung, UnrungResponse } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { poll } from '../../../lib/time/poll';
  import { say } from '../../../words/words.svelte';
  import UnrungList from '../UnrungList.svelte';

  // A role expires without anybody pressing a button, so the page says beforehand whose pushes end with it.
  const { client }: { client: Client } = $props();
  const every = 60_000;
  let people = $state.raw<Unrung[]>([]);

  onMount(() => poll(async () => (people = (await client.get<UnrungResponse>('/v1/unrung')).people), every));
</script>

{#if people.length > 0}
  <details>
    <summary class="notice">{say('unrung.soon', { n: people.length })}</summary>
    <UnrungList {people} />
  </details>
{/if}

<style>
  details {
    margin-top: 8px;
  }
</style>
