<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { lengths } from '../../lib/duty/checkin';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say } from '../../words/words.svelte';

  // Sets a check-in timer. One that runs is in CheckInBar.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const offered = $derived(Boolean(i.may?.includes('checked_in')) && !desk.checkIns.timers.some((t) => t.incident === i.id));
  let choosing = $state(false);

  function set(minutes: number): void {
    choosing = false;
    desk.checkIns.checkIn(i.id, minutes);
  }
</script>

{#if offered}
  <div class="set">
    <button type="button" aria-expanded={choosing} onclick={() => (choosing = !choosing)}>{say('checkin.title')}</button>
    {#if choosing}
      <p>{say('checkin.explain')}</p>
      <div class="lengths">
        {#each lengths as n (n)}<button type="button" onclick={() => set(n)}>{say('checkin.minutes', { n })}</button>{/each}
      </div>
    {/if}
  </div>
{/if}

<style>
  .set {
    display: grid;
    justify-items: start;
    gap: 8px;
  }
  .lengths {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px;
    width: 100%;
  }
</style>
