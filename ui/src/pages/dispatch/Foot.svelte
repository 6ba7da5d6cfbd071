<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say } from '../../words/words.svelte';
  import StationStrip from './StationStrip.svelte';
  import UnitBoard from './UnitBoard.svelte';

  // One line about people and stations; each part opens a panel above.
  const { desk, show }: { desk: Desk; show: (incident: string) => void } = $props();

  let open = $state<'people' | 'stations'>();
  const toggle = (which: 'people' | 'stations'): void => void (open = open === which ? undefined : which);
  const count = (...states: string[]): number => desk.county.units.filter((u) => states.includes(u.state)).length;
  const alive = $derived(desk.county.stations.filter((s) => s.alive).length);
</script>

<div class="foot">
  {#if open === 'people'}<div class="panel"><UnitBoard {desk} {show} /></div>{/if}
  {#if open === 'stations'}<div class="panel"><StationStrip {desk} /></div>{/if}
  <button type="button" class="plain" title={say('board.who')} aria-expanded={open === 'people'} onclick={() => toggle('people')}>
    <strong>{say('desk.foot.people')}</strong>
    {say('board.count', { free: count('free'), out: count('out', 'on_scene'), off: count('off') })}
  </button>
  <button type="button" class="plain" class:dead={alive < desk.county.stations.length} aria-expanded={open === 'stations'} onclick={() => toggle('stations')}>
    {say('desk.foot.stations', { n: alive, all: desk.county.stations.length })}
  </button>
</div>

<style>
  .foot {
    position: relative;
    display: flex;
    gap: 8px;
    padding: 0 10px;
    border-top: 1px solid var(--line);
  }
  button {
    color: var(--quiet);
    font-weight: 500;
  }
  .dead {
    color: var(--stale);
    font-weight: 700;
  }
  .panel {
    position: absolute;
    z-index: 1500;
    right: 0;
    bottom: 100%;
    left: 0;
    background: var(--raised);
    box-shadow: var(--lift);
  }
</style>
