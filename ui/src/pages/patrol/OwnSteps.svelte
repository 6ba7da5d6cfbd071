<script lang="ts">
  import { framed } from '../../lib/browser/framed';
  import { walksOf } from '../../lib/desk/covered.svelte';
  import { isComing, sentSteps, sentTo } from '../../lib/duty/ownactions';
  import { may } from '../../lib/incident/decisions';
  import { attentionOf } from '../../lib/talk/channel.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import SectorStep from '../../team/SectorStep.svelte';
  import { say } from '../../words/words.svelte';
  import { isFinished, settles } from './closing.svelte';
  import { mayMarkGround } from './MarkGround.svelte';
  import { findsByButton, hasSaidFound } from './SayFound.svelte';
  import Settling, { reportOf } from './Settling.svelte';
  import SupportButton from './SupportButton.svelte';
  import { steps, type Task } from './task.svelte';

  // One button for the next step: 我去 → 出发 → 到了 → 办完了. Each tap is sent at once. Undo is possible for 5 s and is an event of
  // its own: nothing is deleted. A sector, the lead of a search, or work that is to be reported takes the button's place.
  const { task }: { task: Task } = $props();

  const undoFor = 5_000;

  const { desk, incident: i, searcher, map, step, next } = $derived(task);
  const under = $derived(isComing(step));
  const last = $derived(task.searching ? undefined : sentSteps(desk, i).pop());
  const undoLeft = $derived((clock.now, last && under ? Math.max(0, Math.ceil((last.made + undoFor - Date.now()) / 1000)) : 0));
  const done = $derived(task.works && isFinished(desk, i));
  /** 找到了 shares the row of the next step. */
  const finds = $derived(findsByButton(task));
  const size = $derived(finds ? 'upper' : 'big');
  const reports = $derived(task.works && (done || (under && settles(desk, i)) || (step === 'on_scene' && !i.claimed)));
  const calls = $derived(sentTo(desk, i.id, ['support_requested']).length);

  // The thanks for a clue last until the next step or call for support.
  $effect(() => {
    if (searcher.undoable || calls) task.thanked = false;
  });

  /** Goes back one step; from the first step the person is released. */
  function undo(): void {
    task.go(steps[steps.findIndex((s) => s === step) - 1] ?? 'released');
  }

  /** Who sets off for his first sector is asked whether to mark his ground. Without a yes nothing is marked, and he is not asked again. */
  function askAboutGround(): void {
    const walks = walksOf(desk);
    if (framed || !mayMarkGround(desk, i) || walks.agreed(i.id) !== undefined) return;
    walks.answer(i.id, false);
    task.sheet = 'ground';
  }
</script>

{#snippet own(look: string)}
  {#if next}<button type="button" class={look} onclick={() => task.go(next)}>{say(step === 'released' ? 'phone.again' : `phone.next.${next}`)}</button>{/if}
{/snippet}

{#snippet speak(look: string)}
  <button type="button" class={look} onclick={() => (attentionOf(desk).speaks = i.id)}>{say('channel.announced')}</button>
{/snippet}

{#if task.thanked}<p class="thanks" role="status">{say(i.team?.leader && !task.leads ? 'phone.clue.thanks.led' : 'phone.clue.thanks')}</p>
{:else if last && (undoLeft > 0 || last.state !== 'taken')}
  <p>
    <span>{#if last.state !== 'taken'}<SentMark item={last} />{/if}</span>
    {#if undoLeft > 0}<button type="button" class="plain figures" onclick={undo}>{say('patrol.undo', { n: undoLeft })}</button>{/if}
  </p>
{/if}
{#if map.trouble && !map.sectors.length}<p class="notice" role="alert">{map.trouble}</p>{/if}

{#if task.searching && searcher.busy}<SectorStep {desk} {searcher} {size} taken={askAboutGround} />
{:else if task.searching && !i.team?.drawn}
  <button type="button" class="act {size}" disabled={map.dividing} onclick={() => map.divide('anew')}>{say(map.dividing ? 'team.dividing' : 'team.divide')}</button>
{:else if task.searching}
  {#if may(i, 'announced')}{@render speak(size)}{/if}
{:else if reports}<Settling {task} />
{:else}{@render own(step === 'released' ? size : `act ${size}`)}{/if}
{#if finds}<button type="button" class="upper found" disabled={hasSaidFound(task)} onclick={() => (task.sheet = 'found')}>{say('kiosk.found')}</button>{/if}

{#if i.chase}<button type="button" class="left" onclick={() => (task.sheet = 'seen')}>{say(under ? 'phone.clue.seen' : 'phone.saw')}</button>
{:else if reports}
  {#if !done}
    {#if task.reportsWay}{@render own('')}{:else}<button type="button" onclick={() => (task.sheet = 'cannot')}>{say('work.cannot')}</button>{/if}
  {/if}
{:else if task.works}
  {const [sheet, name] = $derived(reportOf(task))}
  <button type="button" onclick={() => (task.sheet = sheet)}>{say(name)}</button>
{:else if task.leads && may(i, 'announced')}{@render speak('')}
{:else if under}<button type="button" onclick={() => (task.sheet = 'way')}>{say('sheet.way')}</button>{/if}
{#if !step && !done}<button type="button" onclick={() => (task.sheet = 'decline')}>{say('phone.cannot')}</button>
{:else if task.mayCall}<SupportButton {desk} incident={i} />{/if}

<style>
  .thanks {
    color: var(--fine);
    font-weight: 700;
  }
  .found {
    grid-column: 2;
    background: var(--fine-soft);
    color: var(--fine);
  }
  .left {
    grid-column: 1;
  }
</style>
