<script lang="ts">
  import type { Category } from '../lib/api/api';
  import { chosen, say } from '../words/words.svelte';

  // The category's questions as fields: a select if it lists choices, else text.
  const { category, answers, change }: { category: Category | undefined; answers: Record<string, string>; change: (question: string, answer: string) => void } = $props();

  /** The maximum length of an answer in characters, as in the rules. */
  const maxLength = 200;
</script>

{#each category?.asks?.filter((q) => !q.chooses) ?? [] as q (q.id)}
  <label>
    {q.name[chosen.language]}
    {#if q.choices?.length}
      <select value={answers[q.id] ?? ''} onchange={(e) => change(q.id, e.currentTarget.value)}>
        <option value="">{say('asks.pick')}</option>
        {#each q.choices as c (c.id)}<option value={c.id}>{c.name[chosen.language]}</option>{/each}
      </select>
    {:else}
      <input value={answers[q.id] ?? ''} oninput={(e) => change(q.id, e.currentTarget.value)} maxlength={maxLength} autocomplete="off" />
    {/if}
  </label>
{/each}
