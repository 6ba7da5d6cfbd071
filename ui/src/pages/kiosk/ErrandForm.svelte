<script lang="ts">
  import type { Snippet } from 'svelte';
  import { formatAffairs } from '../../lib/talk/conversation.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import LengthLimit from '../../parts/LengthLimit.svelte';
  import { chosen, say } from '../../words/words.svelte';
  import Sheet from './Sheet.svelte';
  import type { Visit } from './visit.svelte';

  // Asks for an errand, by a choice, in words, or both. The receipt asks for the address, which only whoever goes may read.
  const { desk, visit, village }: { desk: Desk; visit: Visit; village: Snippet | undefined } = $props();

  const draft = new Draft('errand', { choice: '', note: '' });
  const form = draft.value;
  const question = $derived(desk.county.category('errand')?.asks?.find((q) => q.choices?.length));
  const choice = $derived(question?.choices?.find((c) => c.id === form.choice)?.id);

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    const note = form.note.trim();
    draft.sent(visit.raise({ category: 'errand', ...(note ? { note } : {}), ...(question && choice ? { answers: { [question.id]: choice } } : {}) }));
  }
</script>

<Sheet title={say('errand.title')} close={visit.home}>
  <form onsubmit={submit}>
    {#if question}
      <div class="choices" role="group" aria-label={question.name[chosen.language]}>
        {#each question.choices ?? [] as c (c.id)}
          <button type="button" aria-pressed={choice === c.id} onclick={() => (form.choice = choice === c.id ? '' : c.id)}>{c.name[chosen.language]}</button>
        {/each}
      </div>
    {/if}
    <label>{say('errand.words')} <small class="quiet">{say('seen.village')}</small><textarea bind:value={form.note} rows="1" required={!choice} placeholder={say('errand.example')}></textarea><LengthLimit text={form.note} most={1000} /></label>
    {@render village?.()}
    <p class="quiet">{say(desk.county.knows(formatAffairs) ? 'errand.free' : 'errand.free.older')}</p>
    <button type="submit" class="act">{say('errand.send')}</button>
  </form>
</Sheet>

<style>
  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: 10px;
  }
  .choices button {
    flex: 1 1 auto;
  }
  [aria-pressed='true'] {
    box-shadow: inset 0 0 0 3px var(--act);
  }
</style>
