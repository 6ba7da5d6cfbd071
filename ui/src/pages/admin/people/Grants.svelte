<script lang="ts">
  import type { Grant } from '../../../lib/api/api';
  import { dayOf, fromInput, plusDays } from '../../../lib/time/times';
  import { departments, roleName, rolesOfCounty } from '../../../words/roles.svelte';
  import { say } from '../../../words/words.svelte';
  import type { Branch } from '../tree';

  // A person's roles, each with its area and period. Most are countywide and permanent.
  let { grants = $bindable(), areas, home, fixed = false }: {
    grants: Grant[];
    areas: Branch[];
    /** The person's station. Its village is offered first, and an informant may belong to its streets. */
    home: string;
    /** They are the admin's own, and the county lets nobody change those. */
    fixed?: boolean;
  } = $props();

  const roles = [
    'volunteer', 'informant', 'grid_worker', 'grid_leader', 'village_cadre', 'mediator', 'guard', 'enterprise_manager', 'reporter',
    'officer', 'auxiliary_police', 'dispatcher', 'township_centre', 'county_centre', 'department_desk', 'follow_up_caller', 'auditor', 'admin',
  ];

  /** Days are stored as midnights; the last day is included. */
  function set(g: Grant, end: 'from' | 'until', day: string): void {
    if (!day) {
      if (end === 'from') delete g.from;
      else delete g.until;
      return;
    }
    g[end] = plusDays(fromInput(day), end === 'until' ? 1 : 0).toISOString();
  }

  function place(g: Grant, area: string): void {
    if (area) g.area = area;
    else delete g.area;
  }

  /** A role has a grant for each of its areas, and the last one offers more. An informant has streets instead. */
  const offersMore = (g: Grant, k: number): boolean =>
    Boolean(g.area) && !['admin', 'informant'].includes(g.role) && !grants.slice(k + 1).some((later) => later.role === g.role);
  const isHeld = (g: Grant, a: Branch): boolean => grants.some((held) => held.role === g.role && held.area === a.id);
  const isNear = (a: Branch): boolean => Boolean(a.village?.stations?.includes(home));
  const isOffered = (g: Grant, a: Branch): boolean => a.kind !== 'street' || a.id === g.area || (g.role === 'informant' && isNear(a));

  function addArea(g: Grant, choice: HTMLSelectElement): void {
    const area = choice.value;
    choice.value = '';
    grants = grants.flatMap((held) => (held === g ? [g, { ...g, area }] : [held]));
  }

  const shown = (at: string | undefined, end: boolean): string => (at ? dayOf(Date.parse(at) - (end ? 1 : 0)) : '');
</script>

{#snippet options(offered: Branch[])}
  {#each offered.filter(isNear) as a (a.id)}<option value={a.id}>{a.label}</option>{/each}
  {#each new Set(offered.map((a) => a.township)) as township (township)}
    <optgroup label={township}>
      {#each offered.filter((a) => a.township === township && !isNear(a)) as a (a.id)}<option value={a.id}>{a.label}</option>{/each}
    </optgroup>
  {/each}
{/snippet}

<fieldset disabled={fixed}>
  <legend>{say('person.roles')}</legend>
  {#each grants as g, k (k)}
    <div class="grant" role="group" aria-label={roleName(g.role)}>
      <label>
        <span>{say('grant.role')}</span>
        <select bind:value={g.role}>
          {#each [...roles, ...rolesOfCounty().map((r) => r.id)] as r (r)}<option value={r}>{roleName(r)}</option>{/each}
        </select>
      </label>
      {#if g.role !== 'admin'}
        <label>
          <span>{say('grant.area')}</span>
          <select value={g.area ?? ''} onchange={(e) => place(g, e.currentTarget.value)}>
            <option value="">{say('geo.everyone')}</option>
            {#if g.area && !areas.some((a) => a.id === g.area)}<option value={g.area}>{say('streets.area.gone')}</option>{/if}
            {@render options(areas.filter((a) => isOffered(g, a)))}
          </select>
        </label>
      {/if}
      <label><span>{say('grant.from')}</span><input type="date" value={shown(g.from, false)} onchange={(e) => set(g, 'from', e.currentTarget.value)} /></label>
      <label><span>{say('grant.until')}</span><input type="date" value={shown(g.until, true)} onchange={(e) => set(g, 'until', e.currentTarget.value)} /></label>
      <button type="button" class="plain" disabled={grants.length === 1} aria-label={say('grant.remove', { role: roleName(g.role) })} onclick={() => (grants = grants.filter((x) => x !== g))}>✕</button>
      {#if offersMore(g, k)}
        <select class="another" aria-label={say('grant.village')} onchange={(e) => addArea(g, e.currentTarget)}>
          <option value="">{say('grant.village')}</option>
          {@render options(areas.filter((a) => isOffered(g, a) && !isHeld(g, a)))}
        </select>
      {/if}
    </div>
  {/each}
  <button type="button" onclick={() => (grants = [...grants, { role: 'volunteer' }])}>{say('grant.add')}</button>
  {#if departments().some((d) => grants.some((g) => g.role === d.id))}<p class="quiet">{say('grant.department')}</p>{/if}
  {#if fixed}<p class="quiet">{say('person.roles.fixed')}</p>{/if}
</fieldset>

<style>
  .grant button {
    grid-column: -2;
  }
  .another {
    grid-column: 1 / span 2;
  }
  fieldset,
  .grant input {
    min-width: 0;
  }
  legend {
    margin-bottom: 6px;
  }
  .grant {
    display: grid;
    grid-template-columns: repeat(4, minmax(0, 1fr)) 44px;
    align-items: end;
    gap: 8px;
    margin-bottom: 10px;
    padding-bottom: 10px;
    border-bottom: 1px solid var(--line);
  }
  .grant span {
    color: var(--quiet);
    font-size: 0.85em;
  }
  .grant input,
  .grant select {
    margin-top: 2px;
  }
  @media (max-width: 800px) {
    .grant {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
</style>
