<script lang="ts">
  import { Draft } from '../../lib/outbox/draft.svelte';
  import type { Item } from '../../lib/outbox/item';
  import { say } from '../../words/words.svelte';

  // One question, answered by a touch on a choice or in words. It states who will read the answer.
  const { title, readers = '', choices = [], field, answer }: {
    title: string;
    readers?: string;
    choices?: { id: string; name: string }[];
    /** If words are taken: the name of their draft, their greatest length, and the answer so far. */
    field?: { draft: string; most: number; before?: string | undefined; example?: string; send?: string } | undefined;
    answer: (words: string) => Promise<Item>;
  } = $props();

  // Mounted anew for each question.
  // svelte-ignore state_referenced_locally
  const draft = field && new Draft(field.draft, { words: field.before ?? '' });
  const beside = $derived(field && choices.length === 1);

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    draft?.sent(answer(draft.value.words.trim()));
  }
</script>

{#snippet buttons()}
  {#each choices as c (c.id)}<button type="button" onclick={() => void answer(c.id)}>{c.name}</button>{/each}
{/snippet}

<h3 id="question">{title}</h3>
{#if readers}<p id="readers" class="quiet">{readers}</p>{/if}
{#if draft && field}
  <form onsubmit={submit}>
    <input bind:value={draft.value.words} aria-labelledby="question readers" placeholder={field.example} maxlength={field.most} autocomplete="off" />
    <button type="submit" class="act" disabled={draft.value.words.trim() === (field.before ?? '')}>{field.send ?? say('kiosk.add.send')}</button>
    {#if beside}{@render buttons()}{/if}
  </form>
{/if}
{#if choices.length && !beside}
  <div class={['choices', { alone: !field, pairs: choices.length === 4 }]}>{@render buttons()}</div>
{/if}

<style>
  form {
    display: flex;
    gap: 8px;
  }
  button {
    flex: none;
  }
  .alone {
    flex: 1;
    max-height: 8em;
  }
  .choices.alone.pairs {
    grid-template-columns: 1fr 1fr;
  }
</style>
