<script lang="ts">
  import type { Place, Shown } from '../../lib/api/api';
  import { placeHint } from '../../lib/county/categories';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import Forecast from './Forecast.svelte';
  import PlaceField from '../../map/PlaceField.svelte';
  import { calls, consequences, moved } from './correction';

  // Corrects an incident's category and place, and says what follows before it is sent.
  const { desk, incident: i, close }: { desk: Desk; incident: Shown; close: () => void } = $props();

  /** The incident as the dispatcher saw it: if another desk corrects it meanwhile, she is told. */
  // svelte-ignore state_referenced_locally
  const seen = i;
  /** Holds only what she has changed. */
  const draft = new Draft(`corrected.${seen.id}`, { category: '', place: null as Place | null, words: '' });
  let place = $state(draft.value.place ?? seen.place);
  $effect(() => {
    draft.value.place = moved(seen.place, place) ? $state.snapshot(place) : null;
  });

  const from = $derived(desk.county.category(seen.category));
  const others = $derived(desk.county.categories.filter((c) => !c.test && c.id !== seen.category));
  const to = $derived(others.find((c) => c.id === draft.value.category));

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    const { place, words } = $state.snapshot(draft.value);
    const reason = words.trim();
    draft.sent(desk.decide(seen, { kind: 'corrected', ...(to ? { category: to.id } : {}), ...(place ? { place } : {}), ...(reason ? { reason } : {}) }));
    close();
  }
</script>

<form onsubmit={submit}>
  <label>
    {say('dispatch.new.category')}
    <select bind:value={draft.value.category} data-first>
      <option value="">{say('correct.same', { category: categoryWords(from, seen.category) })}</option>
      {#each others as c (c.id)}<option value={c.id}>{categoryWords(c, c.id)}</option>{/each}
    </select>
  </label>
  <PlaceField county={desk.county} bind:place hint={placeHint(to ?? from, {})} />
  <label>{say('dispatch.reason')}<input bind:value={draft.value.words} maxlength="200" autocomplete="off" /></label>
  {#if to && calls(i, to) && !i.sealed && place.lon !== undefined}
    <Forecast {desk} query={`category=${to.id}&lon=${place.lon}&lat=${place.lat}`} rings={to.rings.slice(0, 1)} />
  {/if}
  <div class="foot">
    <div class="follows" aria-live="polite">
      {#if to}
        <p>{say('correct.grade', { grade: say(`grade.${to.grade}`) })}</p>
        {#each consequences(i, from, to) as key (key)}<p><strong>{say(key)}</strong></p>{/each}
      {:else if draft.value.place && i.alarm?.open}
        <p>{say('correct.moves')}</p>
      {/if}
    </div>
    <button type="submit" class="act" disabled={!to && !draft.value.place}>{say('correct.send')}</button>
  </div>
</form>

<style>
  /* What follows and the button stay in view when the map makes the form scroll. */
  .foot {
    position: sticky;
    bottom: 0;
    display: grid;
    gap: 8px;
    padding: 6px 0 4px;
    background: var(--ground);
  }
  input {
    scroll-margin-bottom: 160px; /* clear of the foot when it gets the focus */
  }
  .follows {
    display: grid;
    gap: 4px;
  }
</style>
