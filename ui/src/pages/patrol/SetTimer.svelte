<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { lengths } from '../../lib/duty/checkin';
  import StepBar from '../../parts/StepBar.svelte';
  import { say } from '../../words/words.svelte';

  // Sets a check-in timer, or renews or ends the one that runs.
  const { desk, incident: i, done }: { desk: Desk; incident: Shown; done: () => void } = $props();

  const timer = $derived(desk.checkIns.timers.find((t) => t.incident === i.id));

  function set(minutes: number): void {
    desk.checkIns.checkIn(timer?.holder ?? i.id, minutes);
    done();
  }
</script>

<StepBar>
  <p>{say('checkin.explain')}</p>
  {#if timer}
    {#if i.may?.includes('checked_in') ?? true}
      <button type="button" class="act" onclick={() => set(timer.minutes)}>{say('checkin.fine')}<br /><small>{say('checkin.again', { n: Math.ceil(timer.minutes) })}</small></button>
    {/if}
    <button type="button" onclick={() => set(0)}>{say('checkin.end')}</button>
  {:else}
    {#each lengths as n (n)}<button type="button" onclick={() => set(n)}>{say('checkin.minutes', { n })}</button>{/each}
  {/if}
</StepBar>
