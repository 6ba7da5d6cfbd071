<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Written from '../../parts/Written.svelte';
  import { questionAsAnswered } from '../../words/former.svelte';
  import { answerWords } from '../../words/phrases';
  import { chosen, say } from '../../words/words.svelte';

  // The category's questions with their answers.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const category = $derived(desk.county.category(i.category));
  const asks = $derived(category?.asks ?? []);
  const all = $derived(
    [...new Set([...asks.map((q) => q.id), ...Object.keys(i.told ?? {})])].flatMap((id) => {
      const answer = i.told?.[id] ?? '';
      const q = answer ? questionAsAnswered(category, id, answer, i) : asks.find((x) => x.id === id);
      return q ? [{ q, answer }] : [];
    }),
  );
</script>

{#each all as { q, answer } (q.id)}
  <dt>{q.name[chosen.language]}</dt>
  <dd class:quiet={!answer}><Written text={answer ? (q.chooses ? desk.county.nameOf(answer) : answerWords(q, answer)) : say('asks.none')} /></dd>
{/each}
