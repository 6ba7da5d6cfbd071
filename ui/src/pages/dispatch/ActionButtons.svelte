<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Menu from '../../parts/Menu.svelte';
  import Lead from '../../team/Lead.svelte';
  import { hasLead } from '../../team/people';
  import type { TeamMap } from '../../team/teammap.svelte';
  import { roleName } from '../../words/roles.svelte';
  import { say } from '../../words/words.svelte';
  import { stepOfOthers, type ActionButton } from './buttons';
  import { keyOf } from './commands';
  import { needsNoCall } from './followup';

  // The row of an incident's usual actions; the others are behind "more".
  const { desk, incident: i, map, near, more, filled, act }: {
    desk: Desk;
    incident: Shown;
    map: TeamMap;
    near: ActionButton[];
    more: ActionButton[];
    /** The one that is the next step. */
    filled: ActionButton['does'] | undefined;
    act: (does: ActionButton['does']) => void;
  } = $props();

  /** The height of the longest menu, in pixels. */
  const menuHeight = 200;

  const next = $derived(stepOfOthers(i));
  const nextBy = $derived(desk.county.moves.find((m) => m.kind === next?.kind)?.by ?? []);
  let leading = $state(false);
  let up = $state(false);

  function measure(row: HTMLElement): void {
    const { top, bottom } = row.getBoundingClientRect();
    up = window.innerHeight - bottom < menuHeight && top > menuHeight;
  }
</script>

{#if next && nextBy.length}
  <p class="quiet">{say('desk.next.others', { step: say(next.word), roles: nextBy.map(roleName).join(' / ') })}</p>
{:else if needsNoCall(i)}
  <p class="quiet">{say('course.uncalled')}</p>
{/if}
<!-- The clicks are those of the buttons, which keys cause too. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
<div class="row" role="group" aria-label={say('dispatch.actions')} onclickcapture={(e) => measure(e.currentTarget)}>
  {#each near as a (a.does)}
    <button type="button" class={{ act: a.does === filled }} aria-keyshortcuts={a.by && keyOf(a.by)} onclick={() => act(a.does)}>{say(a.word)}</button>
  {/each}
  <Menu label={say('desk.more')} {up}>
    {#each more as a (a.does)}<button type="button" onclick={() => act(a.does)}>{say(a.word)} {#if a.by}<kbd>{keyOf(a.by)}</kbd>{/if}</button>{/each}
    {#if hasLead(i)}<button type="button" onclick={() => (leading = true)}>{say('team.title')}</button>{/if}
  </Menu>
</div>
{#if leading}
  <Dialog title={say('team.title')} close={() => (leading = false)}><Lead {desk} incident={i} {map} done={() => (leading = false)} /></Dialog>
{/if}

<style>
  p {
    margin-bottom: 8px;
  }
  .row {
    position: relative;
    display: flex;
    flex: none;
    justify-content: flex-end;
    gap: 8px;
    margin-bottom: 4px;
  }
  .row > button {
    flex: 1 1 0;
    padding: 2px 6px;
    border-radius: 12px;
    line-height: 1.2;
  }
  /* The menu is as wide as the row: in one column it would not fit the window. */
  .row :global(.menu.menu) {
    position: static;
  }
  .row :global(.menu .panel) {
    left: 0;
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }
  .row :global(.menu .panel button) {
    justify-content: flex-start;
    gap: 6px;
    padding: 2px 8px;
    line-height: 1.2;
    white-space: normal;
  }
  kbd {
    font-size: 14px;
  }
</style>
