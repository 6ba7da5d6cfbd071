<script lang="ts" module>
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isUnsent, sentTo } from '../../lib/duty/ownactions';

  const isAsking = (desk: Desk, i: Shown): boolean => sentTo(desk, i.id, ['mediator_asked']).some(isUnsent);

  export const mayAskMediator = (desk: Desk, i: Shown): boolean => Boolean(i.may?.includes('mediator_asked')) && !isAsking(desk, i);
</script>

<script lang="ts">
  import { clock } from '../../lib/time/clock.svelte';
  import { spanWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';

  // What became of asking the mediators to join a quarrel.
  const { desk, incident: i, needed }: { desk: Desk; incident: Shown; /** it cannot be settled without them */ needed: boolean } = $props();
</script>

{#if i.mediator_asked}
  {const { until } = $derived(i.mediator_asked)}
  <p role="status">{until ? say('work.mediator.until', { time: spanWords(until, undefined, clock.now) }) : say('work.mediator.asked')}</p>
{:else if isAsking(desk, i)}<p role="status">{say('work.mediator.unsent')}</p>
{:else if i.offered && i.coming > 1}<p role="status">{say('work.together', { n: i.coming })}</p>
{:else if needed && i.offered && !mayAskMediator(desk, i)}<p>{say('work.mediator.fetch')}</p>{/if}
