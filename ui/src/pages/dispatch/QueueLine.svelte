<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import { say } from '../../words/words.svelte';
  import { inOrder, isWaitingAlarm, unsupported } from './queue';

  // Stands for the queue while a roll takes its place.
  const { desk, choose, back }: { desk: Desk; choose: (incident: string) => void; back: () => void } = $props();

  const open = $derived([...desk.county.incidents.values()].filter((i) => !isClosed(i) && !i.merged_into));
  const waiting = $derived(open.filter((i) => isWaitingAlarm(i) || unsupported(i)).sort(inOrder));
</script>

<button type="button" class={['plain', { waiting: waiting.length }]} onclick={() => (waiting[0] ? choose(waiting[0].id) : back())}>
  {waiting.length ? say('roll.queue.waiting', { n: waiting.length }) : say('roll.queue', { n: open.length })}
</button>

<style>
  button.waiting {
    background: var(--panic);
    color: var(--on-panic);
  }
</style>
