<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import type { Travel } from '../../lib/geo/eta';
  import { dispatchRoles, has, policeRoles } from '../../lib/session/session.svelte';
  import { say } from '../../words/words.svelte';
  import { ownArrival } from './route.svelte';

  // How this person travels to the incident. The phone remembers it for the next alarm.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const travels = $derived<Travel[]>(has(desk.session.person, [...policeRoles, ...dispatchRoles]) ? ['foot', 'e_trike', 'car'] : ['foot', 'e_trike']);
  const chosen = $derived(ownArrival(desk, i)?.travel ?? desk.own.travel);

  function choose(travel: Travel): void {
    desk.own.setTravel(travel);
    desk.tellTravel(i.id);
  }
</script>

<div role="group" aria-label={say('kind.travel_chosen')}>
  {#each travels as travel (travel)}
    <button type="button" aria-pressed={travel === chosen} onclick={() => choose(travel)}>{say(`phone.travel.${travel}`)}</button>
  {/each}
</div>

<style>
  div {
    display: grid;
    grid-auto-flow: column;
    gap: 8px;
  }
  [aria-pressed='true'] {
    background: var(--ink);
    color: var(--ground);
  }
</style>
