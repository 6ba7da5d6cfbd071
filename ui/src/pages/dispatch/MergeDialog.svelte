<script lang="ts">
  import type { Shown } from '../../lib/api';
  import { clock, timeOf } from '../../lib/clock.svelte';
  import { isClosed } from '../../lib/county.svelte';
  import type { Desk } from '../../lib/desk.svelte';
  import { Draft } from '../../lib/draft.svelte';
  import { shortNumber } from '../../lib/number';
  import Dialog from '../../parts/Dialog.svelte';
  import { ageWords, apartWords, categoryWords, placeWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { comingTo, mergeLoses } from './merged';

  // Merges two incidents. Enter merges with the most likely duplicate; by default the older incident continues.
  const { desk, incident: i, first, close }: { desk: Desk; incident: Shown; first: string | undefined; close: () => void } = $props();

  const marks = $derived(desk.county.similar[i.id] ?? []);
  const choices = $derived(
    [...desk.county.incidents.values()]
      .filter((o) => o.id !== i.id && o.cell === i.cell && o.drill === i.drill && !isClosed(o))
      .sort((a, b) => rank(a) - rank(b) || b.raised_at.localeCompare(a.raised_at)),
  );
  // The dialog opens anew each time; the selection stays while the list changes.
  // svelte-ignore state_referenced_locally
  let otherID = $state(first ?? choices[0]?.id);
  let keepID = $state<string>();
  let left = $state<string[]>([]); // people who are not assigned to the other incident
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`merged.${i.id}`, { words: '' });

  const other = $derived(otherID ? desk.county.incidents.get(otherID) : undefined);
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

  function rank(o: Shown): number {
    const at = marks.findIndex((s) => s.incident === o.id);
    return at < 0 ? marks.length : at;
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

<Dialog title={say('similar.dialog')} {close}>
  {#if !other}
    <p>{say('similar.none')}</p>
  {:else}
    <form onsubmit={submit}>
      <fieldset class="list">
        <legend class="hidden">{say('similar.dialog')}</legend>
        {#each choices as o, n (o.id)}
          {#if n === marks.length && n > 0}<p class="quiet">{say('similar.others')}</p>{/if}
          <label class="choice">
            <input type="radio" name="other" value={o.id} bind:group={otherID} data-first={o.id === otherID ? '' : undefined} />
            <span>
              <strong>{name(o)}</strong> <span class="figures">#{shortNumber(o.id)} {timeOf(o.raised_at, clock.now)}</span>
              <span class="quiet">{[near(o), placeWords(o.place, desk.county.gridName)].filter(Boolean).join(' · ')}</span>
            </span>
          </label>
        {/each}
      </fieldset>
      <fieldset>
        <legend>{say('similar.keep')}</legend>
        {#each [i, other] as o (o.id)}
          {@const lost = loses(o)}
          <label class="choice">
            <input type="radio" name="keep" value={o.id} checked={!lost && kept.id === o.id} disabled={Boolean(lost)} onchange={() => (keepID = o.id)} />
            {name(o)} #{shortNumber(o.id)} {#if o === older}<span class="quiet">{say('similar.keep.older')}</span>{/if}
          </label>
          {#if lost}<p class="quiet">{say(`similar.loses.${lost}`)}</p>{/if}
        {/each}
      </fieldset>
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
    max-height: 34vh;
    overflow-y: auto;
  }
</style>
