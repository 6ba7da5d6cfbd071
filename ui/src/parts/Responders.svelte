<script lang="ts">
  import { clock } from '../lib/time/clock.svelte';
  import { byArrival, type Coming } from '../lib/geo/eta';
  import { policeRoles } from '../lib/session/session.svelte';
  import { arrivalWords } from '../words/positions';
  import { roleName } from '../words/roles.svelte';
  import { say } from '../words/words.svelte';
  import PersonChip from './PersonChip.svelte';

  // Who is coming, by time of arrival, and how many more are needed. Volunteers are shown by role.
  const { people, wanted = 0, plain = false }: {
    people: (Coming & { person?: string; name?: string; role?: string })[];
    /** How many more are needed. */
    wanted?: number;
    /** In a villager's words. */
    plain?: boolean;
  } = $props();

  /** How many are shown; the others are counted. */
  const maxShown = 6;
  const sorted = $derived(byArrival(people, clock.now));
</script>

<ul>
  {#each sorted.slice(0, maxShown) as p, n (p.person ?? n)}
    <li><PersonChip name={p.name ?? roleName(p.role ?? 'volunteer')} title={plain && p.name && p.role && policeRoles.includes(p.role) ? roleName(p.role) : ''} state={p.step === 'on_scene' || p.searches ? 'there' : p.step === 'accepted' ? 'agreed' : 'coming'}>{arrivalWords(p, clock.now, plain)}</PersonChip></li>
  {/each}
  {#if sorted.length > maxShown}<li class="quiet">+{sorted.length - maxShown}</li>{/if}
  {#if wanted > 0}<li class="quiet">{say('phone.wanted', { n: wanted })}</li>{/if}
</ul>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 8px;
  }
  li {
    max-width: 100%;
  }
</style>
