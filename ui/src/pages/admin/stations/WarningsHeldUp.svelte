<script lang="ts">
  import { onMount } from 'svelte';
  import type { WarningList } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { poll } from '../../../lib/time/poll';
  import { say } from '../../../words/words.svelte';

  // Names the stations that hold warnings up, before a desk needs to send one.
  const { client, nameOf }: { client: Client; nameOf: (id: string) => string } = $props();

  const refreshEvery = 10_000;

  let older = $state.raw<string[]>([]);

  onMount(() => poll(async () => (older = (await client.get<WarningList>('/v1/warnings')).older ?? []), refreshEvery));
</script>

{#if older.length}
  <section class="notice" aria-labelledby="held-up">
    <strong id="held-up">{say('roll.older', { n: older.length })}</strong>
    <p>{older.map(nameOf).join(say('roll.and'))}</p>
    <ul>
      <li>{say('roll.older.upgrade', { tab: say('upgrade.tab') })}</li>
      <li>{say('roll.older.trial')}</li>
      <li>{say('roll.older.gone', { button: say('retire.open') })}</li>
    </ul>
  </section>
{/if}

<style>
  section {
    margin: 8px 0;
  }
  ul {
    padding-left: 1.2em;
    list-style: disc;
  }
</style>
