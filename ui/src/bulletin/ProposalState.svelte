<script lang="ts">
  import type { Proposal } from '../lib/api/api';
  import { clock } from '../lib/time/clock.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import Written from '../parts/Written.svelte';
  import { codeWords, dayWords } from '../words/phrases';
  import { say } from '../words/words.svelte';

  // By when a proposal is answered, or its answer and whether that is public.
  const { desk, proposal: p }: { desk: Desk; proposal: Proposal | undefined } = $props();
</script>

{#if p?.at}
  <section aria-label={say('proposal.answer')}>
    <p><strong>{say('proposal.outcome', { outcome: codeWords(desk.county.category('proposal'), p.code ?? '') })}</strong> <Written text={p.answer} /></p>
    <small>{#if p.words}{say('proposal.released')}<Written text={p.words} />{:else if p.withdrawn}{say('proposal.withdrawn')}{:else}{say(p.others ? 'proposal.unreleased.all' : 'proposal.unreleased', { n: (p.others ?? 0) + 1 })}{/if}</small>
  </section>
{:else if p?.due}
  <p>{say(Date.parse(p.due) > clock.now ? 'proposal.due' : 'proposal.overdue', { day: dayWords(new Date(p.due), clock.now) })}</p>
{/if}

<style>
  section {
    display: grid;
    gap: 6px;
    padding: 12px 16px;
    border-radius: 14px;
    background: var(--fine-soft);
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
