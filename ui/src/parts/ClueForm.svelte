<script lang="ts" module>
  import { zh } from '../words/zh';

  /** The place of a clue whose maker cannot say where he is. Its words are stored, so they are in the county's language. */
  export const unplaced = { words: zh['clue.unplaced'] };
</script>

<script lang="ts">
  import type { Place, Shown } from '../lib/api/api';
  import { clock } from '../lib/time/clock.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { Draft } from '../lib/outbox/draft.svelte';
  import { compass } from '../lib/geo/geo';
  import { photoPlaceholder, voicePlaceholder } from '../lib/outbox/item';
  import { formatVoice } from '../lib/sound/voice';
  import PhotoInput from './PhotoInput.svelte';
  import VoiceInput from './VoiceInput.svelte';
  import { ageWords, headingWords, travels, travelWords } from '../words/phrases';
  import { say } from '../words/words.svelte';

  // Reports a clue: seen or not seen, where, when, and details. The input is kept until a station has accepted it.
  const { desk, incident: i, done, here, secondHand = false, seen: pressed }: {
    desk: Desk;
    incident: Pick<Shown, 'id' | 'place'>;
    done: () => void;
    /** The place of a screen without a position of its own. */
    here?: Place | undefined;
    /** The clue comes from another person, for example by telephone. */
    secondHand?: boolean;
    /** The initial choice. */
    seen?: boolean | undefined;
  } = $props();

  type Where = 'me' | 'place' | 'other';
  const draft = new Draft<{
    where: Where;
    spot: string;
    heading: string;
    towards: string;
    travel: '' | (typeof travels)[number];
    vehicle: string;
    ago: number;
    searched: number;
    words: string;
  }>(
    // The form belongs to one incident.
    // svelte-ignore state_referenced_locally
    `clue.${i.id}`,
    // svelte-ignore state_referenced_locally
    { where: !secondHand && (here ?? desk.own.place) ? 'me' : 'other', spot: '', heading: '', towards: '', travel: '', vehicle: '', ago: 0, searched: 100, words: '' },
  );
  const v = draft.value;
  // svelte-ignore state_referenced_locally
  let seen = $state(pressed);
  let photo = $state<Blob>();
  let voice = $state<Blob>();

  /** Choices of minutes ago and of metres searched: nobody types numbers in the street. */
  const minutes = [0, 2, 5, 10, 20, 30, 60, 120, 180, 360, 720];
  const around = [50, 100, 200, 500];

  const mine = $derived<Place | undefined>(desk.own.place ?? here);
  const place = $derived<Place>(v.where === 'other' ? called(v.spot.trim()) : v.where === 'me' ? (mine ?? unplaced) : bare(i.place));

  /** A place by name: a grid, or else words that the station looks up among the landmarks. */
  function called(name: string): Place {
    const grid = desk.county.grids.grids.find((g) => g.name === name);
    return grid ? { grid: grid.id } : name ? { words: name } : unplaced;
  }

  function bare(p: Place): Place {
    return p.lon !== undefined && p.lat !== undefined ? { lon: p.lon, lat: p.lat } : { ...p };
  }

  /** Suggestions for place names. */
  const names = $derived([...new Set([...(desk.county.grids.landmarks ?? []), ...desk.county.grids.grids].map((p) => p.name))]);

  function send(e: SubmitEvent): void {
    e.preventDefault();
    if (seen === undefined) return;
    const [words, towards, vehicle] = [v.words.trim(), v.towards.trim(), v.vehicle.trim()];
    const item = desk.do(i.id, {
      kind: 'clue',
      seen,
      place,
      seen_at: new Date(clock.now - v.ago * 60_000).toISOString(),
      ...(words ? { words } : {}),
      ...(seen && v.heading ? { heading: v.heading } : {}),
      ...(seen && towards ? { towards } : {}),
      ...(seen && v.travel ? { travel: v.travel } : {}),
      ...(seen && vehicle ? { vehicle } : {}),
      ...(seen ? {} : { searched: v.searched }),
      ...(photo ? { photo: photoPlaceholder } : {}),
      ...(voice ? { voice: voicePlaceholder } : {}),
    }, photo, voice);
    draft.sent(item);
    done();
  }
</script>

<form onsubmit={send} aria-label={say('patrol.clue')}>
  <div class="pair">
    <button type="button" aria-pressed={seen === true} onclick={() => (seen = true)}>{say('patrol.clue.seen')}</button>
    <button type="button" aria-pressed={seen === false} onclick={() => (seen = false)}>{say('patrol.clue.unseen')}</button>
  </div>
  <label>{say('patrol.clue.words')}<textarea rows="2" bind:value={v.words} maxlength="1000"></textarea></label>
  <PhotoInput bind:photo />
  {#if desk.county.knows(formatVoice)}<VoiceInput bind:voice />{/if}
  <fieldset>
    <legend>{say('patrol.clue.where')}</legend>
    <label><input type="radio" bind:group={v.where} value="me" disabled={!mine} /> {say(here ? 'clue.here' : 'patrol.clue.me')}</label>
    <label><input type="radio" bind:group={v.where} value="place" /> {say('patrol.clue.place')}</label>
    <label><input type="radio" bind:group={v.where} value="other" /> {say('clue.other')}</label>
    {#if v.where === 'other'}
      <label class="spot">{say('clue.spot')}<input bind:value={v.spot} required maxlength="100" list="spots" autocomplete="off" /></label>
    {/if}
  </fieldset>
  <datalist id="spots">
    {#each names as n (n)}<option value={n}></option>{/each}
  </datalist>
  <label>
    {say('clue.when')}
    <select bind:value={v.ago}>
      {#each minutes as n (n)}<option value={n}>{n > 60 ? say('age.ago', { age: ageWords(n * 60) }) : n ? say('clue.when.ago', { n }) : say('clue.when.now')}</option>{/each}
    </select>
  </label>
  {#if seen === false}
    <label>
      {say('clue.searched')}
      <select bind:value={v.searched}>
        {#each around as n (n)}<option value={n}>{say('clue.around', { n })}</option>{/each}
      </select>
    </label>
  {/if}
  {#if seen}
    <label>
      {say('clue.travel')}
      <select bind:value={v.travel}>
        <option value="">{say('clue.travel.none')}</option>
        {#each travels as t (t)}<option value={t}>{travelWords(t)}</option>{/each}
      </select>
    </label>
    <label>
      {say('patrol.clue.heading')}
      <select bind:value={v.heading}>
        <option value="">{say('patrol.clue.heading.none')}</option>
        {#each compass as c (c)}<option value={c}>{headingWords(c)}</option>{/each}
      </select>
    </label>
    <label>{say('clue.towards')}<input bind:value={v.towards} maxlength="100" list="spots" autocomplete="off" /></label>
    {#if v.travel !== 'foot' && v.travel !== 'slow_foot'}
      <label>{say('clue.vehicle')}<input bind:value={v.vehicle} maxlength="100" autocomplete="off" /></label>
    {/if}
  {/if}
  <button type="submit" class="act" disabled={seen === undefined}>{say('patrol.clue.send')}</button>
</form>

<style>
  form {
    display: flex;
    flex-direction: column;
    gap: 10px;
    padding: 12px;
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--panel);
  }
  .pair {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 10px;
  }
  .pair button {
    min-height: 60px;
    font-weight: 700;
  }
  .pair button[aria-pressed='true'] {
    box-shadow: inset 0 0 0 3px var(--act);
  }
  fieldset {
    margin: 0;
    padding: 4px 10px;
    border: 1px solid var(--line);
    border-radius: 8px;
  }
  fieldset label {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 44px;
  }
  fieldset .spot {
    flex-wrap: wrap;
  }
  input,
  select {
    scroll-margin-bottom: 80px;
  }
  .act {
    position: sticky;
    bottom: 0;
    min-height: 56px;
  }
</style>
