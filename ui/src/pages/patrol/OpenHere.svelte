<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { realFirst } from '../../lib/incident/drills';
  import { has } from '../../lib/session/session.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import { whereWords } from '../../lib/desk/where';
  import Written from '../../parts/Written.svelte';
  import { cardWords } from '../../words/cards.svelte';
  import { say } from '../../words/words.svelte';
  import IncidentRow from './IncidentRow.svelte';
  import { standingOf } from './rows';

  // Whoever visits a village finds there what else is open in it, as far as he may see it.
  const { desk, incident: i, select }: { desk: Desk; incident: Shown; select: (id: string) => void } = $props();

  /** A round of a whole village has no grid, and the village's name as its words. */
  const village = $derived(desk.county.grids.grids.find((g) => g.id === i.place.grid)?.village ?? i.place.words);
  const grids = $derived([i.place.grid, ...desk.county.grids.grids.filter((g) => village && g.village === village).map((g) => g.id)]);
  const isHere = ({ place }: Shown): boolean => (place.grid ? grids.includes(place.grid) || desk.county.gridName(place.grid) === village : Boolean(village && place.words?.startsWith(village)));
  const others = $derived(
    [...desk.county.incidents.values()].filter((o) => o.id !== i.id && isHere(o) && !isClosed(o)).sort((a, b) => realFirst(a, b) || a.grade - b.grade),
  );

  /** What an auxiliary officer reads only during his round. No frame carries it, so it is asked for every minute. */
  let lent = $state.raw<Shown[]>([]);
  const listed = $derived(lent.filter((o) => !others.some((known) => known.id === o.id)));
  const round = $derived(has(desk.session.person, ['auxiliary_police']) ? i.id : '');
  const minute = $derived(Math.floor(clock.now / 60_000));
  $effect(() => {
    void [minute, desk.feed.state];
    if (round) void desk.client.get<Shown>(`/v1/incidents/${round}`).then((his) => (lent = his.open_here ?? []), () => undefined);
  });
</script>

<section aria-label={say('visit.open')}>
  <h2>{say('visit.open')}</h2>
  <ul class={{ card: others.length + listed.length }}>
    {#each others as o (o.id)}
      {const standing = $derived(standingOf(o, desk.county.category(o.category), desk.session.person, undefined, clock.now))}
      <IncidentRow {desk} of={o} incident={o} task={undefined} {standing} select={() => select(o.id)} />
    {/each}
    {#each listed as o (o.id)}<li class="lent"><b><Written text={o.mine?.note ?? cardWords(o.card.what)} /></b> <span class="quiet">{whereWords(desk, o.place)}</span></li>{/each}
    {#if !others.length && !listed.length}<li class="quiet">{say('visit.none')}</li>{/if}
  </ul>
</section>

<style>
  h2 {
    margin-bottom: 6px;
    font-size: 17px;
  }
  .lent {
    padding: 10px 16px;
  }
</style>
