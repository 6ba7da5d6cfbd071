<script lang="ts">
  import type { Category } from '../../lib/api/api';
  import CategoryIcon from '../../parts/CategoryIcon.svelte';
  import { plainWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { offeredSeconds } from './press';
  import type { Answer } from './visit.svelte';

  // The one question after the red button. Each answer says who will hear of it.
  const { categories, answer }: { categories: Category[]; answer: (a: Answer) => void } = $props();
</script>

<h3 id="question">{say('press.question')}</h3>
{#each offeredSeconds(categories) as id (id)}
  <button type="button" onclick={() => answer(id)}>
    <CategoryIcon {id} /><span><strong>{plainWords(categories.find((c) => c.id === id), id)}</strong> {say('press.village')}</span>
  </button>
{/each}
<button type="button" onclick={() => answer('danger')}>
  <CategoryIcon id="security" /><span><strong>{say('press.danger')}</strong> {say('press.police')}</span>
</button>

<style>
  button {
    flex: 1;
    display: flex;
    align-items: center;
    gap: 16px;
    max-height: 140px;
    padding: 0 20px;
    font-weight: 400;
    line-height: 1.2;
    text-align: left;
  }
  strong {
    margin-right: 8px;
    font-size: 1.2em;
  }
</style>
