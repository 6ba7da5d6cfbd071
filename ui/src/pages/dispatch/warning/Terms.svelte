<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { WarningTerms } from '../../../lib/api/api';
  import DrillMark from '../../../parts/DrillMark.svelte';
  import WarningLevel from '../../../parts/WarningLevel.svelte';
  import { minuteWords, warningKind } from '../../../words/warning';
  import { say } from '../../../words/words.svelte';

  // What a warning says. The children stand at the end of its first line.
  const { terms, facts, children }: { terms: WarningTerms; facts: string; children?: Snippet } = $props();
</script>

<div>
  {#if terms.drill}<DrillMark />{/if}
  <WarningLevel level={terms.level} />
  <h2>{warningKind(terms)}{terms.move ? ` · ${say('roll.form.move')}` : ''}</h2>
  {@render children?.()}
</div>
<p>{terms.advice}</p>
<p class="quiet facts">{terms.issued ? `${say('roll.form.issued')} ${minuteWords(terms.issued * 1000)} · ` : ''}{facts}</p>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 8px;
    min-height: 44px;
  }
  h2 {
    flex: 1 1 7em;
    font-size: 19px;
    line-height: 1.2;
  }
  p {
    overflow-wrap: anywhere;
  }
  .facts {
    font-size: 14px;
  }
</style>
