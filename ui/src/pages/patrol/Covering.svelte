<script lang="ts">
  import { untrack } from 'svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import { reviewCoverage, walksOf } from '../../lib/desk/covered.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { marksGround } from '../../lib/geo/stride';
  import { walksKey } from '../../lib/duty/storedwalks';

  // Marks and sends the ground that one person walks, whichever screen is open. It shows nothing.
  const { desk }: { desk: Desk } = $props();

  const walks = walksOf(untrack(() => desk));
  const up = $derived(desk.feed.state === 'up');
  const point = $derived(marksGround(desk.own.fix) ? desk.own.at : undefined);

  $effect(() => {
    const to = point;
    untrack(() => walks.moved(to));
  });

  $effect(() => {
    if (up) walks.reconnected();
  });

  $effect(() => {
    void clock.now;
    untrack(() => {
      walks.review();
      reviewCoverage(desk);
      if (up) void walks.send();
    });
  });
</script>

<svelte:window onstorage={(e) => e.key === walksKey && walks.restore()} />
