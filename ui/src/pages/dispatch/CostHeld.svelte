<script lang="ts">
  import type { Cost } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import { reasonOf } from '../../words/reason';
  import { say } from '../../words/words.svelte';

  // Stations hold texts or calls, because the incident has spent its half of the budget. One touch goes on.
  const { desk, id, held }: { desk: Desk; id: string; held: Cost[] } = $props();

  /** After so many ms the figures have been fetched again. If they still say "held", the station has not heard. */
  const heardWithin = 15_000;
  let sentAt = $state(0);
  let trouble = $state('');

  function goOn(): void {
    [sentAt, trouble] = [clock.now, ''];
    desk.client.post(`/v1/incidents/${id}/go-on`, { ways: [...new Set(held.map((c) => c.way))] }).catch((e: unknown) => ([sentAt, trouble] = [0, reasonOf(e)]));
  }
</script>

{#if clock.now - sentAt > heardWithin}
  <div class="notice" role="status">
    <p>
      {#each held as c (c.station + c.way)}{say(c.way === 'sms' ? 'cost.held.texts' : 'cost.held.calls', { spent: c.spent, left: c.left })}{/each}{trouble || say('cost.held.means')}
    </p>
    <button type="button" onclick={goOn}>{say('cost.go_on')}</button>
  </div>
{/if}

<style>
  div {
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: center;
    gap: 8px;
    margin: 8px 0 2px;
    font-size: 14px;
  }
</style>
