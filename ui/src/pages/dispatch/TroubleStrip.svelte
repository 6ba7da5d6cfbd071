<script lang="ts">
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import type { County } from '../../lib/county/county.svelte';
  import { cellName, stationName } from '../../words/phrases';
  import { say, sayName } from '../../words/words.svelte';
  import { troubles, type Trouble } from './trouble';

  // Problems of the mesh, in plain words, with what still works.
  const { county }: { county: County } = $props();

  const all = $derived(troubles(county.mesh, county.meshBefore, county.cells, clock.now));

  function words(t: Trouble): string {
    switch (t.what) {
      case 'expelled':
        return say('dispatch.trouble.expelled', { station: t.station, time: timeOf(t.at, clock.now) });
      case 'disk.error':
        return say('dispatch.trouble.disk.error');
      case 'disk.low':
        return say('dispatch.trouble.disk.low', { n: Math.floor(t.free / 2 ** 20) });
      case 'leaderless':
        return say('dispatch.trouble.leaderless', { cell: cellName(county.cells, t.cell) });
      case 'stands':
        return say('dispatch.trouble.stands', { cell: cellName(county.cells, t.cell), why: t.why });
      case 'shortage':
        return say(`dispatch.trouble.short.${t.short}`, { where: t.at.map(shortAt).join(say('dispatch.trouble.short.and')) });
    }
  }

  function shortAt([station, ways]: [string, string[]]): string {
    const names = ways.map((way) => sayName('notifier', way)).join(say('dispatch.trouble.short.and'));
    return say('dispatch.trouble.short.at', { station: stationName(county.stations, station), ways: names });
  }
</script>

{#if all.length}
  <div role="status" aria-label={say('dispatch.trouble')}>
    <ul>
      {#each all as t (words(t))}
        <li><span aria-hidden="true">⚠</span> {words(t)}</li>
      {/each}
    </ul>
  </div>
{/if}

<style>
  div {
    padding: 4px 14px;
    background: var(--stale-ground);
    color: var(--stale-ink);
    border-bottom: 1px solid var(--stale);
  }
  li {
    padding: 2px 0;
  }
</style>
