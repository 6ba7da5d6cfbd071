<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isUnsent, sentTo } from '../../lib/duty/ownactions';
  import { spanWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';

  // Asks the mediators to join a quarrel, and says what became of that. The button stands beside the children.
  const { desk, incident: i, needed, children }: { desk: Desk; incident: Shown; /** it cannot be settled without them */ needed: boolean; children: Snippet } = $props();

  const unsent = $derived(sentTo(desk, i.id, ['mediator_asked']).some(isUnsent));
  const joined = $derived(Boolean(i.offered) && i.coming > 1);
  const offered = $derived(Boolean(i.may?.includes('mediator_asked')) && !unsent);
</script>

{#if i.mediator_asked}
  {@const { until } = i.mediator_asked}
  <p role="status">{until ? say('work.mediator.until', { time: spanWords(until, undefined, clock.now) }) : say('work.mediator.asked')}</p>
{:else if unsent}<p role="status">{say('work.mediator.unsent')}</p>
{:else if joined}<p role="status">{say('work.together', { n: i.coming })}</p>
{:else if needed && i.offered && !offered}<p>{say('work.mediator.fetch')}</p>{/if}
<div>
  {@render children()}{#if offered}<button type="button" class:act={needed} onclick={() => void desk.do(i.id, { kind: 'mediator_asked' })}>{say('work.mediator')}</button>{/if}
</div>

<style>
  div {
    display: flex;
    gap: 8px;
  }
  div:empty {
    display: none;
  }
  button {
    flex: 2;
    min-height: 72px;
    padding: 4px 8px;
    font-size: 20px;
    line-height: 1.25;
  }
</style>
