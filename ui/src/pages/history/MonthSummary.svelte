<script lang="ts">
  import { officialWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import Count from './Count.svelte';
  import { grown, listed, type Listed, type Sheet } from './month';
  import type { Category, Report } from './types';

  // The month in sentences. The outcomes add up to the total; what is not counted is named below.
  const {
    sheet, now, before, categories, open,
  }: { sheet: Sheet; now: Report; before: Report; categories: Category[]; open: (of: Listed) => void } = $props();

  const all = $derived(now.all);
  const others = $derived((['open', 'void', 'cancelled'] as const).filter((figure) => all[figure]));
  const village = $derived(listed(sheet, 'in_village', all.in_village ?? 0));
  /** The station rounds their number down to a multiple of five. */
  const sealed = $derived(now.sealed_at_least ? say('month.sealed.from', { from: now.sealed_at_least, to: now.sealed_at_least + 4 }) : say('history.few.under'));
  const more = $derived(grown(now, before));
</script>

<div class="summary">
  <p class="sentence" aria-live="polite">
    {#if all.matters === 0}{say('month.nothing')}
    {:else}
      <Count of={listed(sheet, 'matters', all.matters)} text={say('month.all', { n: all.matters })} {open} />
      <strong><Count of={listed(sheet, 'resolved', all.resolved)} text={say('month.resolved', { n: all.resolved })} {open} /></strong>{#each others as figure (figure)}{say('month.comma')}<Count of={listed(sheet, figure, all[figure])} text={say(`month.${figure}`, { n: all[figure] })} {open} />{/each}{say('month.stop')}
      {#if village.n}<Count of={village} text={say('month.village', { n: village.n })} {open} />{say('month.stop')}{/if}
      {#if all.reopened}<Count of={listed(sheet, 'reopened', all.reopened)} text={say('month.reopened', { n: all.reopened })} {open} />{say('month.stop')}{/if}
      {#if more}
        {const what = $derived(officialWords(categories.find((c) => c.id === more.category), more.category))}
        <Count of={listed(sheet, 'valid', more.n, { category: more.category }, what)} text={say('month.kind', { what, n: more.n })} {open} />{say('month.grown', { n: more.by })}
      {/if}
    {/if}
  </p>
  <p class="quiet">
    {#if now.duplicates}<Count of={listed(sheet, 'duplicates', now.duplicates)} text={say('month.duplicates', { n: now.duplicates })} {open} />{say('month.stop')}{/if}
    {#if now.limited}{say('history.limited')}{/if}
    {say('month.sealed', { count: sealed })}
  </p>
</div>

<style>
  .summary {
    margin: 12px 0 22px;
  }
  .sentence {
    font-size: 1.25em;
  }
  @media print {
    .summary {
      margin: 6px 0 10px;
    }
    .sentence {
      font-size: 15px;
    }
    .quiet {
      color: #000;
    }
  }
</style>
