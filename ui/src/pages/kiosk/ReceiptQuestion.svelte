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

<div class="question" role="group" aria-labelledby="question">
  <div class="asks">
    <h3 id="question">{say('press.question')}</h3>
    <button type="button" class="plain" onclick={() => answer('other')}>{say('press.other')}</button>
  </div>
  <div class="answers">
    {#each offeredSeconds(categories) as id (id)}
      <button type="button" class="act" onclick={() => answer(id)}>
        <CategoryIcon {id} /><span>{plainWords(categories.find((c) => c.id === id), id)} <small>{say('press.village')}</small></span>
      </button>
    {/each}
    <button type="button" class="act" onclick={() => answer('danger')}>
      <CategoryIcon id="security" /><span>{say('press.danger')} <small>{say('press.police')}</small></span>
    </button>
  </div>
</div>

<style>
  .asks {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    margin-top: -10px;
  }
  h3 {
    font-size: 1.2em;
  }
  .answers {
    display: flex;
    flex-wrap: wrap;
    gap: 12px;
  }
  .answers button {
    flex: 1 1 auto;
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 10px;
    padding: 16px 12px;
    line-height: 1.3;
    text-align: left;
  }
  .answers :global(svg) {
    font-size: 0.8em;
  }
  small {
    display: block;
    font-weight: 400;
  }
</style>
