<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Written from '../../parts/Written.svelte';
  import { say } from '../../words/words.svelte';
  import { may, type IncidentDialog } from './buttons';
  import { foundCodes } from './facts';

  // The reporter has asked to cancel: confirm it and end the incident.
  const { desk, incident: i, open }: { desk: Desk; incident: Shown; open: (w: IncidentDialog) => void } = $props();

  const found = $derived(i.found_said || i.cancel_reason === 'found');
  const search = $derived(foundCodes(desk.county.category(i.category)).length > 0);
  const words = $derived(i.cancel_reason && !['found', 'mistake'].includes(i.cancel_reason) ? i.cancel_reason : '');
</script>

{#if found || i.cancel_asked}
  <div class="card" role="note">
    <strong><Written text={found ? say('desk.found.said') : words ? say('desk.cancel.said.words', { words }) : say('desk.cancel.said')} /></strong>
    {#if found && search && may(i, 'resolved')}
      <button type="button" class="act" onclick={() => open('found')}>{say('desk.found.confirm')} <kbd>E</kbd></button>
    {:else if may(i, 'cancelled')}
      <button type="button" class="act" onclick={() => open('cancelled')}>{say('dispatch.cancel')}</button>
    {/if}
  </div>
{/if}

<style>
  div {
    display: grid;
    gap: 10px;
    padding: 14px 16px;
    background: var(--fine-soft);
  }
  button {
    min-height: 48px;
  }
</style>
