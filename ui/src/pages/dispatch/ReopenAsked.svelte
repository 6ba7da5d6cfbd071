<script lang="ts">
  import { tick } from 'svelte';
  import type { Shown } from '../../lib/api/api';
  import { may } from '../../lib/incident/decisions';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import LengthLimit from '../../parts/LengthLimit.svelte';
  import Written from '../../parts/Written.svelte';
  import { say } from '../../words/words.svelte';
  import StepCard from './StepCard.svelte';
  import type { IncidentDialog } from './buttons';

  // A review group has asked to reopen the incident: reopen it, or tell the group why not.
  const {
    desk,
    incident: i,
    request,
    open,
  }: { desk: Desk; incident: Shown; request: NonNullable<Shown['reopen_asked']>; open: (w: IncidentDialog) => void } = $props();

  // The card is made anew for each request.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`reopen_declined.${request.event}`, { reason: '' });
  let declining = $state(draft.restored);
  let field = $state<HTMLElement>();

  async function begin(): Promise<void> {
    declining = true;
    await tick();
    field?.focus();
  }

  function decline(e: SubmitEvent): void {
    e.preventDefault();
    draft.sent(desk.do(i.id, { kind: 'reopen_declined', request: request.event, reason: draft.value.reason.trim() }));
    declining = false;
  }
</script>

<StepCard label={say('desk.next')} title={say('review.desk.asked', { name: desk.county.nameOf(request.by) })}>
  <p><strong><Written text={request.reason} /></strong></p>
  <p class="quiet">{say('review.desk.hidden')}</p>
  {#if may(i, 'reopen_declined') && declining}
    <form onsubmit={decline}>
      <label>{say('review.desk.why')} <textarea bind:this={field} bind:value={draft.value.reason} rows="2" required></textarea><LengthLimit text={draft.value.reason} most={200} /></label>
      <button type="submit" class="act" disabled={!draft.value.reason.trim()}>{say('review.desk.answer')}</button>
    </form>
  {/if}
  {#snippet buttons()}
    {#if may(i, 'reopened')}<button type="button" class={{ act: !declining }} onclick={() => open('reopened')}>{say('course.reopen')}</button>{/if}
    {#if may(i, 'reopen_declined') && !declining}<button type="button" class="plain" onclick={begin}>{say('review.desk.decline')}</button>{/if}
  {/snippet}
</StepCard>
