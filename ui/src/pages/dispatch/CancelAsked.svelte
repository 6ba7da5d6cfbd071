<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { eventsOf, findsOf, waiting } from '../../lib/talk/endrequests';
  import Written from '../../parts/Written.svelte';
  import { say } from '../../words/words.svelte';
  import { may, type IncidentDialog } from './buttons';
  import { foundCodes } from './facts';
  import { unsupported } from './queue';
  import { foundWords } from './titles';

  // Somebody says that the person was found, or asks to cancel: end the incident, or answer that the work goes on.
  const { desk, incident: i, open }: { desk: Desk; incident: Shown; open: (w: IncidentDialog) => void } = $props();

  const finds = $derived(findsOf(i));
  const found = $derived(finds.length > 0 || i.cancel_reason === 'found');
  /** A responder who needs help comes first. */
  const act = $derived(!unsupported(i));
  const search = $derived(foundCodes(desk.county.category(i.category)).length > 0);
  const words = $derived(i.cancel_reason && !['found', 'mistake'].includes(i.cancel_reason) ? i.cancel_reason : '');

  const decline = (): void => void desk.do(i.id, { kind: 'end_declined', requests: eventsOf(found ? finds : waiting(i.end_requests)) });
</script>

{#if found || i.cancel_asked}
  <div class="card" role="note">
    <strong><Written text={found ? foundWords(desk, i) : words ? say('desk.cancel.said.words', { words }) : say('desk.cancel.said')} /></strong>
    {#if found && search && may(i, 'resolved')}
      <button type="button" class:act onclick={() => open('found')}>{say('desk.found.confirm')} <kbd>E</kbd></button>
    {:else if found && may(i, 'resolved')}
      <button type="button" class:act onclick={() => open('resolved')}>{say('desk.found.confirm')}</button>
    {:else if may(i, 'cancelled')}
      <button type="button" class:act onclick={() => open('cancelled')}>{say('dispatch.cancel')}</button>
    {/if}
    {#if may(i, 'end_declined')}<button type="button" onclick={decline}>{say(found && i.alarm.open ? 'ending.decline.found' : 'ending.decline')}</button>{/if}
  </div>
{/if}

<style>
  div {
    display: grid;
    gap: 10px;
    padding: 14px 16px;
    background: var(--honey-soft);
  }
  button {
    min-height: 48px;
  }
</style>
