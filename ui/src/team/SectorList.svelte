<script lang="ts">
  import type { Sector, Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { openCalls } from '../lib/desk/support';
  import { ageOf, clock } from '../lib/time/clock.svelte';
  import { say } from '../words/words.svelte';
  import GiveSector from './GiveSector.svelte';
  import { lastMark, matchesOf } from './people';
  import { stateOf } from './shapes';
  import type { TeamMap } from './teammap.svelte';

  // The sectors of a search, those that lack somebody first. A row selects its sector on the map.
  const { desk, incident: i, map, chosen }: { desk: Desk; incident: Shown; map: TeamMap; chosen?: () => void } = $props();

  const order = ['free', 'support', 'taken', 'searched'] as const;
  const callers = $derived(openCalls(i, clock.now).map((s) => s.by));
  const matches = $derived(matchesOf(i, clock.now));
  const rows = $derived(map.sectors.map((sector) => ({ sector, ...describe(sector) })).sort((a, b) => order.indexOf(a.state) - order.indexOf(b.state)));

  function describe(s: Sector): { state: (typeof order)[number]; words: string } {
    const state = stateOf(s);
    if (state === 'free' || map.seenSince.includes(s)) return { state: 'free', words: map.words(s) };
    const mark = lastMark(i, (l) => l.body?.['sector'] === s.id && l.body['step'] === state);
    if (state === 'searched') return { state, words: mark ? say('team.state.searched.by', { who: desk.county.nameOf(mark.by) }) : map.words(s) };
    const caller = s.searchers?.findIndex((p) => callers.includes(p)) ?? -1;
    if (caller >= 0) return { state: 'support', words: say('team.state.support', { who: map.searchersOf(s)[caller] ?? '' }) };
    const n = mark ? Math.floor((ageOf(mark.at, clock.now) ?? 0) / 60) : 0;
    return { state, words: say(n > 0 ? 'team.state.taken.for' : 'team.state.taken', { who: map.words(s), n }) };
  }

  function choose(s: Sector): void {
    map.choose(s);
    chosen?.();
  }
</script>

<ul aria-label={say('team.list')}>
  {#each rows as { sector, state, words } (sector.id)}
    {const match = $derived(matches.find((m) => m.sector.id === sector.id))}
    <li class={{ wide: match ?? sector.given_to }}>
      <button type="button" class="plain" aria-pressed={sector.id === map.chosen?.id} onclick={() => choose(sector)}>
        <strong>{say('team.sector', { name: sector.name })}</strong> <span class={state}>{words}</span>
      </button>
      {#if match}<GiveSector {desk} incident={i.id} {match} label={say('team.give.to', { name: match.name })} />{/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(11.5em, 1fr));
    gap: 0 6px;
  }
  .wide {
    display: flex;
    grid-column: 1 / -1;
  }
  button {
    display: flex;
    align-items: center;
    gap: 4px;
    width: 100%;
    padding: 0;
    border-radius: 8px;
    color: var(--ink);
    font-weight: 400;
    line-height: 1.25;
    text-align: left;
    outline-offset: -3px;
  }
  button[aria-pressed='true'] {
    background: var(--chosen);
  }
  strong {
    flex: none;
    min-width: 3.2em;
  }
  .free {
    color: var(--g2);
  }
  .support {
    color: var(--g1);
  }
  .taken {
    color: var(--quiet);
  }
  .searched {
    color: var(--fine);
  }
</style>
