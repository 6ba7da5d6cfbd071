<script lang="ts">
  import type { Shown, Step } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import { isComing, ownStep, sentSteps } from '../../lib/duty/ownactions';
  import { leads, leadsSearch } from '../../team/lead';
  import LeaderStep from '../../team/LeaderStep.svelte';
  import type { Searcher } from '../../team/searcher.svelte';
  import SectorStep from '../../team/SectorStep.svelte';
  import { declineReasons, reasonWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import type { TeamMap } from '../../team/teammap.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import QuickClue from './QuickClue.svelte';
  import { isPaperwork } from './small';
  import SupportButton from './SupportButton.svelte';

  // One button for the next step: 我去 → 出发 → 到了 → 办完了. Each tap is sent at once. Undo is possible for 5 s and is an event of
  // its own: nothing is deleted. While this person has a sector or leads a search, the button is for that, and these steps are small.
  const { desk, incident: i, searcher, map }: { desk: Desk; incident: Shown; searcher: Searcher; map: TeamMap } = $props();

  const undoFor = 5_000;
  const order = ['accepted', 'en_route', 'on_scene', 'released'] as const;

  /** The question that stands in place of the steps. */
  let asking = $state<'why' | 'stop' | 'lead'>();
  let clue = $state<boolean>();
  let thanked = $state(false);

  const mine = $derived(ownStep(desk, i));
  const next = $derived(mine === undefined || mine === 'declined' || mine === 'released' ? 'accepted' : order[order.indexOf(mine) + 1]);
  const under = $derived(isComing(mine));
  const last = $derived(sentSteps(desk, i).pop());
  const searching = $derived(under && (searcher.busy || leadsSearch(desk, i)));
  const undoLeft = $derived(
    (clock.now, last && last.body.kind !== 'declined' && mine !== 'released' ? Math.max(0, Math.ceil((last.made + undoFor - Date.now()) / 1000)) : 0),
  );

  function go(kind: Step, reason?: string): void {
    if (kind === 'released' && asking !== 'lead' && leads(desk, i)) return void (asking = 'lead');
    [asking, thanked] = [undefined, false];
    if (kind === 'released') searcher.stop();
    desk.alarms.answered(i.id);
    void desk.respond(i.id, kind, reason);
  }

  function giveBack(): void {
    asking = undefined;
    if (searcher.held) searcher.giveBack(searcher.held);
  }

  // The thanks for a clue last until the next step.
  $effect(() => {
    if (searcher.undoable) thanked = false;
  });

  /** Goes back one step; from the first step the person is released. */
  function undo(): void {
    const back = mine && mine !== 'declined' ? order[order.indexOf(mine) - 1] : undefined;
    go(back ?? 'released');
  }
</script>

{#snippet small()}
  {#if next === 'en_route' || next === 'on_scene'}<button type="button" class="plain" onclick={() => go(next)}>{say(`phone.next.${next}`)}</button>{/if}
  <button type="button" class="plain" onclick={() => (asking = leads(desk, i) ? 'lead' : 'stop')}>{say('team.stop')}</button>
{/snippet}

<div class="steps">
  {#if asking}
    {#if asking !== 'stop'}<p>{say(asking === 'why' ? 'patrol.decline.why' : 'team.leave.ask')}</p>{/if}
    <div class="pair">
      {#if asking === 'why'}
        {#each declineReasons as r (r)}
          <button type="button" onclick={() => go('declined', r)}>{reasonWords(r)}</button>
        {/each}
      {:else}
        {#if searcher.held}<button type="button" onclick={giveBack}>{say('team.stop.give_back')}</button>{/if}
        <button type="button" onclick={() => go('released')}>{say(asking === 'lead' ? 'team.leave' : 'team.stop.leave')}</button>
      {/if}
    </div>
    <button type="button" class="plain" onclick={() => (asking = undefined)}>{say('app.back')}</button>
  {:else}
    {#if thanked}<p class="now" role="status">{say(i.team?.leader && !leads(desk, i) ? 'phone.clue.thanks.led' : 'phone.clue.thanks')}</p>
    {:else if mine && !searching}
      <p class="now">
        <span>{mine === 'released' && i.mine?.reason === 'enough' ? say('phone.end.enough.why') : say(`phone.now.${mine}`)}</span>
        {#if last && last.state !== 'taken'}<SentMark item={last} />{/if}
        {#if undoLeft > 0}<button type="button" class="plain figures" onclick={undo}>{say('patrol.undo', { n: undoLeft })}</button>{/if}
      </p>
    {/if}
    {#if searching && searcher.busy}<SectorStep {desk} {searcher}>{@render small()}</SectorStep>
    {:else if searching}<LeaderStep {desk} incident={i} {map}>{@render small()}</LeaderStep>
    {:else if mine === 'released'}<button type="button" class="plain" onclick={() => go('accepted')}>{say('phone.again')}</button>
    {:else if next}<button type="button" class="act" onclick={() => next && go(next)}>{say(`phone.next.${next}`)}</button>{/if}
    <div class="pair">
      {#if i.chase}
        <button type="button" onclick={() => (clue = true)}>{say(under ? 'phone.clue.seen' : 'phone.saw')}</button>
        {#if under && !searcher.held}<button type="button" onclick={() => (clue = false)}>{say('phone.clue.unseen')}</button>{/if}
      {/if}
      {#if !mine}<button type="button" class="plain" onclick={() => (asking = 'why')}>{say('phone.cannot')}</button>{/if}
      {#if under && !isPaperwork(i)}<SupportButton {desk} incident={i} />{/if}
    </div>
  {/if}
</div>
{#if clue !== undefined}<QuickClue {desk} incident={i} seen={clue} close={() => (clue = undefined)} sent={() => (thanked = true)} />{/if}

<style>
  .steps {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  .now {
    display: flex;
    align-items: center;
    gap: 0 10px;
    min-height: 44px;
    font-weight: 700;
    line-height: 1.25;
    color: var(--fine);
  }
  .now button {
    flex: none;
    margin-left: auto;
    padding: 0;
  }
  .act {
    min-height: 72px;
    font-size: 26px;
  }
  .pair {
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: 1fr;
    gap: 8px;
  }
  .pair > :global(button) {
    min-height: 56px;
    padding: 4px 8px;
    border-radius: 14px;
    line-height: 1.2;
  }
</style>
