<script lang="ts">
  import type { Shown, Step } from '../../lib/api';
  import type { Desk } from '../../lib/desk.svelte';
  import { clock } from '../../lib/clock.svelte';
  import { participationOf } from '../../lib/participation';
  import { declineReasons, reasonWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import type { Item } from '../../lib/outbox.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import QuickClue from './QuickClue.svelte';
  import SupportButton from './SupportButton.svelte';

  // One button for the next step: 我去 → 出发 → 到了 → 办完了. Each tap is sent at once. Undo is possible for 5 s and is an event of
  // its own: nothing is deleted.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const undoFor = 5_000;
  const order = ['accepted', 'en_route', 'on_scene', 'released'] as const;

  let declining = $state(false);
  let clue = $state<boolean>();
  let thanked = $state(false);

  const mine = $derived(latest());
  const next = $derived(mine === undefined || mine === 'declined' || mine === 'released' ? 'accepted' : order[order.indexOf(mine) + 1]);
  const under = $derived(next !== 'accepted');
  const last = $derived(sent().pop());
  const undoLeft = $derived(
    (clock.now, last && last.step !== 'declined' && mine !== 'released' ? Math.max(0, Math.ceil((last.item.made + undoFor - Date.now()) / 1000)) : 0),
  );

  /** The steps sent from this page for this incident, oldest first. */
  function sent(): { item: Item; step: Step }[] {
    const steps: { item: Item; step: Step }[] = [];
    for (const item of desk.outbox.items) {
      if (item.path !== `/v1/incidents/${i.id}/events` || item.state === 'refused') continue;
      const kind = 'kind' in item.body ? String(item.body.kind) : '';
      if (isStep(kind)) steps.push({ item, step: kind });
    }
    return steps;
  }

  /** The person's last step: a pending one, or else the one that the station shows. */
  function latest(): Step | undefined {
    const waiting = sent().filter((s) => s.item.state !== 'taken');
    return waiting.pop()?.step ?? participationOf(i, desk.session.person?.id).step;
  }

  function isStep(k: string): k is Step {
    return k === 'declined' || order.some((s) => s === k);
  }

  function go(kind: Step, reason?: string): void {
    declining = thanked = false;
    desk.alarms.answered(i.id);
    void desk.respond(i.id, kind, reason);
  }

  /** Goes back one step; from the first step the person is released. */
  function undo(): void {
    const back = mine && mine !== 'declined' ? order[order.indexOf(mine) - 1] : undefined;
    go(back ?? 'released');
  }
</script>

<div class="steps">
  {#if declining}
    <p>{say('patrol.decline.why')}</p>
    <div class="pair">
      {#each declineReasons as r (r)}
        <button type="button" onclick={() => go('declined', r)}>{reasonWords(r)}</button>
      {/each}
    </div>
    <button type="button" class="plain" onclick={() => (declining = false)}>{say('app.back')}</button>
  {:else}
    {#if thanked}<p class="now" role="status">{say('phone.clue.thanks')}</p>
    {:else if mine}
      <p class="now">
        <span>{mine === 'released' && i.mine?.reason === 'enough' ? say('phone.end.enough.why') : say(`phone.now.${mine}`)}</span>
        {#if last && last.item.state !== 'taken'}<SentMark item={last.item} />{/if}
        {#if undoLeft > 0}<button type="button" class="plain figures" onclick={undo}>{say('patrol.undo', { n: undoLeft })}</button>{/if}
      </p>
    {/if}
    {#if mine === 'released'}<button type="button" class="plain" onclick={() => go('accepted')}>{say('phone.again')}</button>
    {:else if next}<button type="button" class="act" onclick={() => next && go(next)}>{say(`phone.next.${next}`)}</button>{/if}
    <div class="pair">
      {#if i.chase}
        <button type="button" onclick={() => (clue = true)}>{say(under ? 'phone.clue.seen' : 'phone.saw')}</button>
        {#if under}<button type="button" onclick={() => (clue = false)}>{say('phone.clue.unseen')}</button>{/if}
      {/if}
      {#if !mine}<button type="button" class="plain" onclick={() => (declining = true)}>{say('phone.cannot')}</button>{/if}
      {#if under}<SupportButton {desk} incident={i} />{/if}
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
