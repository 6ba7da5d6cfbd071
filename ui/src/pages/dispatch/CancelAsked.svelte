<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { eventsOf, findsOf, waiting } from '../../lib/talk/endrequests';
  import { say } from '../../words/words.svelte';
  import StepCard from './StepCard.svelte';
  import { may, mayEnd, type IncidentDialog } from './buttons';
  import { keyOf } from './commands';
  import { isSaidFound } from './questions';
  import { foundWords } from './titles';

  // Somebody says that the person was found, or asks to cancel: end the incident, or answer that the work goes on.
  const { desk, incident: i, open }: { desk: Desk; incident: Shown; open: (w: IncidentDialog) => void } = $props();

  const found = $derived(isSaidFound(i));
  const words = $derived(i.cancel_reason && !['found', 'mistake'].includes(i.cancel_reason) ? i.cancel_reason : '');
  const title = $derived(found ? foundWords(desk, i) : words ? say('desk.cancel.said.words', { words }) : say('desk.cancel.said'));

  const decline = (): void => void desk.do(i.id, { kind: 'end_declined', requests: eventsOf(found ? findsOf(i) : waiting(i.end_requests)) });
</script>

<StepCard label={say('desk.next')} {title}>
  {#snippet buttons()}
    {#if mayEnd(i)}<button type="button" class="act" onclick={() => open('end')}>{say('desk.end.button')} <kbd>{keyOf('end')}</kbd></button>{/if}
    {#if may(i, 'end_declined')}<button type="button" class="plain" onclick={decline}>{say(found && i.alarm.open ? 'ending.decline.found' : 'ending.decline')}</button>{/if}
  {/snippet}
</StepCard>
