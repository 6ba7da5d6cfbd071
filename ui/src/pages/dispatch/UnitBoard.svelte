<script lang="ts">
  import type { Unit } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say } from '../../words/words.svelte';
  import { byPost } from './board';

  // People on duty and their current state. It shows no durations or counts, so that nobody is ranked.
  const { desk, show }: { desk: Desk; show: (incident: string) => void } = $props();

  const marks = { free: '○', out: '◐', on_scene: '●', off: '┄' } as const;
  /** People on duty by the roster, shown beside their actual state. */
  const planned = $derived(new Set(desk.county.desks.flatMap((d) => d.on.map((s) => s.person))));
  const posts = $derived(byPost(desk.county.units));
  const count = (units: Unit[], ...states: Unit['state'][]): number => units.filter((u) => states.includes(u.state)).length;
</script>

<section class="board" aria-label={say('board.title')}>
  {#if posts.length === 0}<p class="quiet">{say('board.none')}</p>{/if}
  {#each posts as [post, units] (post)}
    <div class="post">
      <h2>
        {desk.county.stationName(post)}
        <small class="figures">{say('board.count', { free: count(units, 'free'), out: count(units, 'out', 'on_scene'), off: count(units, 'off') })}</small>
      </h2>
      <ul>
        {#each units as u (u.person)}
          <li class={u.state}>
            <span aria-hidden="true">{marks[u.state]}</span>
            {desk.county.nameOf(u.person)}
            {#if planned.has(u.person)}<small>{say('board.planned')}</small>{/if}
            {#if u.incident}
              <button type="button" class="plain" onclick={() => show(u.incident ?? '')}>{say(`unit.${u.state}`)}</button>
              {#if !u.linked}<em>{say('unit.unlinked')}</em>{/if}
            {:else}
              <span>{say(`unit.${u.state}`)}</span>
            {/if}
          </li>
        {/each}
      </ul>
    </div>
  {/each}
</section>

<style>
  .board {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-start;
    gap: 4px 28px;
    max-height: 112px;
    overflow-y: auto;
    padding: 4px 14px;
    border-top: 1px solid var(--line);
    font-size: 14px;
  }
  h2 {
    font-size: 14px;
  }
  small {
    font-size: 12px;
    margin-left: 8px;
    color: var(--quiet);
    font-weight: 400;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0 16px;
  }
  li {
    display: flex;
    align-items: center;
    gap: 5px;
    min-height: 24px;
  }
  .free {
    color: var(--fine);
  }
  .off {
    color: var(--quiet);
    text-decoration: underline dashed;
  }
  .out,
  .on_scene {
    font-weight: 700;
  }
  li button {
    min-height: 24px;
    padding: 0 4px;
  }
  em {
    color: var(--stale);
    font-style: normal;
    font-weight: 400;
  }
</style>
