<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Shown } from '../lib/api/api';
  import { radiusOf } from '../lib/incident/chase';
  import { clock } from '../lib/time/clock.svelte';
  import { may } from '../lib/incident/decisions';
  import { distanceWords } from '../words/phrases';
  import { say } from '../words/words.svelte';
  import SeenSince from './SeenSince.svelte';
  import { metresFrom, reachFrom, shapeOf, stateOf } from './shapes';
  import type { TeamMap } from './teammap.svelte';

  // The sectors of a search for those who see them all: progress, a list, and for the leader and the desk the buttons that draw them.
  const { incident: i, map, stepped = false, children }: {
    incident: Shown;
    map: TeamMap;
    /** The page has LeaderStep, with the first division and the count. */
    stepped?: boolean;
    /** Stands between the progress and the buttons. */
    children?: Snippet;
  } = $props();

  /** A sighting this near to a sector belongs to it, in metres: borders run along roads, where people are seen. */
  const beside = 50;
  /** Sectors that reach this share of the ring's radius count as covering it. */
  const nearlyAll = 0.9;

  const draws = $derived(may(i, 'sectors_drawn'));
  const total = $derived(map.sectors.length);
  const counts = $derived((['searched', 'taken', 'free'] as const).map((state) => ({ state, n: map.sectors.filter((s) => stateOf(s) === state).length })));
  const from = $derived(i.chase?.from);
  const sightedOutside = $derived(from && !i.chase?.raise && map.sectors.every((s) => metresFrom(shapeOf(s.outline), from) > beside));
  const reach = $derived(from ? reachFrom(map.sectors, from) : Infinity);
  const ring = $derived(i.chase ? radiusOf(i.chase, clock.now) : 0);

  let tools = $state<HTMLElement>();
  $effect(() => {
    if (!map.toolsWanted || !tools) return;
    map.toolsWanted = false;
    tools.querySelector('button')?.focus({ preventScroll: true });
    tools.scrollIntoView({ block: 'center' });
  });
</script>

{#snippet draw()}
  <button type="button" class:plain={!total && !stepped} onclick={() => map.begin({ for: 'corners', corners: [] })}>{say('team.draw')}</button>
{/snippet}

{#if total}
  <section class="card" aria-label={say('team.sectors')}>
    <p>{#if !stepped}<strong>{say('team.progress', { n: counts[0]?.n ?? 0, total })}</strong>{/if} <span class="quiet">{say('team.progress.rest', { taken: counts[1]?.n ?? 0, free: counts[2]?.n ?? 0 })}</span></p>
    <div class="progress" aria-hidden="true">{#each counts as { state, n } (state)}{#if n}<span class={state} style:flex-grow={n}></span>{/if}{/each}</div>
    {@render children?.()}
    {#if draws}
      {#if !stepped}<SeenSince {map} />{/if}
      {#if sightedOutside}<p class="notice" role="status">{say('team.outside')}</p>
      {:else if reach < nearlyAll * ring}<p class="quiet small">{say('team.inner', { reach: distanceWords(reach), ring: distanceWords(ring) })}</p>{/if}
      {#if map.trouble}<p class="notice" role="alert">{map.trouble}</p>{/if}
      <div class="tools" bind:this={tools}>
        <button type="button" disabled={map.dividing} onclick={() => map.divide('anew')}>{say('team.divide.anew')}</button>
        <button type="button" disabled={map.dividing} onclick={() => map.divide('more')}>{say('team.divide.more')}</button>
        <button type="button" disabled={map.dividing} onclick={() => map.begin({ for: 'centre' })}>{say('team.divide.around')}</button>
        {@render draw()}
      </div>
    {/if}
    <details>
      <summary>{say('team.list')}</summary>
      <ul>
        {#each map.sectors as s (s.id)}
          <li>
            <button type="button" aria-pressed={s.id === map.chosen?.id} onclick={() => map.choose(s)}>
              <span class="swatch {stateOf(s)}"></span>
              <span><strong>{say('team.sector', { name: s.name })}</strong> {stateOf(s) === 'taken' ? say('team.state.taken', { who: map.words(s) }) : map.words(s)}</span>
            </button>
          </li>
        {/each}
      </ul>
    </details>
  </section>
{:else if draws && stepped}
  {@render draw()}
{:else if draws}
  {@render children?.()}
  {#if map.trouble}<p class="notice" role="alert">{map.trouble}</p>{/if}
  <div class="first">
    <button type="button" disabled={map.dividing} onclick={() => map.divide('anew')}>{say(map.dividing ? 'team.dividing' : 'team.divide')}</button>
    {@render draw()}
  </div>
{:else}
  {@render children?.()}
{/if}

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    padding: 12px 14px 0;
  }
  .small {
    font-size: 0.9em;
  }
  .progress {
    display: flex;
    gap: 2px;
    height: 12px;
  }
  .free {
    border: 1px solid var(--ink);
  }
  .taken {
    border: 3px solid var(--act);
    background: var(--chosen);
  }
  .searched {
    border: 1px solid var(--quiet);
    background: repeating-linear-gradient(135deg, var(--quiet) 0 1.5px, transparent 1.5px 5px);
  }
  .tools,
  ul {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 6px;
  }
  .tools button {
    padding: 4px;
    line-height: 1.2;
  }
  summary {
    font-weight: 700;
    line-height: 44px;
    cursor: pointer;
  }
  ul {
    padding-bottom: 12px;
  }
  li button {
    display: flex;
    align-items: center;
    gap: 8px;
    width: 100%;
    height: 100%;
    padding: 4px 8px;
    background: var(--ground);
    color: var(--ink);
    font-size: 15px;
    font-weight: 400;
    line-height: 1.2;
    text-align: left;
  }
  li strong {
    display: block;
  }
  li button[aria-pressed='true'] {
    box-shadow: inset 0 0 0 2px var(--act);
  }
  .swatch {
    flex: none;
    width: 18px;
    height: 18px;
  }
  .first {
    display: grid;
    grid-template-columns: 1fr auto;
    gap: 8px;
  }
  .first > :first-child {
    min-height: 56px;
    font-size: 1.2em;
    font-weight: 700;
  }
</style>
