<script lang="ts" module>
  import { later } from '../../parts/later.svelte';

  const Roll = later(() => import('./warning/Roll.svelte'));
</script>

<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import type { ReadReason } from '../../lib/incident/reads';
  import { appendToDraft, draftOf } from '../../lib/outbox/draft.svelte';
  import type { Item } from '../../lib/outbox/item';
  import { longestMute } from '../../lib/sound/sound.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import { paced } from '../../lib/time/paced';
  import CountyMap from '../../map/CountyMap.svelte';
  import { isAlarm } from '../../map/marks';
  import ReadReasonForm from '../../parts/ReadReason.svelte';
  import { TeamMap } from '../../team/teammap.svelte';
  import { say } from '../../words/words.svelte';
  import { Actions } from './actions.svelte';
  import type { DutyDialog } from './board';
  import { may } from './buttons';
  import { CandidatePoller } from './candidates.svelte';
  import CommandLine from './CommandLine.svelte';
  import { keyOf, pressed, type CommandID } from './commands';
  import DeskBars from './DeskBars.svelte';
  import Detail from './Detail.svelte';
  import DutyDialogs from './DutyDialogs.svelte';
  import { formOf } from './forms';
  import Header from './Header.svelte';
  import IncidentDialogs from './IncidentDialogs.svelte';
  import NewIncident from './NewIncident.svelte';
  import Queue from './Queue.svelte';
  import { Selection } from './selection.svelte';
  import { dispatchRoles, has } from '../../lib/session/session.svelte';
  import { reachOf, whyStuck } from './settling';
  import { WarningDesk } from './warning/warningdesk.svelte';

  const { desk }: { desk: Desk } = $props();

  /** After a change of the queue, possible duplicates are requested after so many ms; later if it is long, as the answer is then. */
  const [settleFor, settlePerRow] = [500, 10];

  let dutyDialog = $state<DutyDialog>();
  /** The command line's initial text; undefined while it is closed. */
  let line = $state<string>();
  let order = $state.raw<string[]>([]);
  let queue = $state<ReturnType<typeof Queue>>();
  let detail = $state<HTMLElement>();
  let side = $state<HTMLElement>();

  // When another person takes over, the desk is replaced and the former one's session ends.
  const selection = new Selection(() => desk, close);
  const poller = $derived(new CandidatePoller(desk));
  const board = new WarningDesk(() => desk);
  const chosen = $derived(selection.incident);
  const actions = new Actions(() => desk, () => chosen);
  const { act, send, merge, unmerge, step } = actions;

  const map = new TeamMap(() => desk, () => (selection.calling ? undefined : chosen));
  const queued = $derived(new Set(order));
  /** The map follows the queue, but no filter and no held row takes an alarm off it. */
  const shown = $derived([...desk.county.incidents.values()].filter((i) => isAlarm(i) || queued.has(i.id)));
  /** Only those who dispatch are told of a village's people. */
  const reaches = $derived(has(desk.session.person, dispatchRoles) ? reachOf(desk.county.people) : () => true);
  const unfinished = $derived(!selection.calling && draftOf('new') !== undefined);

  /** On a narrow screen the side column lies below the queue. */
  function showSide(): void {
    void tick().then(() => side && side.offsetLeft === 0 && side.scrollIntoView());
  }

  function call(): void {
    close();
    board.leave();
    selection.calling = true;
    showSide();
  }

  /** Shows an incident. A call form that is open gives way and keeps its draft. */
  function choose(id: string, why?: ReadReason): void {
    board.leave();
    selection.calling = false;
    selection.select(id, why);
    showSide();
  }

  /** Reopens the form of a refused item with its input. */
  function reopenForm(item: Item): void {
    const form = formOf(item);
    if (!form) return;
    if (form.incident) choose(form.incident);
    if (form.dialog === 'new') call();
    else actions.dialog = form.dialog;
  }

  function close(): void {
    actions.close();
    dutyDialog = undefined;
  }

  function show(which: DutyDialog): void {
    if (which === 'keys') actions.close();
    dutyDialog = which;
  }

  // Requested again when an incident appears, closes, is merged or corrected, not on each event.
  const open = $derived([...desk.county.incidents.values()].map((i) => `${i.id} ${i.merged_into ?? ''} ${i.corrected_at ?? ''} ${isClosed(i)}`).join());
  const askSimilar = paced(() => desk.county.loadSimilar(desk.client));
  $effect(() => {
    if (open) askSimilar(Math.max(settleFor, settlePerRow * untrack(() => order.length)));
  });

  // Frames carry only open and changed incidents; those waiting for verification or a follow-up call are requested.
  $effect(() => {
    if (desk.feed.state === 'up') void desk.county.loadWaiting(desk.client).catch(() => undefined);
  });

  // The candidates depend on who responds to this incident and to others. The costs come with them, and must be fresh for 叫人.
  const sends = $derived(chosen && !isClosed(chosen) && may(chosen, 'assigned') ? chosen.id : '');
  const moves = $derived(`${chosen?.coming} ${chosen?.assigned?.length} ${chosen?.answers?.length} ${chosen?.grade} ${chosen?.corrected_at} ${actions.dialog === 'wave'}`);
  $effect(() => {
    void moves;
    return sends ? poller.follow(sends) : undefined;
  });
  const candidates = $derived(poller.for(sends));

  function move(by: 1 | -1): void {
    const at = order.indexOf(selection.id ?? '');
    const next = order[Math.min(order.length - 1, Math.max(0, at + by))];
    if (next) choose(next);
  }

  /** Executes a shortcut or a command; false if it is not possible now. */
  function run(id: CommandID, words = ''): boolean {
    switch (id) {
      case 'next':
      case 'previous':
        move(id === 'next' ? 1 : -1);
        return true;
      case 'open':
        detail?.focus();
        return true;
      case 'send':
        if (sends) act('assign');
        return sends !== '';
      case 'new':
        if (words) appendToDraft('new', 'note', words);
        call();
        return true;
      case 'handover':
      case 'roster':
        if (desk.county.desks.length) dutyDialog = id;
        return desk.county.desks.length > 0;
      case 'mute':
        if (!desk.sound.locked) desk.sound.mute(longestMute, desk.session.person?.name ?? '');
        return !desk.sound.locked;
      case 'find':
        void queue?.find();
        return true;
      case 'line':
        line = '';
        return true;
      case 'help':
        show('keys');
        return true;
      case 'close':
        if (selection.calling) selection.calling = false;
        else if (map.task ?? map.chosen) map.close();
        else selection.id = undefined;
        return true;
      default:
        return actions.press(id, words);
    }
  }

  function keydown(e: KeyboardEvent): void {
    const at = e.target as HTMLElement;
    if (actions.dialog || dutyDialog || line !== undefined || desk.changing || e.isComposing || e.ctrlKey || e.altKey || e.metaKey || e.repeat) return;
    if (/^(INPUT|SELECT|TEXTAREA)$/.test(at.tagName)) return;
    // Enter on a focused button activates that button.
    if (e.key === 'Enter' && /^(BUTTON|A|SUMMARY)$/.test(at.tagName) && !at.closest('[data-queue]')) return;
    const id = pressed(e.key);
    // No key acts on the queue while a roll hides it, or under one of the roll's dialogs.
    if (board.shown && (id !== 'new' || document.querySelector('[role=dialog]'))) return;
    // During a call, letters that miss the form must not act on the incident behind it.
    if (!id || (selection.calling && id !== 'close' && id !== 'find')) return;
    e.preventDefault();
    // A single key must not mute the desk: it opens the command line, and Enter confirms. A note is typed there too.
    if (id === 'mute') line = keyOf(id);
    else if (id === 'note') line = `${keyOf(id)} `;
    else run(id);
  }
</script>

<svelte:window onkeydown={keydown} />

<div class="dispatch">
  <Header {desk} {board} create={call} {show} {choose} />
  {#if board.shown}
    {#key board.shown.id}
      <Roll {desk} warnings={board.warnings} listed={board.shown} {choose}>
        {#snippet bars()}<DeskBars {desk} {board} opened={undefined} show={choose} again={reopenForm} />{/snippet}
      </Roll>
    {/key}
  {:else}
    <main>
      <Queue bind:this={queue} {desk} chosenID={selection.id} {choose} {reaches} numbered={line !== undefined} bind:order />
      <div class="middle">
        <DeskBars {desk} {board} opened={selection.id} show={choose} again={reopenForm} />
        <div class="map">
          <CountyMap county={desk.county} incidents={shown} selected={selection.calling ? undefined : selection.id} overlay={map.overlay} names select={choose} />
        </div>
      </div>
      <div class="side" bind:this={side}>
        {#if selection.calling}
          <NewIncident {desk} raised={(item) => selection.follow(item)} close={() => (selection.calling = false)} />
        {:else}
          {#if unfinished}<button type="button" class="resume" onclick={call}>{say('dispatch.new.resume')} <kbd>N</kbd></button>{/if}
          <section class={['detail', { chosen }]} aria-label={say('dispatch.detail')} tabindex="-1" bind:this={detail}>
            {#if selection.asksWhy}
              <div class="instead"><ReadReasonForm answer={(why) => selection.id && choose(selection.id, why)} /></div>
            {:else if chosen}
              <Detail {desk} incident={chosen} {candidates} stuck={whyStuck(chosen, clock.now, reaches)} {map} {act} {send} {merge} {unmerge} {step} show={choose} />
            {:else}
              <p class="instead quiet">{say('dispatch.detail.none')}</p>
            {/if}
          </section>
        {/if}
      </div>
    </main>
  {/if}
  {#if line !== undefined}
    <CommandLine {desk} {order} {chosen} begin={line} {run} {merge} send={(people, to) => (send(people, '', to), to.id !== selection.id && choose(to.id))} {choose} close={() => (line = undefined)} />
  {/if}
</div>

{#if actions.dialog && chosen}
  <IncidentDialogs {desk} incident={chosen} dialog={actions.dialog} {candidates} other={actions.otherID} step={actions.stepID} open={step} {merge} {send} {close} />
{/if}
{#if dutyDialog}<DutyDialogs {desk} {board} which={dutyDialog} {choose} close={() => (dutyDialog = undefined)} />{/if}

<style>
  .dispatch {
    --queue: max(304px, 20%);
    --side: max(428px, 33%);
    position: relative;
    display: flex;
    flex-direction: column;
    height: calc(100vh / var(--zoom, 1));
    font-size: 15px;
  }
  .dispatch:lang(en) {
    --queue: max(360px, 22%);
  }
  main {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template: minmax(0, 1fr) / var(--queue) minmax(0, 1fr) var(--side);
  }
  .middle,
  .side,
  .detail {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .map {
    flex: 1;
    display: grid;
    font-size: 14px;
  }
  .side {
    border-left: 1px solid var(--line);
  }
  .detail {
    flex: 1;
    outline-offset: -3px;
  }
  .resume {
    flex: none;
    margin: 8px 18px 0;
    background: var(--honey-soft);
    color: var(--ink);
  }
  .instead {
    padding: 16px 18px;
  }
  p.instead {
    margin: auto;
  }
  @media (min-width: 1800px) {
    .dispatch {
      --side: 800px;
    }
  }
  /* A video wall is read from metres away. */
  @media (min-width: 3000px) and (min-height: 1500px) {
    :global(:root) {
      --zoom: 2;
      zoom: 2;
    }
  }
  @media (max-width: 1100px) {
    .dispatch {
      height: auto;
    }
    main {
      display: flex;
      flex-direction: column;
    }
    .middle {
      display: contents;
    }
    .map {
      flex: none;
      order: 1;
      height: 45vh;
    }
    .side {
      border-top: 1px solid var(--line);
      border-left: 0;
      scroll-margin-top: 60px; /* below the alarms, which stay at the top */
    }
    .chosen {
      flex: none;
      height: max(660px, 100vh - 60px);
    }
  }
</style>
