<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { confirmedFirst } from '../../lib/incident/confirmed';
  import { realFirst } from '../../lib/incident/drills';
  import { distance, pointOf } from '../../lib/geo/geo';
  import { hearsNoAlarm, isReviewer } from '../../lib/county/groups';
  import { clock } from '../../lib/time/clock.svelte';
  import { isCommitted, isOver, participationOf, referredToMe } from '../../lib/incident/participation';
  import { departmentNews, isAskedOf } from '../../lib/incident/village';
  import { categoryWords } from '../../words/phrases';
  import { say, type Key } from '../../words/words.svelte';
  import IncidentRow from './IncidentRow.svelte';

  // All incidents of the map as a list: the person's own first, and of these what the village asks of him, then the village's
  // others, then those nearby, then the rest.
  const { desk, incidents, select }: { desk: Desk; incidents: Shown[]; select: (id: string) => void } = $props();

  const nearMetres = 3000;
  const me = $derived(desk.own.at ?? desk.county.stationOf(desk.session.person?.home ?? desk.session.station)?.place);

  function far(i: Shown): number {
    const at = pointOf(i.place);
    return me && at ? distance(me, at) : Infinity;
  }

  const isAsked = (i: Shown): boolean => isAskedOf(i, desk.session.person, clock.now);
  const isMine = (i: Shown): boolean => isAsked(i) || (isCommitted(participationOf(i, desk.session.person?.id)) && !isOver(i, desk.session.person?.id));

  const waitsForMe = (i: Shown): boolean => isAsked(i) || (isMine(i) && Boolean(departmentNews(i)));
  /** The earliest deadline first, and last what has none. */
  const dueOf = (i: Shown): number => Date.parse(referredToMe(i)?.due ?? '') || Number.MAX_SAFE_INTEGER;

  const sorted = $derived([...incidents].sort((a, b) => realFirst(a, b) || a.grade - b.grade || confirmedFirst(a, b) || far(a) - far(b)));
  const isOffered = (i: Shown): boolean => !isMine(i) && Boolean(i.offered);
  const isReferred = (i: Shown): boolean => !isMine(i) && Boolean(referredToMe(i));
  const isOther = (i: Shown): boolean => !isMine(i) && !i.offered && !isReferred(i);
  const groups = $derived<{ name: Key; rows: Shown[] }[]>([
    { name: 'patrol.mine', rows: [...sorted.filter(waitsForMe), ...sorted.filter((i) => isMine(i) && !waitsForMe(i))] },
    { name: 'refer.mine', rows: sorted.filter(isReferred).sort((a, b) => dueOf(a) - dueOf(b)) },
    { name: 'village.title', rows: sorted.filter(isOffered) },
    { name: 'patrol.near', rows: sorted.filter((i) => isOther(i) && far(i) <= nearMetres) },
    { name: 'patrol.rest', rows: sorted.filter((i) => isOther(i) && far(i) > nearMetres) },
  ]);
  const asked = $derived(sorted.filter(waitsForMe).map((i) => categoryWords(desk.county.category(i.category), i.category)));
</script>

<!-- Without a sound, but screen readers say it. -->
<p class="hidden" role="status">{asked.length ? say('village.new', { what: asked.join(say('village.and')) }) : ''}</p>
{#each groups as g (g.name)}
  {#if g.rows.length}
    <section aria-label={say(g.name)}>
      <h2>{say(g.name)}</h2>
      <ul>
        {#each g.rows as i (i.id)}
          <li><IncidentRow {desk} incident={i} select={() => select(i.id)} /></li>
        {/each}
      </ul>
    </section>
  {/if}
{/each}
{#if desk.feed.state !== 'up'}<p class="none quiet">{say('patrol.unknown')}</p>
{:else if !incidents.length && !isReviewer(desk.session.person, desk.county.categories)}<p class="none quiet">{say(hearsNoAlarm(desk.session.person, desk.county.categories) ? 'group.none' : 'patrol.none')}</p>{/if}

<style>
  h2 {
    margin: 8px 0 4px;
    font-size: 14px;
    color: var(--quiet);
  }
  .none {
    padding: 24px 0;
    text-align: center;
  }
</style>
