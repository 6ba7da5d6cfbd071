<script lang="ts">
  import type { Snippet } from 'svelte';
  import BulletinButton from '../../bulletin/BulletinButton.svelte';
  import type { Shown, WarningView } from '../../lib/api/api';
  import { delivers, isOfDepartment } from '../../lib/county/delivery';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { agreedTime } from '../../lib/talk/conversation.svelte';
  import type { Due } from '../../lib/desk/due.svelte';
  import { isUndoable } from '../../lib/desk/undo';
  import { isClosed } from '../../lib/incident/closed';
  import { dispatchRoles, has, policeRoles } from '../../lib/session/session.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import CountyMap from '../../map/CountyMap.svelte';
  import WarningTile from '../../parts/WarningTile.svelte';
  import OrStoredSector from '../../team/OrStoredSector.svelte';
  import { say } from '../../words/words.svelte';
  import Colleagues from './Colleagues.svelte';
  import DutyBar from './DutyBar.svelte';
  import IncidentList from './IncidentList.svelte';
  import OwnPosition from './OwnPosition.svelte';
  import { isNeverRung, type Opened } from './phone';
  import ReportBar from './ReportBar.svelte';
  import RestLine from './RestLine.svelte';
  import Reviews from './Reviews.svelte';

  // The header, the bar and the buttons stay; only the list scrolls.
  const { desk, incidents, due, mapped, bar, warnings, read, select, open }: {
    desk: Desk;
    incidents: Shown[];
    due: Due;
    /** The map stands above the list. */
    mapped: boolean;
    bar: Snippet;
    warnings: WarningView[];
    /** Opens a warning. */
    read: (id: string) => void;
    select: (id: string) => void;
    open: (what: Opened) => void;
  } = $props();

  /** So many of a department's own requests are listed. The rest is found by its number. */
  const mostAsked = 20;

  const department = $derived(isOfDepartment(desk.session.person));
  const names = $derived(has(desk.session.person, [...policeRoles, ...dispatchRoles]));
  const closed = $derived([...desk.county.incidents.values()].filter(isClosed).sort((a, b) => b.raised_at.localeCompare(a.raised_at)));
  /** What a department has asked for stays listed after it was done: the receipt is read then. */
  const asked = $derived(department ? closed.filter((i) => i.mine?.raised).slice(0, mostAsked) : []);
  const listed = $derived([...incidents, ...closed.filter((i) => asked.includes(i) || isUndoable(i, clock.now))]);

  /** Checking the work and ringing the reporter are not for whoever did the work. */
  const tasks = $derived(due.list.filter((t) => t.task !== 'verify' && t.task !== 'follow_up'));
  const ended = $derived(tasks.filter((t, k) => tasks.findIndex((o) => o.incident === t.incident) === k && !listed.some((i) => i.id === t.incident)));
  const seen = $derived([...desk.county.incidents.values()].map((i) => `${i.id}${i.status}${i.mine?.step ?? ''}${i.steps?.length ?? 0}${agreedTime(i)?.at ?? ''}`).join());

  $effect(() => {
    void seen;
    return due.follow();
  });

  $effect(() => {
    if (department && desk.feed.state === 'up') void desk.county.loadIncidents(desk.client).catch(() => undefined);
  });
</script>

<DutyBar {desk} count={incidents.length + ended.length} whose={() => open('device')} />
{@render bar()}
<OrStoredSector {desk} {select} report={() => open('urgent')}>
  {#if mapped}
    <div class="map card"><CountyMap county={desk.county} {incidents} me={desk.own.at} {names} {select} tap={(at) => desk.own.tapped(at)} /></div>
  {/if}
  <main class={{ mapped }}>
    {#each warnings as w (w.id)}<WarningTile {desk} warning={w} all={warnings} open={() => read(w.id)} />{/each}
    {#if !isNeverRung(desk)}
      {#if desk.own.duty}<OwnPosition own={desk.own} />{:else}<p class="quiet">{say('phone.duty.off')}</p>{/if}
    {/if}
    {#if !isNeverRung(desk) || desk.bell.view?.resting}<RestLine {desk} />{/if}
    <IncidentList {desk} incidents={listed} {tasks} {ended} warned={warnings.some((w) => w.state === 'open')} {select} />
    {#if isNeverRung(desk) && !department && !listed.length}<p class="quiet">{say('held.device')}</p>{/if}
    <Reviews {desk} />
    <BulletinButton {desk} open={() => open('bulletin')} />
    {#if mapped}<Colleagues {desk} {names} />{/if}
  </main>
  {#if desk.county.categories.length}<ReportBar {open} {department} delivers={delivers(desk.county.categories)} />{/if}
</OrStoredSector>

<style>
  .map {
    flex: 1 1 0;
    margin: 0 var(--side) 6px;
    overflow: hidden;
  }
  main {
    position: relative;
    flex: 1 1 0;
    padding: 0 var(--side) 8px;
    overflow-y: auto;
  }
  main > :global(button.warning) {
    margin-bottom: 8px;
  }
  /* The map has what the list leaves. */
  .mapped {
    flex: 0 1 auto;
    max-height: 42%;
  }
</style>
