<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { radiusOf } from '../lib/incident/chase';
  import { may } from '../lib/incident/decisions';
  import { clock } from '../lib/time/clock.svelte';
  import Dialog from '../parts/Dialog.svelte';
  import { distanceWords } from '../words/phrases';
  import { say } from '../words/words.svelte';
  import SectorList from './SectorList.svelte';
  import { metresFrom, reachFrom, shapeOf, stateOf } from './shapes';
  import type { TeamMap } from './teammap.svelte';

  // How far a search has come, and one button for all that changes its sectors. A phone has their list behind that button too.
  const { desk, incident: i, map }: { desk: Desk; incident: Shown; map: TeamMap } = $props();

  /** A sighting this near to a sector belongs to it, in metres: borders run along roads, where people are seen. */
  const beside = 50;
  /** Sectors that reach this share of the ring's radius count as covering it. */
  const nearlyAll = 0.9;

  const phone = $derived(desk.page === 'patrol');
  const draws = $derived(may(i, 'sectors_drawn'));
  const total = $derived(map.sectors.length);
  const free = $derived(map.sectors.filter((s) => stateOf(s) === 'free').length);
  const progress = $derived(say('team.progress', { n: map.sectors.filter((s) => s.searched).length, total }));
  const from = $derived(i.chase?.from);
  const sightedOutside = $derived(total > 0 && from && !i.chase?.raise && map.sectors.every((s) => metresFrom(shapeOf(s.outline), from) > beside));
  const reach = $derived(from ? reachFrom(map.sectors, from) : Infinity);
  const ring = $derived(i.chase ? radiusOf(i.chase, clock.now) : 0);
  const seenIn = $derived(map.seenSince[0]);
  const title = $derived(say(draws ? 'team.tools' : 'team.list'));
  let open = $state(false);

  const draw = (): void => map.begin({ for: 'corners', corners: [] });
  const tools = [
    ['team.divide.anew', () => map.divide('anew')],
    ['team.divide.more', () => map.divide('more')],
    ['team.divide.around', () => map.begin({ for: 'centre' })],
    ['team.draw', draw],
  ] as const;

  function use(tool: () => unknown): void {
    open = false;
    tool();
  }
</script>

{#if draws && map.trouble}<p class="notice" role="alert">{map.trouble}</p>
{:else if draws && seenIn}
  <div class="notice" role="status">
    <p>{say('team.seen_since', { name: seenIn.name })}</p>
    <button type="button" onclick={() => map.searchAgain(seenIn)}>{say('team.again')}</button>
  </div>
{:else if draws && sightedOutside}
  <div class="notice" role="status">
    <p>{say('team.outside')}</p>
    <button type="button" disabled={map.dividing} onclick={() => map.divide('anew')}>{say('team.divide.anew')}</button>
  </div>
{/if}
{#if total}
  <div class="foot">
    {#if phone && free}<p class="lacks">{say('team.free', { n: free })}</p>{:else}<p class="quiet">{progress}</p>{/if}
    {#if draws || phone}<button type="button" class="plain" aria-haspopup="dialog" onclick={() => (open = true)}>{title}</button>{/if}
  </div>
{:else if draws}
  <div class="foot">
    <p class="quiet">{say('team.divide.why')}</p>
    <button type="button" class="plain" onclick={draw}>{say('team.draw')}</button>
  </div>
{/if}

{#if open}
  <Dialog {title} close={() => (open = false)}>
    {#if draws}
      {#if reach < nearlyAll * ring}<p>{say('team.inner', { reach: distanceWords(reach), ring: distanceWords(ring) })}</p>{/if}
      <div class="tools">
        {#each tools as [name, tool] (name)}<button type="button" disabled={map.dividing} onclick={() => use(tool)}>{say(name)}</button>{/each}
      </div>
    {/if}
    {#if phone}
      <p class="quiet">{progress}</p>
      <SectorList {desk} incident={i} {map} chosen={() => (open = false)} />
    {/if}
  </Dialog>
{/if}

<style>
  .foot,
  .notice {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    line-height: 1.25;
  }
  div.notice {
    padding: 2px 2px 2px 12px;
  }
  .foot button {
    padding: 0;
  }
  .notice button {
    flex: none;
  }
  .lacks {
    color: var(--g2);
    font-weight: 700;
  }
  .tools {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px;
    margin: 8px 0;
  }
  .tools button {
    min-height: 56px;
    padding: 4px;
  }
</style>
