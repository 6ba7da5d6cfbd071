<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import SentMark from '../parts/SentMark.svelte';
  import Written from '../parts/Written.svelte';
  import { say } from '../words/words.svelte';
  import AnswerForm from './AnswerForm.svelte';
  import ProposalState from './ProposalState.svelte';
  import Released from './Released.svelte';

  // A proposal for whoever answers it. At the desk the form is folded: the village answers first.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const atDesk = $derived(desk.page === 'dispatch');
  let unfolded = $state(false);
  const sent = $derived(desk.outbox.items.filter(({ path, body }) => path === `/v1/incidents/${i.id}/events` && 'kind' in body && body.kind === 'published').pop());
  const waits = $derived(sent?.state === 'writing' || sent?.state === 'saved');
</script>

<section class="card" aria-label={say('proposal.work')}>
  {#if !atDesk}<p class="request"><Written text={i.mine?.note ?? i.note} /></p>{/if}
  <ProposalState {desk} proposal={i.proposal} />
  {#if i.proposal?.words}<Released {desk} incident={i} />{/if}
  {#if sent && (waits || sent.state === 'refused')}<SentMark item={sent} />{/if}
  {#if i.may?.includes('published') && !waits}
    {#if atDesk && !unfolded}
      <button type="button" class={{ act: !i.in_village }} onclick={() => (unfolded = true)}>{say('proposal.work')}</button>
    {:else}
      <AnswerForm {desk} incident={i} />
    {/if}
  {/if}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
    padding: 14px;
  }
  .request {
    font-weight: 700;
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
