<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isUntaken } from '../../lib/incident/uptake';
  import Navigate from '../../parts/Navigate.svelte';
  import { roleName } from '../../words/roles.svelte';
  import { say } from '../../words/words.svelte';
  import { actionButtons, stepOfOthers, type ActionButton } from './buttons';
  import { keyOf } from './commands';

  // The buttons for the incident's current state; less frequent ones are behind "more".
  const { desk, incident: i, act, big = false }: { desk: Desk; incident: Shown; act: (does: ActionButton['does']) => void; /** highlight the first one as the next step */ big?: boolean } = $props();

  const rings = $derived(desk.alarms.ringing.some((r) => r.frame.incident === i.id && !r.frame.support));
  const acts = $derived(actionButtons(i, desk.county.category(i.category), rings, desk.county.otherCells(i.cell).length > 0));
  /** An alarm that waits for the desk is taken in the header of Detail. */
  const near = $derived(acts.near.filter((a) => !(isUntaken(i) && a.word === 'dispatch.register')));
  const next = $derived(stepOfOthers(i));
  const nextBy = $derived(desk.county.moves.find((m) => m.kind === next?.kind)?.by ?? []);
  let open = $state(false);
</script>

{#snippet button(a: ActionButton, first: boolean)}
  <button type="button" class:act={first} onclick={() => act(a.does)}>{say(a.word)} {#if a.by}<kbd>{keyOf(a.by)}</kbd>{/if}</button>
{/snippet}

{#if next && nextBy.length}
  <p class="quiet">{say('desk.next.others', { step: say(next.word), roles: nextBy.map(roleName).join(' / ') })}</p>
{/if}
<div class="near" class:full={near.length > 3 && i.status !== 'reported'} role="group" aria-label={say('dispatch.actions')}>
  {#each near as a, k (a.does)}{@render button(a, k === 0 && big && !next)}{/each}
  {#if acts.more.length}
    <button type="button" class="plain" aria-expanded={open} onclick={() => (open = !open)}>{say('desk.more')}</button>
  {/if}
  {#if open}
    <div class="more">{#each acts.more as a (a.does)}{@render button(a, false)}{/each}</div>
    <Navigate place={i.place} />
  {/if}
</div>

<style>
  .near {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
  }
  button {
    padding: 6px 8px;
  }
  kbd {
    padding: 0;
    border: 0;
  }
  /* The longest labels need the room of the shortcut letters; "?" lists those. */
  @media (max-width: 1350px) {
    .full kbd {
      display: none;
    }
  }
  .more {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(112px, 1fr));
    gap: 8px;
    width: 100%;
  }
</style>
