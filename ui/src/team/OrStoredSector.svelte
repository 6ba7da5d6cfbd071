<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { forgetSector, lastMark, storedSector } from '../lib/duty/ownsector';
  import StoredSector from './StoredSector.svelte';

  // Shows its children, unless the page was opened without a link during a search. Then it shows the stored sector, and opens
  // the incident once a station has sent it.
  const { desk, select, report, children }: { desk: Desk; select: (id: string) => void; report: () => void; children: Snippet } = $props();

  /** A station has sent the open incidents so many ms after its welcome. */
  const sentWithin = 10_000;

  let stored = $derived([storedSector(desk)].find((s) => s && !untrack(() => desk.county.incidents.has(s.incident))));
  const shown = $derived(stored && desk.feed.state !== 'up' && (stored.held || lastMark(desk, stored.incident)) ? stored : undefined);
  let seen = false;

  $effect(() => {
    if (!stored) return;
    seen ||= Boolean(shown) && desk.feed.state === 'down';
    const i = desk.county.incidents.get(stored.incident);
    if (i) {
      stored = undefined;
      if (seen && i.alarm?.open) untrack(() => select(i.id));
    } else if (desk.feed.state === 'up') {
      const timer = setTimeout(() => {
        forgetSector(desk); // the search ended while the page was closed
        stored = undefined;
      }, sentWithin);
      return () => clearTimeout(timer);
    }
  });
</script>

{#if shown}<StoredSector {desk} stored={shown} {report} />{:else}{@render children()}{/if}
