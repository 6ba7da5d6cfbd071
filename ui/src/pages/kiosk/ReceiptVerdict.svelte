<script lang="ts">
  import { untrack } from 'svelte';
  import { lastOf } from '../../lib/browser/last';
  import { slipsOf } from '../../lib/incident/undo';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import type { Item } from '../../lib/outbox/item';
  import { clock } from '../../lib/time/clock.svelte';
  import LengthLimit from '../../parts/LengthLimit.svelte';
  import Undo from '../../parts/Undo.svelte';
  import { say, sayName } from '../../words/words.svelte';
  import type { Reported } from './reported.svelte';

  // Asks the reporter how it was dealt with. One touch sends the verdict, with the words if he has written any. After
  // taking it back he may give the same or a lower one.
  const { r }: { r: Reported } = $props();

  /** The highest first. Only a follow-up caller records "no opinion". */
  const scale = ['satisfied', 'no_opinion', 'partly', 'unsatisfied'] as const;
  // The receipt belongs to one report.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`talk.verdict.${r.id}`, { words: '' });
  let field = $state<HTMLInputElement>();

  const i = $derived(r.incident);
  const status = $derived(i?.goes_on?.status ?? i?.status);
  const judgeable = $derived(r.closed && status !== 'void' && status !== 'cancelled' && !i?.mine?.rated && !i?.goes_on?.rated && r.may('rated'));
  const ratings = $derived(scale.slice(scale.indexOf(i?.mine?.rated_before ?? i?.goes_on?.rated_before ?? 'satisfied')).filter((s) => s !== 'no_opinion'));
  const slip = $derived(i && lastOf(slipsOf(i, clock.now).filter((u) => u.kind === 'rated')));
  const takenBack = $derived(r.items.filter((x) => x.body.kind === 'rated' && r.sent.some((b) => b.kind === 'taken_back' && b.event === x.event)));
  /** The verdict sent from this page. If the station still asks for one a minute after taking it, that was an earlier round's. */
  const verdict = $derived.by(() => {
    void clock.now;
    const stands = (x: Item): boolean => x.state !== 'refused' && !takenBack.some((t) => t.id === x.id) && (x.state !== 'taken' || !judgeable || Date.now() - x.made < 60_000);
    return r.items.flatMap((x) => (x.body.kind === 'rated' && stands(x) ? [x.body.satisfaction] : [])).pop();
  });

  // The words that went with a verdict return with it.
  const wordsBack = $derived(lastOf(takenBack.flatMap((x) => (x.body.kind === 'rated' ? [x.body.words ?? ''] : []))));
  $effect(() => {
    if (judgeable && wordsBack && !verdict) untrack(() => (draft.value.words ||= wordsBack));
  });

  function rate(satisfaction: (typeof scale)[number]): void {
    const words = draft.value.words.trim();
    draft.sent(r.tell({ kind: 'rated', party: 'reporter', satisfaction, ...(words ? { words } : {}) }));
  }
</script>

{#if verdict && r.closed}
  <p class="fine" role="status">{say(verdict === 'unsatisfied' ? 'talk.verdict.unsatisfied' : 'book.thanks')}</p>
{:else if judgeable}
  <div class="verdict" role="group" aria-labelledby="verdict">
    <h3 id="verdict">{say('book.rate')}</h3>
    <label>{say('talk.verdict.words')} <small class="quiet">{say('talk.verdict.readers')}</small><input bind:this={field} bind:value={draft.value.words} autocomplete="off" /><LengthLimit text={draft.value.words} most={200} /></label>
    <div class="ratings">
      {#each ratings as rating (rating)}<button type="button" onclick={() => field?.reportValidity() && rate(rating)}>{sayName('rating', rating)}</button>{/each}
    </div>
  </div>
{/if}
{#if i && slip}<Undo desk={r.desk} incident={i} {slip} />{/if}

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
