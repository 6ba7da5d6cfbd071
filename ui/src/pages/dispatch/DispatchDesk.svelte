<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { Candidate, Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import { doForCall, unansweredCall } from '../../lib/desk/support';
  import { deciding } from '../../lib/incident/decisions';
  import { isClosed } from '../../lib/incident/closed';
  import { awaitsDesk } from '../../lib/incident/uptake';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { appendToDraft, draftOf } from '../../lib/outbox/draft.svelte';
  import { framed } from '../../lib/browser/framed';
  import type { Item } from '../../lib/outbox/outbox.svelte';
  import { paced } from '../../lib/time/paced';
  import { ReadQuestions, type ReadReason } from '../../lib/incident/reads';
  import { dispatchRoles, has } from '../../lib/session/session.svelte';
  import { longestMute } from '../../lib/sound/sound.svelte';
  import CountyMap from '../../map/CountyMap.svelte';
  import { isAlarm } from '../../map/marks';
  import LinkBar from '../../parts/LinkBar.svelte';
  import MuteBar from '../../parts/MuteBar.svelte';
  import NewsBar from '../../parts/NewsBar.svelte';
  import Notices from '../../parts/Notices.svelte';
  import ReadReasonForm from '../../parts/ReadReason.svelte';
  import TeamBars from '../../team/TeamBars.svelte';
  import { TeamMap } from '../../team/teammap.svelte';
  import { say } from '../../words/words.svelte';
  import ChannelBar from '../../parts/ChannelBar.svelte';
  import Composer from './Composer.svelte';
  import Detail from './Detail.svelte';
  import DutyDialogs from './DutyDialogs.svelte';
  import Foot from './Foot.svelte';
  import FoundBar from './FoundBar.svelte';
  import Header from './Header.svelte';
  import KeysDialog from './KeysDialog.svelte';
  import NewIncident from './NewIncident.svelte';
  import Queue from './Queue.svelte';
  import TroubleStrip from './TroubleStrip.svelte';
  import IncidentDialogs from './IncidentDialogs.svelte';
  import { actionButtons, may, type IncidentDialog, type ActionButton } from './buttons';
  import type { DutyDialog } from './board';
  import { CandidatePoller } from './candidates.svelte';
  import CommandLine from './CommandLine.svelte';
  import { keyOf, pressed, type CommandID } from './commands';
  import { formOf } from './forms';
  import type { Listed } from './queue';
  import { reachOf, whyStuck } from './settling';

  const { desk }: { desk: Desk } = $props();

  /** After a change of the queue, possible duplicates are requested after so many ms; later if it is long, as the answer is then. */
  const [settleFor, settlePerRow] = [500, 10];

  let chosenID = $state<string>();
  /** The sealed incident that is shown once somebody says why he opens it. */
  let sealedID = $state<string>();
  const questions = new ReadQuestions();
  let dialog = $state<IncidentDialog>();
  let helping = $state(false);
  /** The call form stands in place of the selected incident. */
  let calling = $state(false);
  /** The open dialog about staffing. */
  let dutyDialog = $state<DutyDialog>();
  /** The command line's initial text; undefined while it is closed. */
  let line = $state<string>();
  let otherID = $state<string>();
  let stepID = $state<string>();
  // Follow-up callers who do not dispatch start with the list of incidents to call about.
  // svelte-ignore state_referenced_locally
  let list = $state<Listed>(has(desk.session.person, ['follow_up_caller']) && !has(desk.session.person, dispatchRoles) ? 'follow_up' : 'open');
  let order = $state.raw<string[]>([]);
  /** The alert raised here last: selected once a station has accepted it, unless something else was selected meanwhile. */
  let raised = $state<Item>();
  let queue = $state<ReturnType<typeof Queue>>();
  let detail = $state<HTMLElement>();
  let side = $state<HTMLElement>();

  // Each incident opens at its top, where the place and the caller are.
  $effect(() => {
    if (chosenID && detail) detail.scrollTop = 0;
  });

  // A page keeps its desk.
  // svelte-ignore state_referenced_locally
  const poller = new CandidatePoller(desk);
  $effect(() => {
    if (framed && !chosenID) chosenID = order[0];
  });
  const chosen = $derived<Shown | undefined>(chosenID && chosenID !== sealedID ? desk.county.incidents.get(chosenID) : undefined);
  const map = new TeamMap(() => desk, () => (calling ? undefined : chosen));
  const queued = $derived(new Set(order));
  /** The map follows the queue, but no filter and no held row takes an alarm off it. */
  const shown = $derived([...desk.county.incidents.values()].filter((i) => isAlarm(i) || queued.has(i.id)));

  const reaches = $derived(reachOf(desk.county.people));
  const unfinished = $derived(!calling && draftOf('new') !== undefined);

  /** On a narrow screen the side column lies below the queue. */
  function showSide(): void {
    void tick().then(() => side && side.offsetLeft === 0 && side.scrollIntoView());
  }

  function call(): void {
    close();
    calling = true;
    showSide();
  }

  /** Shows an incident. A call form that is open gives way and keeps its draft. */
  function choose(id: string, why?: ReadReason): void {
    calling = false;
    select(id, why);
    showSide();
  }

  function showTop(id: string): void {
    choose(id);
    if (detail) detail.scrollTop = 0;
  }

  function select(id: string, why?: ReadReason): void {
    raised = undefined;
    close();
    chosenID = id;
    const incident = desk.county.incidents.get(id);
    sealedID = !why && questions.asks(incident, desk.county.category(incident?.category ?? ''), desk.session.person?.id) ? id : undefined;
    if (sealedID) return;
    questions.opened(id);
    // Frames carry less than the full timeline and receipts.
    void desk.county.loadIncident(desk.client, id, why).catch(() => undefined);
    void desk.county.loadDeliveryStatus(desk.client, id).catch(() => undefined);
  }

  $effect(() => {
    const id = raised?.incident;
    if (id && desk.county.incidents.has(id)) select(desk.county.incidents.get(id)?.merged_into ?? id);
  });

  // The selection follows a merge. An incident that was merged earlier can still be opened.
  let unmergedID: string | undefined;
  $effect(() => {
    const into = chosen?.merged_into;
    if (into && chosenID === unmergedID) untrack(() => select(into));
    unmergedID = into ? undefined : chosen?.id;
  });

  function follow(item: Promise<Item>): void {
    chosenID = undefined; // no shortcut may act on the previous selection
    void item.then((x) => (raised = x));
  }

  /** Accepts an incident: stops its tone here, and registers it if nobody has taken it. */
  function take(i: Shown): void {
    stopAlarms(i);
    if (awaitsDesk(i) && may(i, 'registered')) void desk.decide(i, { kind: 'registered' });
  }

  function stopAlarms(i: Shown): void {
    for (const r of desk.alarms.ringing.filter((x) => x.frame.incident === i.id && !x.frame.support)) desk.opened(r);
    desk.alarms.answered(i.id);
  }

  /** The call for support for which the dialog chooses people. */
  let callID: string | undefined;
  $effect(() => {
    if (dialog !== 'assign') callID = undefined;
  });

  function send(people: Candidate[], words = '', to = chosen): void {
    if (!to) return;
    stopAlarms(to);
    const call = callID ?? unansweredCall(to, clock.now)?.event;
    for (const [k, p] of people.entries()) {
      const action = { kind: 'assigned' as const, person: p.person, ...(words ? { words } : {}) };
      // Only the first assignment is based on what the screen shows; the later ones know of the first.
      if (call) doForCall(desk, to.id, call, k ? action : deciding(to, action));
      else void (k ? desk.do(to.id, action) : desk.decide(to, action));
    }
  }

  function act(does: ActionButton['does'], call?: string): void {
    callID = call;
    if (!chosen) return;
    if (does === 'take') take(chosen);
    else if (does === 'judged' || does === 'archived') void desk.decide(chosen, { kind: does });
    else dialog = does;
  }

  /** Triggers the button for a command, if the incident has it. The words go into the form that opens. */
  function press(by: CommandID, words = ''): boolean {
    if (!chosen) return false;
    const rings = desk.alarms.ringing.some((r) => r.frame.incident === chosen.id && !r.frame.support);
    const { near, more } = actionButtons(chosen, desk.county.category(chosen.category), rings, desk.county.otherCells(chosen.cell).length > 0);
    const of = [...near, ...more].find((a) => a.by === by);
    if (!of) return false;
    if (of.does === 'note' && words) void desk.do(chosen.id, { kind: 'note', words });
    else {
      if (words) appendToDraft(`${of.does === 'transfer' ? 'transferred' : of.does}.${chosen.id}`, 'words', words);
      act(of.does);
    }
    return true;
  }

  function merge(other: string): void {
    otherID = other;
    dialog = 'merge';
  }

  function unmerge(other: string): void {
    otherID = other;
    dialog = 'unmerged';
  }

  function step(id: string): void {
    stepID = id;
    dialog = 'stepped';
  }

  /** Reopens the form of a refused item with its input. */
  function reopenForm(item: Item): void {
    const form = formOf(item);
    if (!form) return;
    if (form.incident) choose(form.incident);
    if (form.dialog === 'new') call();
    else dialog = form.dialog;
  }

  function close(): void {
    dialog = otherID = stepID = dutyDialog = undefined;
    helping = false;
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

  // The candidates depend on who responds to this incident and to others.
  const sends = $derived(chosen && !isClosed(chosen) && may(chosen, 'assigned') ? chosen.id : '');
  const moves = $derived(`${chosen?.coming} ${chosen?.assigned?.length} ${chosen?.answers?.length} ${chosen?.grade} ${chosen?.corrected_at}`);
  $effect(() => {
    void moves;
    return sends ? poller.follow(sends) : undefined;
  });
  const candidates = $derived(poller.for(sends));

  function move(by: 1 | -1): void {
    const at = order.indexOf(chosenID ?? '');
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
        if (sends) dialog = 'assign';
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
        queue?.find();
        return true;
      case 'line':
        line = '';
        return true;
      case 'help':
        helping = true;
        return true;
      case 'close':
        if (calling) calling = false;
        else if (map.task ?? map.chosen) map.close();
        else chosenID = undefined;
        return true;
      default:
        return press(id, words);
    }
  }

  function keydown(e: KeyboardEvent): void {
    const at = e.target as HTMLElement;
    if (dialog || helping || dutyDialog || line !== undefined || desk.changing || e.isComposing || e.ctrlKey || e.altKey || e.metaKey || e.repeat) return;
    if (/^(INPUT|SELECT|TEXTAREA)$/.test(at.tagName)) return;
    // Enter on a focused button activates that button.
    if (e.key === 'Enter' && /^(BUTTON|A|SUMMARY)$/.test(at.tagName) && !at.closest('[data-queue]')) return;
    const id = pressed(e.key);
    // During a call, letters that miss the form must not act on the incident behind it.
    if (!id || (calling && id !== 'close' && id !== 'find')) return;
    e.preventDefault();
    // A single key must not mute the desk: it opens the command line, and Enter confirms.
    if (id === 'mute') line = keyOf(id);
    else run(id);
  }
</script>

<svelte:window onkeydown={keydown} />

<div class="dispatch">
  <Header {desk} create={call} help={() => ([dialog, helping] = [undefined, true])} show={(w) => (dutyDialog = w)} {choose} />
  <main>
    <Queue bind:this={queue} {desk} {chosenID} {choose} {reaches} numbered={line !== undefined} bind:list bind:order />
    <CountyMap county={desk.county} incidents={shown} selected={calling ? undefined : chosenID} overlay={map.overlay} names select={choose} />
    <div class="side" bind:this={side}>
      {#if calling}
        <NewIncident {desk} raised={follow} close={() => (calling = false)} />
      {:else}
        {#if unfinished}<button type="button" class="resume" onclick={call}>{say('dispatch.new.resume')} <kbd>N</kbd></button>{/if}
        <section class="detail" aria-label={say('dispatch.detail')} tabindex="-1" bind:this={detail}>
          {#if sealedID && sealedID === chosenID}
            <ReadReasonForm answer={(why) => sealedID && choose(sealedID, why)} />
          {:else if chosen}
            <Detail {desk} incident={chosen} {candidates} stuck={whyStuck(chosen, clock.now, reaches)} {map} {act} {send} {merge} {unmerge} {step} show={choose} />
          {:else}
            <p class="quiet none">{say('dispatch.detail.none')}</p>
          {/if}
        </section>
        {#if chosen && !isClosed(chosen) && may(chosen, 'note')}
          {#key chosen.id}<Composer {desk} incident={chosen} />{/key}
        {/if}
      {/if}
    </div>
  </main>
  <!-- Below the queue, so that its rows do not move when a bar appears. -->
  <div class="bars">
    <Notices {desk} again={reopenForm} />
    <TeamBars {desk} opened={chosenID} show={choose} />
    <FoundBar {desk} opened={chosenID} show={showTop} />
    <NewsBar {desk} opened={chosenID} show={choose} />
    <ChannelBar {desk} opened={chosenID} show={(_, id) => choose(id)} />
    <TroubleStrip county={desk.county} />
    {#if desk.trouble}<p role="alert" class="notice">{say('app.trouble', { why: desk.trouble })}</p>{/if}
    <MuteBar sound={desk.sound} />
    <LinkBar {desk} />
  </div>
  <Foot {desk} show={choose} />
  {#if line !== undefined}
    <CommandLine {desk} {order} {chosen} begin={line} {run} {merge} send={(people, to) => (send(people, '', to), to.id !== chosenID && choose(to.id))} {choose} close={() => (line = undefined)} />
  {/if}
</div>

{#if helping}
  <KeysDialog {close} />
{:else if dialog && chosen}
  <IncidentDialogs {desk} incident={chosen} {dialog} {candidates} other={otherID} step={stepID} open={step} {send} {close} />
{/if}

{#if dutyDialog}<DutyDialogs {desk} which={dutyDialog} {close} />{/if}

<style>
  .dispatch {
    --side: max(400px, 30%);
    position: relative;
    display: flex;
    flex-direction: column;
    height: calc(100vh / var(--zoom, 1));
    font-size: 15px;
  }
  main {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template-columns: minmax(320px, 25%) minmax(0, 1fr) var(--side);
  }
  .side {
    display: flex;
    flex-direction: column;
    min-height: 0;
    border-left: 1px solid var(--line);
  }
  .detail {
    flex: 1;
    min-height: 0;
    overflow-y: auto;
    display: flex;
    flex-direction: column;
    gap: 14px;
    padding: 16px 18px;
  }
  .detail > :global(*) {
    flex: none;
  }
  .detail :global(h3) {
    margin: 10px 0 4px;
    font-size: 15px;
  }
  .detail :global(summary) {
    min-height: 44px;
    line-height: 44px;
    color: var(--quiet);
    cursor: pointer;
  }
  .resume {
    flex: none;
    margin: 8px 18px 0;
    background: var(--honey-soft);
    color: var(--ink);
  }
  .none {
    padding: 40px 0;
    text-align: center;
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
    main > :global(.frame) {
      height: 45vh;
      flex: none;
      order: 1;
    }
    .side {
      border-top: 1px solid var(--line);
      border-left: 0;
      scroll-margin-top: 60px; /* below the alarms, which stay at the top */
    }
    .none {
      padding: 0;
    }
    .bars {
      position: sticky;
      bottom: 0;
      z-index: 1400;
    }
  }
</style>
