<script lang="ts">
  import { clock } from '../lib/time/clock.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { Draft } from '../lib/outbox/draft.svelte';
  import { newID } from '../lib/browser/ids';
  import { dayOf, fromInput, plusDays } from '../lib/time/times';
  import LengthLimit from '../parts/LengthLimit.svelte';
  import { say } from '../words/words.svelte';
  import { endAfter, lastDayWords } from './days';

  // A notice and its last day.
  const { desk, village, atPost }: { desk: Desk; village: string; /** the page is that of a post or centre */ atPost: boolean } = $props();

  /** The usual last days, counted from today, and the furthest that a station takes. */
  const [spans, furthest] = [{ today: 0, tomorrow: 1, week: 6, month: 29 }, 88];
  type Span = keyof typeof spans | 'other';

  const draft = new Draft('bulletin.notice', { words: '', span: 'week' as Span, day: '' });
  const v = draft.value;
  const until = $derived(v.span !== 'other' ? endAfter(clock.now, spans[v.span]) : v.day ? plusDays(fromInput(v.day), 1) : undefined);

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    if (until) draft.sent(desk.outbox.put(newID(), `/v1/bulletins/${village}/notices`, { kind: 'published', words: v.words.trim(), until: until.toISOString() }));
  }
</script>

<form onsubmit={submit}>
  <label>
    {say('bulletin.words')} <small class="quiet">{say(atPost ? 'bulletin.words.post' : 'bulletin.words.why')}</small>
    <textarea rows="3" bind:value={v.words} required></textarea><LengthLimit text={v.words} most={300} />
  </label>
  <fieldset>
    <legend>{until ? say('bulletin.until', { day: lastDayWords(until, clock.now) }) : say('bulletin.day')}</legend>
    {#each [...Object.keys(spans), 'other'] as Span[] as span (span)}
      <label class="choice"><input type="radio" name="span" value={span} bind:group={v.span} /> {say(`bulletin.for.${span}`)}</label>
    {/each}
  </fieldset>
  {#if v.span === 'other'}
    <label>{say('bulletin.day')} <input type="date" bind:value={v.day} min={dayOf(clock.now)} max={dayOf(plusDays(clock.now, furthest))} required /></label>
  {/if}
  <button type="submit" class="act">{say('bulletin.post')}</button>
</form>

<style>
  fieldset {
    display: flex;
    flex-wrap: wrap;
    gap: 0 16px;
  }
  .choice {
    gap: 6px;
  }
  .act {
    min-height: 56px;
  }
</style>
