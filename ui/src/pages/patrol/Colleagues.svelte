<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import { colleagueName, colleaguesOf, type Near, nearestFirst } from '../../lib/county/colleagues';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isGood } from '../../lib/geo/fix';
  import { bearingWords, distanceWords } from '../../words/phrases';
  import { fixWords } from '../../words/positions';
  import { say } from '../../words/words.svelte';
  import { nearMetres, placeOf } from '../../lib/desk/where';

  // The people on the map in words, the nearest first.
  const { desk, names, incident }: { desk: Desk; incident?: Shown; /** The viewer may look names up. */ names: boolean } = $props();

  /** How many are listed until the person asks for all. */
  const few = 3;

  let all = $state(false);
  const people = $derived(nearestFirst(colleaguesOf(desk.county, names, incident), placeOf(desk)));
  const listed = $derived(all ? people : people.filter((p, k) => k < few || p.leads));

  function wayWords({ way }: Near): string {
    if (!way) return '';
    return way.metres < nearMetres ? say('colleagues.beside') : `${bearingWords(way.bearing)} ${distanceWords(way.metres)}`;
  }
</script>

{#if people.length}
  <section aria-label={say('colleagues.title')}>
    <h2>{say('colleagues.title')}</h2>
    <ul>
      {#each listed as p (p.position.person)}
        <li>
          <strong>{colleagueName(p) || say('name.person')}</strong>
          <span class="figures">{wayWords(p)}</span>
          {#if !isGood(p.position, clock.now) || p.position.by_hand}<span class="doubt">{fixWords(p.position, clock.now)}</span>{/if}
        </li>
      {/each}
    </ul>
    {#if all || listed.length < people.length}
      <button type="button" class="plain" aria-expanded={all} onclick={() => (all = !all)}>{all ? say('colleagues.few') : say('colleagues.all', { n: people.length })}</button>
    {/if}
  </section>
{/if}

<style>
  h2 {
    margin: 12px 0 4px;
    font-size: inherit;
    color: var(--quiet);
  }
  li {
    padding: 2px 0;
    overflow-wrap: anywhere;
  }
  .doubt {
    color: var(--stale);
  }
</style>
