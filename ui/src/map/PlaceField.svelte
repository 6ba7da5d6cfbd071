<script lang="ts">
  import { untrack } from 'svelte';
  import type { Place, Point } from '../lib/api/api';
  import type { County } from '../lib/county/county.svelte';
  import { pointOf } from '../lib/geo/geo';
  import CountyMap from './CountyMap.svelte';
  import { say, type Key } from '../words/words.svelte';
  import { certain, completed, fitted, matches, namedAt, namedPlaces, nameWords, positionOf, positionWords, textOf, withWords, type Named } from './places';

  // Where something is: by the name of a village, landmark or station, or by a pin. The form around the field cannot be
  // submitted until the place has a position, unless `unplaced` says what happens without one.
  let {
    county,
    place = $bindable(),
    hint = 'kiosk.seen',
    label = 'where.label',
    unplaced,
    first = false,
  }: {
    county: County;
    /** Position (WGS-84), grid and words, as a station accepts them; {} while nothing is chosen. */
    place: Place;
    /** Who will read the words, and what to write. */
    hint?: Key;
    label?: Key;
    unplaced?: Key;
    /** A dialog opens with the focus here. */
    first?: boolean;
  } = $props();

  const id = $props.id();
  const all = $derived(namedPlaces(county.grids, county.stations, county.planned));

  let input = $state<HTMLInputElement>();
  let text = $state('');
  let listing = $state(false);
  let active = $state(0);
  let mapOpen = $state(false);
  /** Where the position came from. Typing never moves a pin, and withdraws only a position that came from a name. */
  let source: 'given' | 'name' | 'pin' = 'given';
  /** What the given words named. The given position may be more exact than that, so more words do not move it. */
  let givenName: string | undefined;
  /** The place as this field last set it. */
  let own = '';

  const found = $derived(listing ? matches(text, all, county.grids) : []);
  const chosenWords = $derived(positionWords(place, all, county.grids));

  function set(position: Place): void {
    const next = withWords(position, text, all);
    own = JSON.stringify(next);
    place = next;
  }

  function typed(): void {
    listing = true;
    active = 0;
    const sure = certain(text, all, county.grids);
    // Where words alone will do, a position goes with the name that it was given by.
    const stays = sure ? sure.name === givenName : !(unplaced && givenName);
    if (source === 'pin' || (source === 'given' && stays)) return set(place);
    const before = namedAt(place, all);
    const stillMeant = before && matches(text, all, county.grids).includes(before);
    source = 'name';
    set(sure ? positionOf(sure, county.grids) : stillMeant ? place : {});
  }

  function pick(n: Named): void {
    text = completed(text, n);
    listing = false;
    source = 'name';
    set(positionOf(n, county.grids));
  }

  function pin(at: Point): void {
    text = fitted(text, at, all, county.grids);
    source = 'pin';
    set(positionOf(at, county.grids));
  }

  function keydown(e: KeyboardEvent): void {
    const match = found[active];
    if (e.isComposing || !match) return;
    if (e.key === 'ArrowDown') active = (active + 1) % found.length;
    else if (e.key === 'ArrowUp') active = (active + found.length - 1) % found.length;
    else if (e.key === 'Enter') pick(match);
    else if (e.key === 'Escape') listing = false;
    else return;
    e.preventDefault();
    e.stopPropagation();
  }

  // The form set the place: it opened with a draft or with an incident's place, or it was cleared.
  $effect(() => {
    if (JSON.stringify(place) === own) return;
    untrack(() => {
      own = JSON.stringify(place);
      text = textOf(place, all);
      source = 'given';
      givenName = certain(text, all, county.grids)?.name;
    });
  });

  $effect(() => input?.setCustomValidity(chosenWords || unplaced ? '' : say('where.missing')));
</script>

<div class="field">
  <label for="{id}-text">{say(label)} <small class="quiet">{say(hint)}</small></label>
  <div class="row">
    <input
      bind:this={input}
      bind:value={text}
      id="{id}-text"
      data-first={first || undefined}
      role="combobox"
      aria-autocomplete="list"
      aria-expanded={found.length > 0}
      aria-controls="{id}-list"
      aria-activedescendant={found[active] ? `${id}-${active}` : undefined}
      aria-describedby="{id}-chosen"
      placeholder={say('where.hint')}
      maxlength="200"
      autocomplete="off"
      oninput={typed}
      onkeydown={keydown}
      onblur={() => (listing = false)}
    />
    <button type="button" aria-expanded={mapOpen} onclick={() => (mapOpen = !mapOpen)}>{say('where.map')}</button>
    <div id="{id}-list" class="list" role="listbox" aria-label={say('where.matches')} hidden={!found.length}>
      {#each found as n, k (n)}
        <!-- The focus stays in the text, or the list would close before the click. -->
        <button type="button" id="{id}-{k}" role="option" tabindex="-1" aria-selected={k === active} onmousedown={(e) => e.preventDefault()} onclick={() => pick(n)}>
          {nameWords(n, county.grids)}
        </button>
      {/each}
    </div>
  </div>
  <p id="{id}-chosen" class={{ quiet: !chosenWords, chosen: chosenWords }} aria-live="polite">{chosenWords ? say('where.chosen', { place: chosenWords }) : say(unplaced ?? 'where.missing')}</p>
  {#if mapOpen}
    <div class="map"><CountyMap {county} incidents={[]} picking pin={pointOf(place)} tap={pin} select={() => undefined} /></div>
  {/if}
</div>

<style>
  .field {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 5px;
  }
  .row {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 8px;
  }
  .list {
    position: absolute;
    top: calc(100% + 2px);
    right: 0;
    left: 0;
    z-index: 2;
    padding: 4px;
    border: 1px solid var(--edge-field);
    border-radius: 12px;
    background: var(--raised);
    box-shadow: var(--lift);
  }
  .list button {
    display: block;
    width: 100%;
    border-radius: 8px;
    color: var(--ink);
    font-weight: 400;
    text-align: left;
  }
  .list button[aria-selected='false']:not(:hover) {
    background: none;
  }
  .list button[aria-selected='true'] {
    font-weight: 700;
  }
  .chosen {
    font-weight: 700;
  }
  .map {
    isolation: isolate;
    height: 260px;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: 12px;
  }
  .map :global(.leaflet-grab) {
    cursor: crosshair;
  }
</style>
