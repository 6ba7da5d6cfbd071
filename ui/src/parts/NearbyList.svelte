<script lang="ts">
  import type { NearbyLandmark, Point } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { bearing, distance } from '../lib/geo/geo';
  import { lastApp, mapLink } from '../lib/geo/mapapps';
  import { nearbyOf, nearbyShapes, type Located } from '../lib/desk/nearby.svelte';
  import { bearingWords, distanceWords } from '../words/phrases';
  import { say } from '../words/words.svelte';

  // The nearest hydrant, pond and defibrillator that fit an incident, a line each.
  const { desk, incident, here, brief = false, first = false, only }: {
    desk: Desk;
    incident: Located;
    /** Where the reader stands, if that is known. */
    here?: Point | undefined;
    /** Without the next nearest and without links. */
    brief?: boolean;
    /** Only the first line, for a page that has the whole list further down. */
    first?: boolean;
    /** The one kind to show. */
    only?: NearbyLandmark['kind'];
  } = $props();

  /** Below this distance a direction from the reader means nothing, in metres. */
  const beside = 20;

  const nearby = nearbyOf(() => desk, () => incident);
  const all = $derived((nearby.value?.landmarks ?? []).filter((l) => !only || l.kind === only));
  const nearest = $derived(all.filter((l, k) => (first ? k === 0 : l.kind !== all[k - 1]?.kind)));
  let more = $state(false);

  function nameOf(l: NearbyLandmark): string {
    const kind = say(`nearby.${l.kind}`);
    return l.name?.includes(kind) ? l.name : [kind, l.name].filter(Boolean).join(' · ');
  }

  function fromPlace(l: NearbyLandmark): string {
    const from = say(nearby.value?.seen ? 'nearby.from.seen' : 'nearby.from.scene');
    if (l.metres === undefined) return say('nearby.around', { from });
    return say(nearby.value?.rough ? 'nearby.about' : 'nearby.far', { from, distance: distanceWords(l.metres), bearing: bearingWords(l.bearing ?? 0) });
  }

  /** A defibrillator is fetched on the way, and an uncertain place gives no distance. */
  function fromReader(l: NearbyLandmark): string {
    if (!here || (l.kind !== 'aed' && l.metres !== undefined)) return '';
    const metres = distance(here, l.place);
    return metres < beside ? say('nearby.beside') : say('nearby.you', { distance: distanceWords(metres), bearing: bearingWords(bearing(here, l.place)) });
  }
</script>

{#if all.length}
  <div class="nearby" role={first ? 'note' : 'group'} aria-label={say('nearby.title')}>
    {#if incident.chase && all.some((l) => l.kind === 'pond')}<p class="quiet">{say('nearby.search')}</p>{/if}
    <ul>
      {#each more ? all : nearest as l, k (k)}
        <li>
          <svg class={l.kind} viewBox="0 0 24 24" aria-hidden="true"><path d={nearbyShapes[l.kind]} fill-rule="evenodd" /></svg>
          <span class="what"><strong>{nameOf(l)}</strong> <span class="far">{[fromPlace(l), fromReader(l)].filter(Boolean).join(' · ')}</span></span>
          {#if !brief}
            <!-- The link's title goes to the app's maker, so it says nothing of the incident. -->
            <a href={mapLink(lastApp(), l.place, say('navigate.there'))} target="_blank" rel="noopener noreferrer" aria-label={say('nearby.go.to', { name: nameOf(l) })}>{say('nearby.go')}</a>
          {/if}
        </li>
      {/each}
    </ul>
    {#if !brief && all.length > nearest.length}
      <button type="button" class="plain" aria-expanded={more} onclick={() => (more = !more)}>{more ? say('nearby.fewer') : say('nearby.more', { n: all.length - nearest.length })}</button>
    {/if}
  </div>
{/if}

<style>
  ul {
    display: grid;
    gap: 6px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: flex;
    align-items: center;
    gap: 10px;
  }
  svg {
    flex: none;
    width: 1.5em;
    height: 1.5em;
  }
  .hydrant {
    fill: var(--g2);
  }
  .pond {
    fill: var(--g3);
  }
  .aed {
    fill: var(--fine);
  }
  .what {
    flex: 1;
    min-width: 0;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  strong {
    margin-right: 0.3em;
  }
  .far {
    display: inline-block;
  }
  a {
    flex: none;
    display: inline-flex;
    align-items: center;
    justify-content: center;
    min-width: 44px;
    min-height: 44px;
    font-weight: 600;
  }
  button {
    padding: 8px 0;
  }
</style>
