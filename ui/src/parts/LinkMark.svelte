<script lang="ts">
  import { ageOf, clock } from '../lib/time/clock.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { ageWords } from '../words/phrases';
  import { say } from '../words/words.svelte';

  // The connection's state, station, and the age of the last frame.
  const { desk }: { desk: Desk } = $props();

  const word = $derived(
    desk.feed.state === 'up' ? say(desk.page === 'patrol' && desk.county.cutOff ? 'link.alone' : 'link.up') : desk.feed.state === 'connecting' ? say('link.connecting') : say('link.down'),
  );
  const station = $derived(desk.county.stationName(desk.county.station));
  const age = $derived((clock.now, ageOf(desk.feed.lastMessageAt, Date.now())));
</script>

<span class="mark figures" class:up={desk.feed.state === 'up'} role="status" aria-live="off">
  <svg viewBox="0 0 16 16" aria-hidden="true">
    {#if desk.feed.state === 'up'}<path d="m2.5 8.5 3.6 3.6 7.4-8" />{:else}<path d="M3 3l10 10M13 3 3 13" />{/if}
  </svg>
  {word}{#if station}<span class="at">{station}</span>{/if}
  {#if desk.feed.lastMessageAt}<span class="quiet">{say('link.age', { age: ageWords(age) })}</span>{/if}
</span>

<style>
  .mark {
    display: inline-flex;
    align-items: center;
    gap: 5px;
    min-width: 0;
    color: var(--stale);
    font-weight: 600;
    white-space: nowrap;
  }
  .up {
    color: var(--fine);
  }
  .at {
    color: var(--ink);
    font-weight: 400;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  svg {
    flex: none;
    width: 1em;
    height: 1em;
    fill: none;
    stroke: currentColor;
    stroke-width: 2.4;
  }
  .mark .quiet {
    flex: none;
    font-weight: 400;
    min-width: 4em;
  }
</style>
