<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { storeTasks } from '../../lib/duty/owntasks';

  // Keeps one person's stored tasks up to date. It shows nothing.
  const { desk }: { desk: Desk } = $props();

  /** A station has sent the open incidents so many ms after its welcome. */
  const sentWithin = 10_000;

  const up = $derived(desk.feed.state === 'up');
  const seen: Record<string, boolean> = {};
  let complete = $state(false);

  $effect(() => {
    if (!up) return;
    const timer = setTimeout(() => (complete = true), sentWithin);
    return () => clearTimeout(timer);
  });

  $effect(() => {
    void up; // a task's age counts from the loss of the link
    for (const id of desk.county.incidents.keys()) seen[id] = true;
    storeTasks(desk, (id) => !complete && !seen[id]);
  });
</script>
