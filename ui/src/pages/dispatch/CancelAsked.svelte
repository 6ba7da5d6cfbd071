<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { eventsOf, findsOf, waiting } from '../../lib/talk/endrequests';
  import { say } from '../../words/words.svelte';
  import StepCard from './StepCard.svelte';
  import { may, type IncidentDialog } from './buttons';
  import { foundCodes } from './facts';
  import { isSaidFound } from './questions';
  import { foundWords } from './titles';

  // Somebody says that the person was found, or asks to cancel: end the incident, or answer that the work goes on.
  const { desk, incident: i, open }: { desk: Desk; incident: Shown; open: (w: IncidentDialog) => void } = $props();

  const found = $derived(isSaidFound(i));
  const search = $derived(foundCodes(desk.county.category(i.category)).length > 0);
  const words = $derived(i.cancel_reason && !['found', 'mistake'].includes(i.cancel_reason) ? i.cancel_reason : '');
  const title = $derived(found ? foundWords(desk, i) : words ? say('desk.cancel.said.words', { words }) : say('desk.cancel.said'));

  const decline = (): void => void desk.do(i.id, { kind: 'end_declined', requests: eventsOf(found ? findsOf(i) : waiting(i.end_requests)) });
</script>

<StepCard label={say('desk.next')} {title}>
  {#snippet buttons()}
    {#if found && may(i, 'resolved')}
      <button type="button" class="act" onclick={() => open(search ? 'found' : 'resolved')}>{say('desk.found.confirm')} <kbd>E</kbd></button>
    {:else if may(i, 'cancelled')}
      <button type="button" class="act" onclick={() => open('cancelled')}>{say('dispatch.cancel')}</button>
    {/if}
    {#if may(i, 'end_declined')}<button type="button" class="plain" onclick={decline}>{say(found && i.alarm.open ? 'ending.decline.found' : 'ending.decline')}</button>{/if}
  {/snippet}
</StepCard>
