<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import { may } from '../lib/incident/decisions';
  import { clock } from '../lib/time/clock.svelte';
  import Dialog from '../parts/Dialog.svelte';
  import { say } from '../words/words.svelte';
  import { withoutSector } from './people';
  import { crossesItself, stateOf } from './shapes';
  import type { TeamMap } from './teammap.svelte';

  // What the next tap on the map does, or the sector that was tapped with what can be done about it.
  const { incident: i, map }: { incident: Shown; map: TeamMap } = $props();

  const task = $derived(map.task);
  const sector = $derived(map.chosen);
  const people = $derived(withoutSector(i, clock.now));
  let giving = $state(false);
  const corners = $derived(task?.for === 'corners' ? task.corners : []);
  const crossed = $derived(crossesItself(corners));
  const words = $derived.by(() => {
    if (task) return say(crossed ? 'team.task.crossed' : `team.task.${task.for}`, { n: corners.length });
    if (!sector) return '';
    const state = stateOf(sector) === 'taken' ? say('team.state.taken', { who: map.searchersOf(sector).join(say('village.and')) }) : map.words(sector);
    return `${say('team.sector', { name: sector.name })} · ${state}`;
  });
</script>

{#if words}
  <div class="task" role="group" aria-label={say('team.task')}>
    <div class="head">
      <p role="status">{words}</p>
      <button type="button" class="plain" onclick={() => map.close()}>{say(task ? 'team.task.cancel' : 'app.close')}</button>
    </div>
    {#if task?.for === 'corners'}
      <div class="pair">
        <button type="button" disabled={!corners.length} onclick={() => map.begin({ for: 'corners', corners: corners.slice(0, -1) })}>{say('team.draw.back')}</button>
        <button type="button" class="act" disabled={corners.length < 3 || crossed} onclick={() => map.draw(corners)}>{say('team.draw.done')}</button>
      </div>
    {:else if sector && may(i, 'sectors_drawn') && stateOf(sector) !== 'taken'}
      <div class="pair">
        {#if sector.searched}<button type="button" onclick={() => map.searchAgain(sector)}>{say('team.again')}</button>
        {:else}
          {#if people.length}<button type="button" aria-haspopup="dialog" onclick={() => (giving = true)}>{say('team.give.whom')}</button>{/if}
          <button type="button" disabled={map.dividing} onclick={() => map.divide('split', `&sector=${sector.id}`)}>{say('team.split')}</button>
          <button type="button" onclick={() => map.remove(sector)}>{say('team.remove')}</button>
        {/if}
      </div>
    {/if}
  </div>
{/if}
{#if giving && sector}
  <Dialog title={words} close={() => (giving = false)}>
    {#each people as { person, name } (person)}<button type="button" class="person" onclick={() => map.give(sector, person)}>{say('team.give.to', { name })}</button>{/each}
  </Dialog>
{/if}

<style>
  .task {
    display: grid;
    padding-bottom: 6px;
  }
  .head {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  p {
    flex: 1;
    font-weight: 700;
    line-height: 1.25;
  }
  .pair {
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: 1fr;
    gap: 8px;
  }
  .person {
    width: 100%;
    margin-bottom: 8px;
  }
  .pair button {
    padding: 0 4px;
  }
</style>
