<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Written from '../../parts/Written.svelte';
  import { questionAsAnswered } from '../../words/former.svelte';
  import { answerWords } from '../../words/phrases';
  import { chosen, say } from '../../words/words.svelte';
  import AnswersForm from './AnswersForm.svelte';
  import { may } from './buttons';

  // The category's questions with their answers; a form while the incident is open.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const category = $derived(desk.county.category(i.category));
  const asks = $derived(category?.asks ?? []);
  const editable = $derived(!isClosed(i) && may(i, 'asked'));
  const all = $derived(
    [...new Set([...asks.map((q) => q.id), ...Object.keys(i.told ?? {})])].flatMap((id) => {
      const answer = i.told?.[id] ?? '';
      const now = asks.find((q) => q.id === id);
      const q = answer ? questionAsAnswered(category, id, answer, i) : now;
      return q ? [{ q, answer, asBefore: q.name.zh === now?.name.zh && answerWords(q, answer) === answerWords(now, answer) }] : [];
    }),
  );
  /** Beside the form stand the answers to questions that were reworded or removed since. */
  const listed = $derived(all.filter((a) => !editable || !a.asBefore));
</script>

{#if all.length}
  <details>
    <summary>{say('asks.title')}</summary>
    {#if listed.length}
      <dl>
        {#each listed as { q, answer } (q.id)}
          <dt>{q.name[chosen.language]}</dt>
          <dd class:quiet={!answer}><Written text={answer ? (q.chooses ? desk.county.nameOf(answer) : answerWords(q, answer)) : say('asks.none')} /></dd>
        {/each}
      </dl>
    {/if}
    {#if editable && asks.length}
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
