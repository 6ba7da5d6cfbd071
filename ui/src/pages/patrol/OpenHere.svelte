<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { realFirst } from '../../lib/incident/drills';
  import { clock } from '../../lib/time/clock.svelte';
  import { say } from '../../words/words.svelte';
  import IncidentRow from './IncidentRow.svelte';
  import { standingOf } from './rows';

  // Whoever visits a village finds there what else is open in it, as far as he may see it.
  const { desk, incident: i, select }: { desk: Desk; incident: Shown; select: (id: string) => void } = $props();

  /** A round of a whole village has no grid, and the village's name as its words. */
  const village = $derived(desk.county.grids.grids.find((g) => g.id === i.place.grid)?.village ?? i.place.words);
  const grids = $derived([i.place.grid, ...desk.county.grids.grids.filter((g) => village && g.village === village).map((g) => g.id)]);
  const isHere = ({ place }: Shown): boolean => (place.grid ? grids.includes(place.grid) : Boolean(village && place.words?.startsWith(village)));
  const others = $derived(
    [...desk.county.incidents.values()].filter((o) => o.id !== i.id && isHere(o) && !isClosed(o)).sort((a, b) => realFirst(a, b) || a.grade - b.grade),
  );
</script>

<section aria-label={say('visit.open')}>
  <h2>{say('visit.open')}</h2>
  <ul class:card={others.length}>
    {#each others as o (o.id)}
      {@const standing = standingOf(o, desk.county.category(o.category), desk.session.person, undefined, clock.now)}
      <IncidentRow {desk} of={o} incident={o} task={undefined} {standing} select={() => select(o.id)} />
    {:else}<li class="quiet">{say('visit.none')}</li>{/each}
  </ul>
</section>

<style>
  h2 {
    margin-bottom: 6px;
    font-size: 17px;
  }
</style>
