<script lang="ts" module>
  import { later } from '../../parts/later.svelte';

  const BulletinDialog = later(() => import('../../bulletin/BulletinDialog.svelte'));
  const DeliverForm = later(() => import('./DeliverForm.svelte'));
  const DeviceSheet = later(() => import('./DeviceSheet.svelte'));
  const IncidentSheet = later(() => import('./IncidentSheet.svelte'));
  const WarningPage = later(() => import('./WarningPage.svelte'));
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import { SvelteMap } from 'svelte/reactivity';
  import type { Shown } from '../../lib/api/api';
  import { tab } from '../../lib/browser/storage';
  import type { PageDesks } from '../../lib/desk/pagedesks.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Due } from '../../lib/desk/due.svelte';
  import { isUndoable } from '../../lib/desk/undo';
  import { toneKey } from '../../lib/duty/alarms.svelte';
  import type { Item } from '../../lib/outbox/item';
  import { isCommitted, isOver, participationOf } from '../../lib/incident/participation';
  import { dispatchRoles, has, policeRoles } from '../../lib/session/session.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import { storedTasks } from '../../lib/duty/owntasks';
  import type { OwnAnswer } from '../../lib/duty/warningnotes';
  import LinkMark from '../../parts/LinkMark.svelte';
  import OneBar from '../../parts/OneBar.svelte';
  import { isOrder } from '../../words/warning';
  import AlarmScreen from './AlarmScreen.svelte';
  import { calling, ended as endedOf, endedUnanswered, nameOf, onTop, read, underWay } from './calls';
  import Covering from './Covering.svelte';
  import EndedBar from './EndedBar.svelte';
  import EndedCard from './EndedCard.svelte';
  import FirstPage from './FirstPage.svelte';
  import LinkedAlarm from './LinkedAlarm.svelte';
  import NewAlarm from './NewAlarm.svelte';
  import OthersDialog from './OthersDialog.svelte';
  import { isShutOut, type Opened } from './phone';
  import PhoneBars from './PhoneBars.svelte';
  import ReportChoice from './ReportChoice.svelte';
  import ReportForm from './ReportForm.svelte';
  import StoreTasks from './StoreTasks.svelte';
  import SupportScreen from './SupportScreen.svelte';
  import Undoable from './Undoable.svelte';
  import { wordingOf, type Warned } from './warned.svelte';
  import WarningScreen from './WarningScreen.svelte';
  import WarningWatch from './WarningWatch.svelte';

  const { desk, pageDesks }: { desk: Desk; pageDesks: PageDesks } = $props();

  /** In px. */
  const shortScreen = 560;
  /** Tasks of so many days are asked for: enough to tell what can wait. */
  const daysAhead = 90;
  const storedAs = 'hive.patrol.opened';

  /** Kept here, so that the list is in order at once on the way back from an incident. */
  const due = $derived(new Due(desk.client, true, daysAhead));
  const police = $derived(has(desk.session.person, [...policeRoles, ...dispatchRoles]));
  let chosenID = $state<string>();
  let opened = $state<Opened>();
  /** Police have their live map, where there is room for it; others ask for one. */
  let mapped = $derived(police && window.innerHeight > shortScreen);
  /** The category that is being reported. */
  let reporting = $state<string>();
  /** What was reported last, for as long as its dialog is open: an alarm may cover it meanwhile. */
  let reported = $state<Item>();
  /** The alarm that fills the screen, and the one that the person picked. */
  let reading = '';
  let picked = $state('');
  let pickedAt = $state(0);
  /** Where the screen that is open has its bar. */
  let slot = $state<HTMLElement>();
  let listing = $state(false);
  const warnedAt = new SvelteMap<Desk, Warned>();
  /** The warning whose page is open. It lies over an open incident. */
  let warningID = $state<string>();

  /** A due task may belong to a closed incident, which frames do not carry. The station records who opens a sealed one. */
  function choose(id: string): void {
    [chosenID, warningID] = [id, undefined];
    const i = desk.county.incidents.get(id);
    if (!i || i.sealed || desk.county.category(i.category)?.sealed) void desk.county.loadIncident(desk.client, id).catch(() => undefined);
  }

  /** Incidents that need this person: alarms, assignments that still need a report, and where he is still at the scene. */
  function onScreen(i: Shown): boolean {
    const me = desk.session.person?.id;
    const part = participationOf(i, me);
    return !isClosed(i) && (part.assigned || part.step === 'on_scene' || (!isOver(i, me) && Boolean(i.alarm?.open || i.mine || isCommitted(part))));
  }
  const stored = $derived(desk.feed.state === 'up' || desk.session.refused ? [] : storedTasks(desk.session.person?.id).filter((i) => !desk.county.incidents.has(i.id)));
  const open = $derived(isShutOut(desk) ? [] : [...desk.county.incidents.values(), ...stored].filter(onScreen));
  const undoable = $derived(isShutOut(desk) ? [] : [...desk.county.incidents.values()].filter((i) => isUndoable(i, clock.now)));
  const chosen = $derived<Shown | undefined>(chosenID ? (desk.county.incidents.get(chosenID) ?? stored.find((i) => i.id === chosenID)) : undefined);
  const all = $derived(calling(desk, pageDesks.desks));
  const calls = $derived.by(() => {
    const top = onTop(all, picked, reading, pickedAt);
    reading = top[0] ? nameOf(top[0]) : '';
    return top;
  });
  const call = $derived(calls[0]);
  const alarm = $derived(call?.ringing);
  const warned = $derived(warnedAt.get(desk));
  const warning = $derived(warned?.list.find((w) => w.id === warningID));
  /** Whose warning fills the screen, unless an alarm does. */
  const asked = $derived([...warnedAt.values()].find((w) => isOrder(w.asking)) ?? [...warnedAt.values()].find((w) => w.asking));
  const covered = $derived(Boolean(alarm ?? asked));
  const over = $derived(endedOf(pageDesks.desks));
  /** Alarms that nobody here answered share one bar, which names the latest. */
  const missed = $derived(endedUnanswered(pageDesks.desks).pop());
  /** "Go home" is not said to somebody who has another incident in hand or before him. */
  const goesOn = $derived.by(() => {
    if (!over || over.ended.into) return false;
    const { incident } = over.ended;
    return (chosen && chosen.id !== incident && onScreen(chosen)) || pageDesks.desks.some((d) => underWay(d, incident).length > 0);
  });

  // What was open before a reload opens again, once its category says whether the reading is recorded.
  let before = tab.read(storedAs);
  $effect(() => {
    const own = (id: string): string => `${desk.session.person?.id ?? ''}/${id}`;
    const i = before && !chosenID ? [...open, ...undoable].find((o) => own(o.id) === before) : undefined;
    if (i && desk.county.incidents.has(i.id) && desk.county.category(i.category)) untrack(() => choose(i.id));
    if (chosenID) {
      before = null;
      tab.write(storedAs, own(chosenID));
    } else if (!before) tab.drop(storedAs);
  });

  // The screen of a merged alarm becomes that of the one that goes on.
  $effect(() => {
    const into = chosen?.status === 'merged' ? desk.alarms.merged.get(chosen.id) : undefined;
    if (into && desk.county.incidents.has(into)) untrack(() => choose(into));
  });

  // Whoever raised an alarm is not asked whether he comes, unless he is sent.
  $effect(() => {
    for (const r of desk.alarms.ringing) {
      if (!r.aside && !r.order && !r.frame.support && desk.county.incidents.get(r.frame.incident)?.mine?.raised) desk.alarms.putAside(r);
    }
  });

  // Left open, the list of alarms would cover the next one.
  $effect(() => {
    if (!all.length) listing = false;
  });

  function close(): void {
    [opened, reporting, reported] = [undefined, undefined, undefined];
  }

  /** Shows an incident at the desk of the person who answered. */
  function show(who: Desk, id: string): void {
    for (const d of pageDesks.desks) d.alarms.dismissAllEnded();
    pageDesks.show(who);
    choose(id);
  }

  /** An alarm that still asks for an answer comes to the top; anything else opens as an incident. */
  function openLinked(who: Desk, id: string): void {
    pageDesks.show(who);
    pick(id);
    if (opened === 'device') opened = undefined;
    if (!all.some(([c]) => c && nameOf(c) === id)) show(who, id);
  }

  function showWarning(who: Desk, id: string): void {
    if (who !== desk) chosenID = undefined;
    pageDesks.show(who);
    warningID = id;
  }

  function answerWarning(answer: OwnAnswer): void {
    const [who, w] = [asked, asked?.asking];
    if (!who || !w) return;
    who.answer(w, answer);
    if (!reporting) close();
    showWarning(who.desk, w.id);
  }

  /** Closes the incident as well, unless he is still at the scene, where he may need support, or can take its end back. */
  function readEnd(id: string): void {
    read(pageDesks.desks, id);
    const stays = chosen && !isClosed(chosen) && participationOf(chosen, desk.session.person?.id).step === 'on_scene';
    if (chosenID === id && !stays && !undoable.some((i) => i.id === id)) chosenID = undefined;
  }

  function readMissed(): void {
    for (const { desk: d, ended } of endedUnanswered(pageDesks.desks)) d.alarms.dismissEnded(ended);
  }

  function pick(name: string): void {
    [picked, pickedAt] = [name, Date.now()];
    listing = false;
  }
</script>

{#snippet whose()}
  <button type="button" class="plain whose" aria-haspopup="dialog" onclick={() => (opened = 'device')}>{desk.session.person?.name} ▾</button>
{/snippet}

{#snippet bar()}<div class="slot" {@attach (place) => void (slot = place)}></div>{/snippet}

<NewAlarm {all} />
<div class="patrol" inert={covered}>
  <LinkMark {desk} />
  <OneBar into={slot}>
    <PhoneBars {desk} {pageDesks} incidents={open} opened={warning ? undefined : chosen?.id} {show} />
    <LinkedAlarm {pageDesks} open={openLinked} />
    {#each pageDesks.desks as d (d)}
      <WarningWatch desk={d} all={warnedAt} listed={d === desk && !chosen && !warning} opened={d === desk ? warningID : undefined} open={(id) => showWarning(d, id)} />
    {/each}
    {#if over && goesOn}<EndedBar desk={over.desk} ended={over.ended} goesOn read={readEnd} />{/if}
    {#if missed}<EndedBar desk={missed.desk} ended={missed.ended} goesOn={pageDesks.desks.some((d) => underWay(d, missed.ended.incident).length > 0)} read={readMissed} />{/if}
  </OneBar>
  {#each pageDesks.desks as d (d)}
    <Covering desk={d} />
    <StoreTasks desk={d} />
    <Undoable desk={d} />
  {/each}
  {#if isShutOut(desk)}
    {@render whose()}
    {@render bar()}
  {:else if warned && warning}
    {#key warning.id}<WarningPage {warned} {warning} {bar} close={() => (warningID = undefined)} />{/key}
  {:else if chosen}
    {#if pageDesks.desks.length > 1}{@render whose()}{/if}
    {#key chosen.id}<IncidentSheet {desk} incident={chosen} close={() => (chosenID = undefined)} select={choose} {bar} />{/key}
  {:else}
    <FirstPage {desk} incidents={open} {due} {mapped} {bar} warnings={warned?.list ?? []} read={(id) => (warningID = id)} select={choose} open={(what) => (opened = what)} />
  {/if}
</div>
{#if call && alarm?.frame.support}
  {#key alarm.frame.support}<SupportScreen desk={call.desk} ringing={alarm} {show} />{/key}
{:else if call}
  {#key `${nameOf(call)}/${toneKey(call.ringing)}`}<AlarmScreen {calls} others={all.length - 1} choose={() => (listing = true)} {show} />{/key}
{:else if asked?.asking}
  {#key `${asked.desk.session.person?.id}/${asked.asking.id}/${asked.asking.asked}/${wordingOf(asked.asking)}`}
    <WarningScreen warned={asked} warning={asked.asking} shared={pageDesks.desks.length > 1} answer={answerWarning} />
  {/key}
{:else if over && !goesOn}
  {#key over.ended}<EndedCard desk={over.desk} ended={over.ended} read={readEnd} {show} />{/key}
{/if}
{#if listing && all.length}<OthersDialog {all} {pick} close={() => (listing = false)} />{/if}
{#if !covered}
  {#if reporting}<ReportForm {desk} id={reporting} {close} bind:sent={reported} />
  {:else if opened === 'bulletin'}<BulletinDialog {desk} {close} />
  {:else if opened === 'deliver'}<DeliverForm {desk} {close} />
  {:else if opened === 'device'}<DeviceSheet {desk} {pageDesks} {mapped} showMap={(shown) => (mapped = shown)} {close} />
  {:else if opened}<ReportChoice categories={desk.county.categories} kind={opened} choose={(category) => (reporting = category)} {close} />{/if}
{/if}

<style>
  /* On the page itself, so that its dialogs have them too. */
  :global(body) {
    font-size: 17px;
    --side: 14px;
  }
  :global(small) {
    font-size: 17px;
  }
  .patrol {
    isolation: isolate; /* its dialogs stay below an alarm */
    position: fixed;
    top: 0;
    right: 0;
    bottom: 0;
    left: 0;
    display: flex;
    flex-direction: column;
    overflow-y: auto;
  }
  :global(.patrol) > .slot {
    --around-bar: 0 var(--side) 8px;
  }
  .whose {
    flex: none;
    border-radius: 0;
    text-align: left;
  }
  @media (max-width: 340px) {
    :global(body) {
      --side: 10px;
    }
  }
</style>
