<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { say } from '../../words/words.svelte';
  import { byPost, countUnits } from './board';

  // People on duty and their current state. It shows no durations or counts of one person, so that nobody is ranked.
  const { desk, show, close }: { desk: Desk; show: (incident: string) => void; close: () => void } = $props();

  /** People on duty by the roster, shown beside their actual state. */
  const planned = $derived(new Set(desk.county.desks.flatMap((d) => d.on.map((s) => s.person))));
</script>

<Dialog title={say('board.title')} {close}>
  {#each byPost(desk.county.units) as [post, units] (post)}
    <h3>
      {desk.county.stationName(post)}
      <span class="quiet figures">{say('board.count', { free: countUnits(units, 'free'), out: countUnits(units, 'out', 'on_scene'), off: countUnits(units, 'off') })}</span>
    </h3>
    <ul>
      {#each units as u (u.person)}
        <li class={u.state}>
          {desk.county.nameOf(u.person)}
          {#if planned.has(u.person)}<span class="quiet">{say('board.planned')}</span>{/if}
          {#if u.incident}
            <button type="button" class="plain" onclick={() => show(u.incident ?? '')}>{say(`unit.${u.state}`)}</button>
            {#if !u.linked}<span class="unlinked">{say('unit.unlinked')}</span>{/if}
          {:else}
            <span>{say(`unit.${u.state}`)}</span>
          {/if}
        </li>
      {/each}
    </ul>
  {:else}
    <p>{say('board.none')}</p>
  {/each}
  <p class="quiet">{say('board.who')}</p>
</Dialog>

<style>
  h3 {
    font-size: 16px;
  }
  h3 span {
    margin-left: 8px;
    font-weight: 400;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(230px, 1fr));
    margin-bottom: 12px;
  }
  li {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 44px;
  }
  li button {
    padding: 0;
  }
  .free {
    color: var(--fine);
  }
  .off {
    color: var(--quiet);
  }
  .unlinked {
    color: var(--stale);
  }
</style>
