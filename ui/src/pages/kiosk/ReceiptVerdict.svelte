<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import LengthLimit from '../../parts/LengthLimit.svelte';
  import { say, sayName } from '../../words/words.svelte';

  // Asks the reporter how it was dealt with. One touch sends the verdict, with the words if he has written any.
  const { desk, id }: { desk: Desk; id: string } = $props();

  const ratings = ['satisfied', 'partly', 'unsatisfied'] as const;
  // The receipt belongs to one report.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`talk.verdict.${id}`, { words: '' });
  let field = $state<HTMLInputElement>();

  function rate(satisfaction: (typeof ratings)[number]): void {
    const words = draft.value.words.trim();
    draft.sent(desk.do(id, { kind: 'rated', party: 'reporter', satisfaction, ...(words ? { words } : {}) }));
  }
</script>

<div class="verdict" role="group" aria-labelledby="verdict">
  <h3 id="verdict">{say('book.rate')}</h3>
  <label>{say('talk.verdict.words')} <small class="quiet">{say('talk.verdict.readers')}</small><input bind:this={field} bind:value={draft.value.words} autocomplete="off" /><LengthLimit text={draft.value.words} most={200} /></label>
  <div class="ratings">
    {#each ratings as r (r)}<button type="button" onclick={() => field?.reportValidity() && rate(r)}>{sayName('rating', r)}</button>{/each}
  </div>
</div>

<style>
  .verdict {
    display: grid;
    gap: 10px;
  }
  /* One row at every width, so that no answer is harder to reach than another. */
  .ratings {
    display: flex;
    gap: 8px;
  }
  .ratings button {
    flex: 1 1 0;
    padding: 8px 2px;
    overflow-wrap: anywhere;
    min-height: 64px;
  }
</style>
