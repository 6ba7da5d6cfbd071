<script lang="ts">
  import type { WarningView } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isInDoubt } from '../../lib/desk/warnings.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import WarningLevel from '../../parts/WarningLevel.svelte';
  import { adviceWords, holdsWords, issuedWords, untilWords, warningKind } from '../../words/warning';
  import { say } from '../../words/words.svelte';
  import Sheet from './Sheet.svelte';

  // The whole words of a village's warnings, at a kiosk and on a resident's phone. Nobody can answer here.
  const { desk, warnings, close }: { desk: Desk; warnings: WarningView[]; close: () => void } = $props();
</script>

<Sheet title={say('warned.all')} {close}>
  {#each warnings as w (w.id)}
    <article>
      <h3>{#if w.terms.drill}<DrillMark />{/if} <WarningLevel level={w.terms.level} /> {warningKind(w.terms)}</h3>
      {#if w.state === 'open'}<p class="advice">{adviceWords(w.terms)}</p>{/if}
      {#if isInDoubt(w, desk)}<p class="notice">{say('warned.doubt')}</p>{/if}
      <p>{w.held ? say('held.tag') : untilWords(w)}</p>
      {#if holdsWords(w, warnings)}<p class="notice">{holdsWords(w, warnings)}</p>{/if}
      <p class="quiet">{issuedWords(w)}</p>
    </article>
  {:else}<p class="quiet">{say('warned.none')}</p>{/each}
</Sheet>

<style>
  article + article {
    padding-top: var(--gap, 8px);
    border-top: 1px solid var(--line);
  }
  h3,
  .advice {
    margin-bottom: 8px;
    font-size: var(--subtitle, 21px);
    font-weight: 700;
    overflow-wrap: anywhere;
    white-space: pre-line;
  }
</style>
