<script lang="ts">
  import type { Shown } from '../../lib/api';
  import { isClosed } from '../../lib/county.svelte';
  import type { Desk } from '../../lib/desk.svelte';
  import Written from '../../parts/Written.svelte';
  import { answerWords } from '../../words/phrases';
  import { chosen, say } from '../../words/words.svelte';
  import AnswersForm from './AnswersForm.svelte';
  import { may } from './buttons';

  // The category's questions with their answers; a form while the incident is open.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const category = $derived(desk.county.category(i.category));
  const asks = $derived(category?.asks ?? []);
</script>

{#if asks.length}
  <details>
    <summary>{say('asks.title')}</summary>
    {#if isClosed(i) || !may(i, 'asked')}
      <dl>
        {#each asks as q (q.id)}
          {@const answer = i.told?.[q.id]}
          <dt>{q.name[chosen.language]}</dt>
          <dd class:quiet={!answer}><Written text={answer ? (q.chooses ? desk.county.nameOf(answer) : answerWords(q, answer)) : say('asks.none')} /></dd>
        {/each}
      </dl>
    {:else}
      {#key i.id}<AnswersForm {desk} incident={i} {category} />{/key}
    {/if}
  </details>
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 2px 12px;
  }
  dt {
    color: var(--quiet);
  }
</style>
