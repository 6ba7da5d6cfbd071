<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { realFirst } from '../../lib/incident/drills';
  import { say } from '../../words/words.svelte';
  import IncidentRow from './IncidentRow.svelte';

  // Whoever visits a village finds there what else is open in it, as far as he may see it.
  const { desk, incident: i, select }: { desk: Desk; incident: Shown; select: (id: string) => void } = $props();

  const others = $derived(
    [...desk.county.incidents.values()].filter((o) => o.id !== i.id && i.place.grid && o.place.grid === i.place.grid && !isClosed(o)).sort((a, b) => realFirst(a, b) || a.grade - b.grade),
  );
</script>

<section aria-label={say('visit.open')}>
  <h2>{say('visit.open')}</h2>
  {#each others as o (o.id)}<IncidentRow {desk} incident={o} select={() => select(o.id)} />{:else}<p class="quiet">{say('visit.none')}</p>{/each}
</section>

<style>
  h2 {
    margin-bottom: 6px;
    font-size: 17px;
  }
</style>
