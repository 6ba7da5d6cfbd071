<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say } from '../../words/words.svelte';
  import StepCard from './StepCard.svelte';
  import { mayEnd, type IncidentDialog } from './buttons';

  // After a restore: what was open in the backup and calls nobody, with the buttons that let it go on or end it.
  const { desk, incident: i, open }: { desk: Desk; incident: Shown; open: (w: IncidentDialog) => void } = $props();
</script>

<StepCard label={say('held.tag')} title={say('held.tag')}>
  <p>
    {say('held.why')}
    {#if i.held?.alarm}{say('held.alarm')}{/if}
    {#if i.held?.support}{say('held.support')}{/if}
    {#if i.held?.timers}{say('held.timers', { n: i.held.timers })}{/if}
    {#if i.held?.orders?.length}{say('held.orders')}{/if}
  </p>
  {#snippet buttons()}
    {#if i.may?.includes('confirmed')}<button type="button" onclick={() => void desk.do(i.id, { kind: 'confirmed' })}>{say('held.go')}</button>{/if}
    {#if mayEnd(i)}<button type="button" onclick={() => open('end')}>{say('desk.end.button')}</button>{/if}
  {/snippet}
</StepCard>
