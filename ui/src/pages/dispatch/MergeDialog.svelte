<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { shortNumber } from '../../lib/incident/number';
  import Dialog from '../../parts/Dialog.svelte';
  import Written from '../../parts/Written.svelte';
  import { ageWords, apartWords, categoryWords, placeWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { reportOf } from './facts';
  import { isFound } from './find';
  import { comingTo, mergeChoices, mergeLoses } from './merged';

  // Merges two incidents. Enter merges with the most likely duplicate, if there is one; by default the older incident continues.
  const { desk, incident: i, first, close }: { desk: Desk; incident: Shown; first: string | undefined; close: () => void } = $props();

  /** Without a search, incidents of the same category fill the list up to so many rows. */
  const mostUnasked = 4;

  const marks = $derived(desk.county.similar[i.id] ?? []);
  const choices = $derived(mergeChoices(i, desk.county.incidents.values(), marks.map((s) => s.incident)));
  const likely = $derived(choices.filter((o) => marks.some((s) => s.incident === o.id)));
  // The dialog opens anew each time; the selection stays while the list changes.
  // svelte-ignore state_referenced_locally
  let otherID = $state(first ?? likely[0]?.id);
  let search = $state('');
  let keepID = $state<string>();
  let left = $state<string[]>([]); // people who are not assigned to the other incident
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`merged.${i.id}`, { words: '' });

  const other = $derived(choices.find((o) => o.id === otherID));
  const unasked = $derived(choices.filter((o, k) => likely.includes(o) || (k < mostUnasked && o.category === i.category)));
  const fits = (o: Shown): boolean => (search.trim() ? isFound(o, search, desk.county.category(o.category), placeWords(o.place, desk.county.gridName)) : unasked.includes(o));
  /** The selected one stays in view. */
  const listed = $derived(choices.filter((o) => o === other || fits(o)));
  const older = $derived(other && other.raised_at < i.raised_at ? other : i);
  /** Those of the two that can be kept, the older first. */
  const keepable = $derived(other ? [older, older === i ? other : i].filter((o) => !loses(o)) : []);
  const kept = $derived(keepable.find((o) => o.id === keepID) ?? keepable[0] ?? older);
  const gone = $derived(kept === i ? other : i);
  const coming = $derived(gone ? comingTo(gone).filter((p) => !comingTo(kept).includes(p)) : []);

  /** What would be lost if this one of the two were kept. */
  function loses(keep: Shown): ReturnType<typeof mergeLoses> {
    const merged = keep.id === i.id ? other : i;
    const sealed = (o: Shown): boolean => o.sealed ?? Boolean(desk.county.category(o.category)?.sealed);
    return other && merged && mergeLoses(merged, keep, sealed, desk.county.category(merged.category)?.police_only === false);
  }

  function near(o: Shown): string {
    const s = marks.find((m) => m.incident === o.id);
    return s ? say('similar.far', { metres: apartWords(s), age: ageWords(s.apart) }) : '';
  }

  const name = (o: Shown): string => categoryWords(desk.county.category(o.category), o.category);

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    if (!gone || keepable.length === 0) return;
    void desk.merge(gone, kept, draft.value.words.trim(), coming.filter((p) => !left.includes(p)));
    draft.clear();
    close();
  }
</script>

{#snippet report(o: Shown)}
  {const text = $derived(reportOf(o, desk.county.category(o.category)))}
  {#if text}<span class="report"><Written {text} /></span>{/if}
{/snippet}

<Dialog title={say('similar.dialog')} {close}>
  {#if !choices.length}
    <p>{say('similar.none')}</p>
  {:else}
    <form onsubmit={submit}>
      <p class="own"><span class="quiet">{say('similar.this')}</span> <strong>{name(i)}</strong> <span class="figures">#{shortNumber(i.id)}</span>{@render report(i)}</p>
      <fieldset class="list">
        <legend class="hidden">{say('similar.dialog')}</legend>
        {#each listed as o (o.id)}
          <label class="choice">
            <input type="radio" name="other" value={o.id} bind:group={otherID} data-first={o === (other ?? listed[0]) ? '' : undefined} />
            <span class="row">
              <strong>{name(o)}</strong> <span class="figures">#{shortNumber(o.id)} {timeOf(o.raised_at, clock.now)}</span>
              <span class="quiet">{[near(o), placeWords(o.place, desk.county.gridName)].filter(Boolean).join(' · ')}</span>
              {@render report(o)}
            </span>
          </label>
        {:else}
          <p class="quiet">{say(search.trim() ? 'desk.queue.none' : 'similar.unlikely')}</p>
        {/each}
      </fieldset>
      {#if choices.length > unasked.length}
        <!-- Outside the form, so that Enter in it merges nothing. -->
        <input type="search" form="" bind:value={search} autocomplete="off" aria-label={say('similar.search')} placeholder={say('similar.search')} data-first />
      {/if}
      {#if other}
        <fieldset>
          <legend>{say('similar.keep')}</legend>
          {#each [i, other] as o (o.id)}
            {const lost = $derived(loses(o))}
            <label class="choice">
              <input type="radio" name="keep" value={o.id} checked={!lost && kept.id === o.id} disabled={Boolean(lost)} onchange={() => (keepID = o.id)} />
              {name(o)} #{shortNumber(o.id)} {#if o === older}<span class="quiet">{say('similar.keep.older')}</span>{/if}
            </label>
            {#if lost}<p class="quiet">{say(`similar.loses.${lost}`)}</p>{/if}
          {/each}
        </fieldset>
      {/if}
      {#if coming.length}
        <fieldset>
          <legend>{say('similar.coming')}</legend>
          {#each coming as p (p)}
            <label class="choice">
              <input
                type="checkbox"
                checked={!left.includes(p)}
                onchange={(e) => (left = e.currentTarget.checked ? left.filter((x) => x !== p) : [...left, p])}
              />
              {desk.county.nameOf(p)}
            </label>
          {/each}
        </fieldset>
      {/if}
      <label>{say('dispatch.reason')}<textarea rows="2" bind:value={draft.value.words} maxlength="200"></textarea></label>
      <button type="submit" class="act" disabled={keepable.length === 0}>{say('dispatch.confirm')}</button>
    </form>
  {/if}
</Dialog>

<style>
  .list {
    min-width: 0;
    max-height: 27vh;
    overflow-y: auto;
  }
  .list .choice {
    padding: 4px 0 4px 6px;
  }
  .own,
  .row {
    min-width: 0;
  }
  .report {
    display: -webkit-box;
    overflow: hidden;
    overflow-wrap: anywhere;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 1;
    line-clamp: 1;
  }
</style>
