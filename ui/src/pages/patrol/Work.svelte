<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isUnsent, sentTo } from '../../lib/duty/ownactions';
  import { wayTo } from '../../lib/incident/outcomes';
  import { clock } from '../../lib/time/clock.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import Written from '../../parts/Written.svelte';
  import { lacksWords } from '../../words/outcomes';
  import { doneWords, spanWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { agreed, hasAgreement, withUnsent } from './closing.svelte';

  // What was done about a task, and what is missing.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const category = $derived(desk.county.category(i.category));
  /** The big button says itself which steps it records. */
  const along = $derived(hasAgreement(i, category) ? wayTo(agreed, i, category, desk.session.person?.roles).along : []);
  const lacks = $derived((withUnsent(desk, i).lacks ?? []).filter((m) => !along.some((s) => m === `step: ${s.step}`)));
  const unsent = $derived(sentTo(desk, i.id, ['stepped', 'feedback']).filter(isUnsent).pop());
</script>

{#if i.steps?.length || lacks.length || unsent}
  <div>
    <ol>
      {#each i.steps ?? [] as s (s.at + s.step)}
        {const [what, result] = $derived(doneWords(category, s))}
        <li>
          ✓ {what}
          {#if s.result}· <strong>{result}</strong>{/if}
          {#if s.due}· {say('course.due')} {spanWords(s.due, undefined, clock.now)}{/if}
          {#if s.words}<span class="quiet"><Written text={s.words} /></span>{/if}
        </li>
      {/each}
    </ol>
    {#if lacks.length}<p class="quiet">{lacksWords(lacks, category)}</p>{/if}
    {#if unsent}<SentMark item={unsent} />{/if}
  </div>
{/if}
