<script lang="ts">
  import type { Place, Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { Draft } from '../lib/outbox/draft.svelte';
  import { distance, pointOf } from '../lib/geo/geo';
  import Dialog from '../parts/Dialog.svelte';
  import { knownLandmarks } from '../words/spot';
  import { say } from '../words/words.svelte';
  import type { TeamMap } from './teammap.svelte';

  // Sets the meeting point by one touch: here, at a landmark, on the map, or in words alone. Words go with any of them.
  const { desk, incident: i, map, close, picking }: { desk: Desk; incident: Shown; map: TeamMap; close: () => void; picking?: (() => void) | undefined } = $props();

  /** How many landmarks are offered, and from how far around the search, in metres. */
  const [offered, within] = [4, 3_000];

  // The dialog keeps its incident.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`meeting.${i.id}`, { words: '' });
  const typed = $derived(draft.value.words.trim());
  const here = $derived(desk.own.exact);
  const landmarks = $derived.by(() => {
    const from = i.chase?.from ?? pointOf(i.place);
    if (!from) return [];
    const all = knownLandmarks(desk.county).map((l) => ({ ...l, far: distance(from, l.place) }));
    return all.filter((l) => l.far <= within).sort((a, b) => a.far - b.far).slice(0, offered);
  });

  const withWords = (at: Place, words: string): Place => ({ ...at, ...(words ? { words } : {}) });

  function set(place: Place | undefined): void {
    draft.sent(desk.do(i.id, { kind: 'meeting_set', ...(place ? { place } : {}) }));
    close();
  }

  function pick(): void {
    // The dialog is closed by the time of the tap.
    const [by, incident, words] = [desk, i.id, typed];
    map.begin({ for: 'meeting', set: (at) => draft.sent(by.do(incident, { kind: 'meeting_set', place: withWords(at, words) })) });
    picking?.();
    close();
  }

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    if (typed) set({ words: typed });
  }
</script>

<Dialog title={say('team.meeting.ask')} {close}>
  <form onsubmit={submit}>
    <div class="grid">
      {#if here}<button type="button" class="act" onclick={() => set(withWords(here, typed))}>{say('team.meeting.here')}</button>{/if}
      <button type="button" onclick={pick}>{say('team.meeting.map')}</button>
      {#each landmarks as l, k (k)}
        <button type="button" onclick={() => set(withWords(l.place, typed.includes(l.name) ? typed : `${l.name} ${typed}`.trim()))}>{l.name}</button>
      {/each}
    </div>
    <label>
      {say('team.meeting.words')} <span class="quiet">{say('team.meeting.words.hint')}</span>
      <input bind:value={draft.value.words} maxlength="100" autocomplete="off" />
    </label>
    {#if typed}<button type="submit">{say('team.meeting.words.only')}</button>{/if}
    {#if i.team?.meeting}<button type="button" class="plain" onclick={() => set(undefined)}>{say('team.meeting.remove')}</button>{/if}
  </form>
</Dialog>

<style>
  .grid {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px;
  }
  .grid button {
    min-height: 56px;
    padding: 4px 8px;
    line-height: 1.2;
  }
</style>
