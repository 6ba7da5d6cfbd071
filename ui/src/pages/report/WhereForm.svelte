<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isCoarse } from '../../lib/geo/fix';
  import { distanceWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import type { Reports } from './reports.svelte';

  // The place of the report: one line, and its correction on request. The page of a post asks for the village instead.
  // typed: the field for words is open from the start.
  const { desk, reports, readers, typed }: { desk: Desk; reports: Reports; readers: string; typed: boolean } = $props();
  // svelte-ignore state_referenced_locally
  const { where } = reports;
  let open = $state(Boolean(where.own || where.words));

  const station = $derived(desk.county.stationOf(reports.station));
  const stands = $derived(where.place?.words ?? (where.own ? say('report.position.on') : say('report.station', { station: station?.name ?? '' })));
  const grids = $derived([...desk.county.grids.grids, ...(desk.county.grids.unplaced ?? [])]);
  /** The station's own township comes first. */
  const townships = $derived([...new Set([station?.township, ...grids.map((g) => g.township)])].filter((t) => grids.some((g) => g.township === t)));

  function correct(): void {
    if (open) where.reset();
    open = !open;
  }
</script>

{#snippet words()}<label>{say('report.where')} <small class="quiet">{readers}</small><input bind:value={where.words} maxlength="200" autocomplete="off" /></label>{/snippet}

{#if !reports.asksVillage}
  {#if typed}{@render words()}{/if}
  <div class="where">
    <p>{say('kiosk.confirm.where')}：<strong>{stands}</strong></p>
    <button type="button" aria-expanded={open} onclick={correct}>{say(open ? 'report.asbefore' : 'report.elsewhere')}</button>
  </div>
{:else if !where.own}
  <label>
    <strong>{say('report.village')}</strong>
    <select bind:value={where.grid}>
      <option value="">{say('report.village.none')}</option>
      {#each townships as township (township)}
        <optgroup label={township}>
          {#each grids.filter((g) => g.township === township) as g (g.id)}<option value={g.id}>{desk.county.gridName(g.id)}</option>{/each}
        </optgroup>
      {/each}
    </select>
  </label>
{/if}
{#if (open && !typed) || reports.asksVillage}{@render words()}{/if}
{#if open || reports.asksVillage}
  {#if where.own}
    {const accuracy = $derived(where.own.radius ?? 0)}
    {const coarse = $derived(isCoarse({ at: 0, accuracy }))}
    <p class={coarse ? 'notice' : 'fine'} role="status">{coarse ? say('report.position.coarse', { distance: distanceWords(accuracy) }) : say('report.position.used')}</p>
  {:else if where.locates}
    <button type="button" disabled={where.asking} onclick={() => where.locate()}>{say(where.asking ? 'report.position.asking' : 'report.position')}</button>
    {#if where.failed}<p role="alert">{say('report.position.none')}</p>{/if}
  {/if}
{/if}

<style>
  .where {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .where p {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .where button {
    flex: none;
    max-width: 50%;
    padding: 4px 10px;
  }
  .fine {
    color: var(--fine);
    font-weight: 700;
  }
</style>
