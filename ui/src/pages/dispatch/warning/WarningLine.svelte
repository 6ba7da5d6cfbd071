<script lang="ts">
  import type { WarningView } from '../../../lib/api/api';
  import DrillMark from '../../../parts/DrillMark.svelte';
  import { warningTitle } from '../../../words/warning';
  import { say } from '../../../words/words.svelte';
  import { notGreen, overWords, tallyWords, waitingWords } from './tally';

  // One line for a warning, which leads to its roll.
  const { warning: w, show }: { warning: WarningView; show: (w: WarningView) => void } = $props();

  const lacks = $derived(w.conflict !== undefined || waitingWords(w).length > 0 || (w.state === 'open' && notGreen(w) > 0));
</script>

<button type="button" class={{ lacks, red: w.terms.level === 'red' }} onclick={() => show(w)}>
  {#if w.terms.drill}<DrillMark />{/if}
  <strong>{warningTitle(w.terms)}</strong>
  <span>{(w.conflict ?? w.unread) && w.state !== 'open' ? overWords(w) : tallyWords(w)}</span>
  {#each waitingWords(w) as words (words)}<strong class="badge g2">{words}</strong>{/each}
  {#if w.held}<strong class="badge g2">{say('held.tag')}</strong>{/if}
  {#if w.conflict}<strong class="badge">{say('roll.conflict')}</strong>{/if}
  <span aria-hidden="true">›</span>
</button>

<style>
  button {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 10px;
    width: 100%;
    padding: 4px 14px;
    border-bottom: 1px solid var(--line);
    border-radius: 0;
    background: var(--panel);
    color: var(--ink);
    font-weight: 400;
    text-align: left;
    outline-offset: -3px;
  }
  strong:first-of-type + span {
    flex: 1 1 6em;
  }
  .lacks {
    background: var(--g2-soft);
  }
  .lacks.red {
    background: var(--g1-soft);
  }
</style>
