<script lang="ts">
  import type { Candidate } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import { isGood } from '../../lib/geo/fix';
  import FixNote from '../../parts/FixNote.svelte';
  import { distanceWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';

  // How far a candidate is from the incident. Older stations also give minutes from the home station; they are not shown.
  const { candidate: p }: { candidate: Candidate } = $props();

  const fix = $derived(p.seen ? { at: p.seen, accuracy: p.accuracy, by_hand: p.by_hand } : undefined);
</script>

<span class="far figures">
  {#if isGood(fix, clock.now) && p.minutes !== undefined}
    <span><strong>{say(p.by ? `phone.way.${p.by}` : 'desk.send.minutes', { n: Math.max(1, p.minutes) })}</strong> {distanceWords(p.metres ?? 0)}</span>
  {:else if !isGood(fix, clock.now)}
    <span>{say('dispatch.assign.unknown')}</span>
  {/if}
  {#if fix}<FixNote {fix} />{/if}
</span>

<style>
  .far {
    display: grid;
    flex: none;
    justify-items: end;
    margin-left: auto;
    line-height: 1.2;
    white-space: nowrap;
  }
  strong {
    color: var(--ink);
  }
</style>
