<script lang="ts">
  import Written from '../../parts/Written.svelte';
  import { questionAsAnswered } from '../../words/former.svelte';
  import { answerWords } from '../../words/phrases';
  import { chosen, say } from '../../words/words.svelte';
  import type { Task } from './task.svelte';

  // The reporter's answers to the questions of the category.
  const { task }: { task: Task } = $props();

  const { desk, incident: i, category } = $derived(task);
</script>

{#each Object.entries(i.told ?? {}) as [q, a] (q)}
  {const asked = $derived(questionAsAnswered(category, q, a, i))}
  <p><span class="quiet">{asked?.name[chosen.language] ?? say('name.unknown')}</span> <Written text={asked?.chooses ? desk.county.nameOf(a) : answerWords(asked, a)} /></p>
{/each}
