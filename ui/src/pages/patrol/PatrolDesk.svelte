<script lang="ts">
  import BulletinButton from '../../bulletin/BulletinButton.svelte';
  import BulletinDialog from '../../bulletin/BulletinDialog.svelte';
  import type { Shown } from '../../lib/api/api';
  import type { PageDesks } from '../../lib/desk/pagedesks.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { toneKey } from '../../lib/duty/alarms.svelte';
  import { hearsNoAlarm } from '../../lib/county/groups';
  import type { Item } from '../../lib/outbox/outbox.svelte';
  import { isCommitted, isOver, participationOf } from '../../lib/incident/participation';
  import { dispatchRoles, has, policeRoles } from '../../lib/session/session.svelte';
  import { busyWith, isDeferred, isHeld } from '../../lib/desk/deferral';
  import { storedTasks } from '../../lib/duty/owntasks';
  import CountyMap from '../../map/CountyMap.svelte';
  import Bar from '../../parts/Bar.svelte';
  import LinkBar from '../../parts/LinkBar.svelte';
  import MuteBar from '../../parts/MuteBar.svelte';
  import NewsBar from '../../parts/NewsBar.svelte';
  import Notices from '../../parts/Notices.svelte';
  import OneBar from '../../parts/OneBar.svelte';
  import OrStoredSector from '../../team/OrStoredSector.svelte';
  import TeamBars from '../../team/TeamBars.svelte';
  import { say } from '../../words/words.svelte';
  import AlarmScreen from './AlarmScreen.svelte';
  import { calling, ended as endedOf, nameOf, onTop, read, underWay } from './calls';
  import AskedList from './AskedList.svelte';
  import ChannelBar from '../../parts/ChannelBar.svelte';
  import CheckInBar from './CheckInBar.svelte';
  import Colleagues from './Colleagues.svelte';
  import Covering from './Covering.svelte';
  import CorrectedBar from './CorrectedBar.svelte';
  import DeliverForm from './DeliverForm.svelte';
  import { delivers, isOfDepartment } from '../../lib/county/delivery';
  import DeviceSheet from './DeviceSheet.svelte';
  import DueToday from './DueToday.svelte';
  import DutyBar from './DutyBar.svelte';
  import EndedBar from './EndedBar.svelte';
  import EndedCard from './EndedCard.svelte';
  import IncidentList from './IncidentList.svelte';
  import IncidentSheet from './IncidentSheet.svelte';
  import LinkedAlarm from './LinkedAlarm.svelte';
  import NewAlarm from './NewAlarm.svelte';
  import OthersDialog from './OthersDialog.svelte';
  import NewDeviceBar from './NewDeviceBar.svelte';
  import ReportBar from './ReportBar.svelte';
  import ReportForm from './ReportForm.svelte';
  import Reviews from './Reviews.svelte';
  import StoreTasks from './StoreTasks.svelte';
  import SupportBar from './SupportBar.svelte';
  import SupportScreen from './SupportScreen.svelte';

  const { desk, pageDesks }: { desk: Desk; pageDesks: PageDesks } = $props();

  let chosenID = $state<string>();
  let device = $state(false);
  let posting = $state(false);
  let delivering = $state(false);
  const department = $derived(isOfDepartment(desk.session.person));
  const isQuiet = (d: Desk): boolean => hearsNoAlarm(d.session.person, d.county.categories);
  /** A station that is behind may refuse somebody whom the next one lets in. */
  const isShutOut = (d: Desk): boolean => d.session.refused === 'access_ended' && d.feed.state !== 'up';
  /** The category that is being reported; empty: it is still to be chosen. */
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

  /** A due task may belong to a closed incident, which frames do not carry. The station records who opens a sealed one. */
  function choose(id: string): void {
    chosenID = id;
    const i = desk.county.incidents.get(id);
    if (!i || i.sealed || desk.county.category(i.category)?.sealed) void desk.county.loadIncident(desk.client, id).catch(() => undefined);
  }

  /** Incidents that need this person: alarms, and assignments that still need a report. */
  function onScreen(i: Shown): boolean {
    const me = desk.session.person?.id;
    const part = participationOf(i, me);
    if (department && i.mine?.raised && !i.departments?.some((d) => d.mine)) return false; // listed with what was asked for
    return !isClosed(i) && (part.assigned || (!isOver(i, me) && Boolean(i.alarm?.open || i.mine || isCommitted(part))));
  }
  const stored = $derived(desk.feed.state === 'up' || desk.session.refused ? [] : storedTasks(desk.session.person?.id).filter((i) => !desk.county.incidents.has(i.id)));
  const open = $derived(isShutOut(desk) ? [] : [...desk.county.incidents.values(), ...stored].filter(onScreen));
  const chosen = $derived<Shown | undefined>(chosenID ? (desk.county.incidents.get(chosenID) ?? stored.find((i) => i.id === chosenID)) : undefined);
  const all = $derived(calling(desk, pageDesks.desks));
  const calls = $derived.by(() => {
    const top = onTop(all, picked, reading, pickedAt);
    reading = top[0] ? nameOf(top[0]) : '';
    return top;
  });
  const call = $derived(calls[0]);
  const alarm = $derived(call?.ringing);
  const busy = $derived(busyWith(desk));
  const waiting = $derived(desk.alarms.ringing.filter((r) => !r.aside && isDeferred(desk, r, busy) && !isHeld(desk, r)).length);
  const names = $derived(has(desk.session.person, [...policeRoles, ...dispatchRoles]));
  const over = $derived(endedOf(pageDesks.desks));
  /** "Go home" is not said to somebody who has another incident in hand or before him. */
  const goesOn = $derived.by(() => {
    if (!over || over.ended.into) return false;
    const { incident } = over.ended;
    return (chosen && chosen.id !== incident && onScreen(chosen)) || pageDesks.desks.some((d) => underWay(d, incident).length > 0);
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

  function endReport(): void {
    [reporting, reported] = [undefined, undefined];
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
    device = false;
    if (!all.some(([c]) => c && nameOf(c) === id)) show(who, id);
  }

  /** Closes the incident as well: nothing is left to do. */
  function readEnd(id: string): void {
    read(pageDesks.desks, id);
    if (chosenID === id) chosenID = undefined;
  }

  function pick(name: string): void {
    [picked, pickedAt] = [name, Date.now()];
    listing = false;
  }
</script>

{#snippet whose()}
  <button type="button" class="plain whose" aria-haspopup="dialog" onclick={() => (device = true)}>{desk.session.person?.name} ▾</button>
{/snippet}

{#snippet bar()}<div {@attach (place) => void (slot = place)}></div>{/snippet}

<NewAlarm {all} />
<div class="patrol" inert={Boolean(alarm)}>
  <OneBar into={slot}>
    <LinkBar {desk} wifi />
    {#if !pageDesks.desks.every(isQuiet)}<MuteBar sound={desk.sound} belled={pageDesks.desks.every((d) => isQuiet(d) || (d.bell.setUp && !d.bell.view?.resting))} />{/if}
    <LinkedAlarm {pageDesks} open={openLinked} />
    {#if over && goesOn}<EndedBar desk={over.desk} ended={over.ended} read={readEnd} />{/if}
    {#each open as i (i.id)}<CorrectedBar {desk} incident={i} /><SupportBar {desk} incident={i} {show} />{/each}
    {#each pageDesks.desks as d (d)}
      <CheckInBar desk={d} opened={d === desk ? chosenID : undefined} {show} />
      {#if !isShutOut(d)}
        <TeamBars desk={d} opened={d === desk ? chosenID : undefined} show={(id) => show(d, id)} />
        <NewsBar desk={d} opened={d === desk ? chosenID : undefined} show={(id) => show(d, id)} />
        <ChannelBar desk={d} opened={d === desk ? chosenID : undefined} {show} />
      {/if}
      {#if !chosen}<NewDeviceBar desk={d} />{/if}
      <Covering desk={d} />
      <StoreTasks desk={d} />
    {/each}
    {#if waiting}<Bar rank="nearby">{say('patrol.waiting', { n: waiting })}</Bar>{/if}
    <Notices {desk} />
  </OneBar>
  {#if isShutOut(desk)}
    {@render whose()}
    {@render bar()}
  {:else if chosen}
    {#if pageDesks.desks.length > 1}{@render whose()}{/if}
    {#key chosen.id}<IncidentSheet {desk} incident={chosen} close={() => (chosenID = undefined)} select={choose} {bar} />{/key}
  {:else}
    <DutyBar {desk} whose={() => (device = true)} />
    {@render bar()}
    <OrStoredSector {desk} select={choose} report={() => (reporting = '')}>
      <div class="map" class:small={isQuiet(desk)}>
        <CountyMap
          county={desk.county}
          incidents={open}
          me={desk.own.at}
          {names}
          select={choose}
          tap={(at) => desk.own.tapped(at)}
        />
      </div>
      <main class="sheet">
        <DueToday {desk} select={choose} />
        {#if department}<AskedList {desk} select={choose} />{/if}
        <IncidentList {desk} incidents={open} select={choose} />
        <Reviews {desk} />
        <BulletinButton {desk} open={() => (posting = true)} />
        <Colleagues {desk} {names} />
      </main>
      <ReportBar {desk} report={(category) => (reporting = category)} deliver={department && delivers(desk.county.categories) ? () => (delivering = true) : undefined} />
    </OrStoredSector>
  {/if}
</div>
{#if call && alarm?.frame.support}
  {#key alarm.frame.support}<SupportScreen desk={call.desk} ringing={alarm} {show} />{/key}
{:else if call}
  {#key `${nameOf(call)}/${toneKey(call.ringing)}`}<AlarmScreen {calls} others={all.length - 1} choose={() => (listing = true)} {show} />{/key}
{:else if over && !goesOn}
  {#key over.ended}<EndedCard desk={over.desk} ended={over.ended} read={readEnd} {show} />{/key}
{/if}
{#if listing && all.length}<OthersDialog {all} {pick} close={() => (listing = false)} />{/if}
{#if reporting !== undefined && !alarm}<ReportForm {desk} id={reporting} choose={(category) => (reporting = category)} close={endReport} bind:sent={reported} />{/if}
{#if posting && !alarm}<BulletinDialog {desk} close={() => (posting = false)} />{/if}
{#if delivering && !alarm}<DeliverForm {desk} close={() => (delivering = false)} />{/if}
{#if device && !alarm}<DeviceSheet {desk} {pageDesks} close={() => (device = false)} />{/if}

<style>
  .patrol {
    isolation: isolate; /* its dialogs stay below an alarm */
    display: flex;
    flex-direction: column;
    height: 100vh;
    overflow-y: auto;
    font-size: 17px;
    --side: 14px;
    --around-bar: 0 var(--side) 8px;
  }
  /* The map fills the space above the list. */
  .map {
    flex: 1 0 38vh;
    min-height: 160px;
  }
  /* Whoever hears no alarm works from the list. */
  .small {
    flex: 0 0 160px;
  }
  .small + .sheet {
    flex-grow: 1;
  }
  .sheet {
    flex: 0 1 auto;
    min-height: 16vh;
    overflow-y: auto;
    padding: 12px 16px 24px;
  }
  .whose {
    flex: none;
    border-radius: 0;
    text-align: left;
  }
  @media (max-width: 340px) {
    .patrol {
      --side: 10px;
    }
  }
  @media (min-width: 900px) {
    .map {
      flex-basis: 50vh;
    }
  }
</style>
