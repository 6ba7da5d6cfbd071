<script lang="ts">
  import { untrack } from 'svelte';
  import Answering, { answersProposal } from '../../bulletin/Answering.svelte';
  import type { Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import { walksOf } from '../../lib/desk/covered.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { ownAmong } from '../../lib/geo/eta';
  import { isComing } from '../../lib/duty/ownactions';
  import { framed } from '../../lib/browser/framed';
  import { isCommitted, isOver, isUnderWay, participationOf, referredToMe } from '../../lib/incident/participation';
  import { dispatchRoles, has, policeRoles } from '../../lib/session/session.svelte';
  import { openReferrals } from '../../lib/incident/village';
  import { formatVoice } from '../../lib/sound/voice';
  import CountyMap from '../../map/CountyMap.svelte';
  import Channel from '../../parts/Channel.svelte';
  import CheckIn from '../../parts/CheckIn.svelte';
  import Covered from '../../map/Covered.svelte';
  import { additionsOf } from '../../lib/talk/news';
  import Nearby from '../../parts/Nearby.svelte';
  import Chase from '../../parts/Chase.svelte';
  import Departments from '../../parts/Departments.svelte';
  import ReferForm from '../../parts/ReferForm.svelte';
  import DeviceMark from '../../parts/DeviceMark.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import Navigate from '../../parts/Navigate.svelte';
  import News from '../../parts/News.svelte';
  import Photo from '../../parts/Photo.svelte';
  import RedButtonLink from '../../parts/RedButtonLink.svelte';
  import Responders from '../../parts/Responders.svelte';
  import Say from '../../parts/Say.svelte';
  import { callerAt, callFor } from '../../lib/desk/support';
  import SupportCalls from '../../parts/SupportCalls.svelte';
  import Thread from '../../parts/Thread.svelte';
  import PagedTimeline from '../../parts/PagedTimeline.svelte';
  import Unconfirmed from '../../parts/Unconfirmed.svelte';
  import Voice from '../../parts/Voice.svelte';
  import WithReporter from '../../parts/WithReporter.svelte';
  import WordsLost from '../../parts/WordsLost.svelte';
  import Written from '../../parts/Written.svelte';
  import Lead from '../../team/Lead.svelte';
  import { leads, leadsSearch } from '../../team/lead';
  import MapTask from '../../team/MapTask.svelte';
  import { Searcher } from '../../team/searcher.svelte';
  import Sectors from '../../team/Sectors.svelte';
  import { TeamMap } from '../../team/teammap.svelte';
  import { categoryWords, placeWords } from '../../words/phrases';
  import { departments } from '../../words/roles.svelte';
  import { say } from '../../words/words.svelte';
  import Colleagues from './Colleagues.svelte';
  import DoDont from '../../parts/DoDont.svelte';
  import { endOf } from './ends';
  import FieldForm from './FieldForm.svelte';
  import MySupport from './MySupport.svelte';
  import SayFound from './SayFound.svelte';
  import SetTimer from './SetTimer.svelte';
  import SupportButton from './SupportButton.svelte';
  import OpenHere from './OpenHere.svelte';
  import OwnPosition from './OwnPosition.svelte';
  import OwnSteps from './OwnSteps.svelte';
  import { routeTo } from './route.svelte';
  import { isPaperwork, isSmall } from './small';
  import { agoWords, metresTo, nearMetres, placeOf, whereWords } from '../../lib/desk/where';
  import DescriptionCard from './DescriptionCard.svelte';
  import AskedWork from './AskedWork.svelte';
  import { isOfDepartment } from '../../lib/county/delivery';
  import DepartmentWork from './DepartmentWork.svelte';
  import TravelChoice from './TravelChoice.svelte';
  import VillageSteps from './VillageSteps.svelte';
  import Work from './Work.svelte';
  import OwnSightings from '../../parts/OwnSightings.svelte';

  // One incident on the full screen. The category and place stay visible, and the next step is within reach of the
  // thumb.
  const { desk, incident: i, close, select }: { desk: Desk; incident: Shown; close: () => void; select: (id: string) => void } = $props();

  const into = $derived(desk.county.incidents.get(i.merged_into ?? i.mine?.merged_into ?? ''));
  const me = $derived(desk.session.person?.id);
  const category = $derived(desk.county.category(i.category));
  const part = $derived(participationOf(i, me));
  const over = $derived(isOver(i, me));
  const small = $derived(isSmall(i, category));
  const paperwork = $derived(isPaperwork(i));
  /** A small matter that this person took in the village, also once a department or the township has it, or after handing up an answer. */
  const took = $derived(Boolean(category?.village) && !i.timeline && !i.waves.length && !i.round && (isCommitted(part) || (part.step === 'released' && openReferrals(i).length > 0)));
  /** A task without an alarm needs a report of the work. */
  const works = $derived(Boolean(category && !category.alarm && (part.assigned || ((i.offered || took) && isCommitted(part)))));
  /** Rounds and visits: the village's own, but nothing that it settles. */
  const visits = $derived(part.assigned && category?.level === 'village' && !category.village);
  const handles = $derived(Boolean(i.timeline) || Boolean(i.mine?.assigned));
  /** People with the whole history, and those who work on a small matter. Others called to an alarm have the card alone. */
  /** What is offered to a whole village says nothing of each person. An older station would refuse notes from most of them. */
  const writes = $derived((i.may?.includes('note') ?? Boolean(i.offered)) && (Boolean(i.timeline) || desk.county.knows(formatVoice)));
  const talks = $derived(Boolean(i.timeline ?? i.thread) || (writes && (works || Boolean(i.offered) || Boolean(i.mine?.say_again))));
  const asked = $derived(Boolean(i.mine?.raised) && isOfDepartment(desk.session.person));
  const referred = $derived(referredToMe(i));
  /** Who has it in hand may ask a department, as the station says. */
  const refers = $derived(!i.timeline && isCommitted(part) && Boolean(i.may?.includes('referred')) && departments().length > 0);
  /** What somebody asked for on behalf of his own department, or what a department has, is not for him to answer, unless he is sent. */
  const answers = $derived((Boolean(part.order) || (!referred && (!openReferrals(i).length || Boolean(i.alarm?.open) || Boolean(i.offered)))) && (i.may?.includes('accepted') ?? true));
  const names = $derived(has(desk.session.person, [...policeRoles, ...dispatchRoles]));
  const searcher = new Searcher(() => desk, () => i.id);
  const map = new TeamMap(() => desk, () => (over ? undefined : i), searcher);
  /** Once there is a team, who is on the way matters less than the map, and stands below it. */
  const teamed = $derived(Boolean(i.team?.leader ?? i.team?.drawn) && !over);
  /** Who sets off for a sector is asked whether to mark his ground. Below the map he would not see the question. */
  const asksFirst = $derived(!framed && Boolean(searcher.held) && untrack(() => walksOf(desk)).agreed(i.id) === undefined);
  /** Nobody needs a route beside his own sector, nor the leader one across all sectors. */
  const arrived = $derived(searcher.nearest ? (metresTo(desk, searcher.nearest) ?? 0) < nearMetres : leads(desk, i) && Boolean(i.team?.drawn));
  const helps = $derived(callFor(i, me));
  /** Whoever goes to help is led to the caller. */
  const caller = $derived(helps && callerAt(desk.county, helps));
  const route = routeTo(() => desk, () => caller ?? (over || arrived || paperwork ? undefined : (searcher.goal ?? i.place)), () => ((caller ?? searcher.goal) ? undefined : i));
  const travelling = $derived(route.words !== undefined && !searcher.sector && (part.step === 'accepted' || part.step === 'en_route'));
  /** For people with full access. Work without an alarm has the report in its own card. */
  const reported = $derived(works || referred ? undefined : i.note);
  /** The map has this person's minutes, so the station's estimate is left out. */
  const own = $derived(route.words && !searcher.sector && part.step === 'en_route' ? ownAmong(i.responders ?? [], desk.session.person) : undefined);
  let working = $state(false);
  let referring = $state(false);
  let mapBox = $state<HTMLElement>();

  // The buttons that ask for a tap on the map may stand far from it.
  const tapping = $derived(map.task?.for ?? map.chosen?.id);
  $effect(() => {
    if (tapping) mapBox?.scrollIntoView({ block: 'nearest' });
  });
</script>

{#snippet conversation()}
  <section class="card talk" aria-label={say('thread.title')}>
    <Thread {desk} incident={i} />
    {#if writes}<Say {desk} incident={i} />{/if}
  </section>
{/snippet}

{#snippet responders()}
  {#if category?.alarm}<Responders people={i.responders ?? []} {own} wanted={(i.wanted ?? 0) - (i.coming ?? 0)} />{/if}
{/snippet}

<main class="g{i.grade}" aria-labelledby="incident">
  <header>
    <button type="button" class="plain" aria-label={say('app.back')} onclick={close}>‹</button>
    <div>
      <h1 id="incident">{#if i.drill}<DrillMark />{/if}<span class="mark"><GradeMark grade={i.grade} /></span> {categoryWords(category, i.category)}</h1>
      <!-- Beside a sector's distance in the footer, a second one would mislead. -->
      <p><DeviceMark of={i} {category} />{searcher.sector ? placeWords(i.place, desk.county.gridName) : whereWords(desk, i.place)}</p>
    </div>
    <span class="figures">{agoWords(i.raised_at, clock.now)}</span>
  </header>
  <div class="body">
    {#if !isClosed(i)}<MySupport {desk} incident={i} />{/if}
    <SupportCalls {desk} incident={i} />
    {#if over}
      <p class="over" role="status"><strong>{i.status === 'merged' && !i.waves.length ? say('phone.merged') : endOf(i.alarm?.ended_by_kind ?? i.status).title}</strong></p>
      {#if into}<button type="button" class="act" onclick={() => select(into.id)}>{say('phone.merged.show')}</button>{/if}
    {:else if !answersProposal(i)}
      <Unconfirmed {desk} incident={i} ringBack marked={!small} />
      {#if i.village_only && !i.mine?.raised}<p class="notice" role="status">{say('place.villageonly')}</p>{/if}
      <WordsLost incident={i} {me} />
      {#if part.assigned && !part.step}<p><strong>{say('phone.sent')}</strong></p>{/if}
      {#if isUnderWay([i], me) && !paperwork}<OwnPosition own={desk.own} />{/if}
      {#if !paperwork}<DescriptionCard {desk} category={i.category} card={i.card} incident={i} titled={small} />{/if}
      {#if i.chase}<SayFound {desk} incident={i} />{/if}
      {#if i.chase && !i.team?.whole}<OwnSightings {desk} incident={i} />{/if}
      {#if !i.chase && !paperwork}<SetTimer {desk} incident={i} />{/if}
      {#if reported}<p class="card told"><Written text={reported} /></p>{/if}
      {#if additionsOf(i).length}<div class="card told"><News incident={i} /></div>{/if}
      {#if asksFirst}<Covered {desk} incident={i} />{/if}
      {#if searcher.busy}<DoDont card={i.card} />{:else}<Lead {desk} incident={i} {map} />{/if}
      {#if !teamed}{@render responders()}{/if}
    {/if}
    <RedButtonLink {desk} incident={i} show={select} />
    {#if referred && !over}{#key referred.department}<DepartmentWork {desk} incident={i} own={referred} />{/key}
    {:else if i.departments?.length}<div class="card whose"><Departments list={i.departments} {category} photos={desk.photos} /></div>{/if}
    {#if asked}<AskedWork {desk} incident={i} />{/if}
    {#if answersProposal(i)}<Answering {desk} incident={i} />
    {:else if works}<Work {desk} incident={i} />
    {:else if i.offered && i.mine?.note}<p class="card told"><Written text={i.mine.note} /></p>{/if}
    <WithReporter {desk} incident={i} />
    {#if works && visits}<OpenHere {desk} incident={i} {select} />{/if}
    {#if talks && !category?.alarm}{@render conversation()}{/if}
    {#if refers}
      <button type="button" aria-expanded={referring} onclick={() => (referring = !referring)}>{say('refer.button')}</button>
      {#if referring}<ReferForm {desk} incident={i} done={() => (referring = false)} />{/if}
    {/if}
    {#if !paperwork}
      <div class="card map" class:large={leads(desk, i) || map.task} bind:this={mapBox}>
        <CountyMap county={desk.county} incidents={[i]} selected={i.id} me={placeOf(desk)} route={over && !caller ? undefined : route.words} line={route.line} goal={caller ?? searcher.goal} overlay={map.overlay} {names} near select={() => undefined} />
      </div>
      {#if travelling && i.may?.includes('travel_chosen')}<TravelChoice {desk} incident={i} />{/if}
    {/if}
    {#if searcher.busy && !over}<Lead {desk} incident={i} {map} />{/if}
    {#if !over}<Sectors incident={i} {map} stepped={leadsSearch(desk, i) && isComing(part.step)} />{/if}
    {#if !over}<Channel {desk} incident={i} />{#if !asksFirst}<Covered {desk} incident={i} />{/if}<Nearby {desk} incident={i} />{/if}
    <CheckIn {desk} incident={i} />
    {#if (i.chase || over) && !paperwork}<SetTimer {desk} incident={i} />{/if}
    {#if caller || (!over && !paperwork)}<Navigate place={caller ?? searcher.goal ?? i.place} />{/if}
    {#if i.alarm?.open && !over}<Colleagues {desk} {names} incident={i} />{/if}
    {#if teamed}{@render responders()}{/if}
    {#if i.chase && !over}<Chase {desk} incident={i} />{/if}
    {#if !over && !searcher.busy && (!referred || i.alarm?.open)}<DoDont card={i.card} />{/if}
    {#if talks && category?.alarm}{@render conversation()}{/if}
    {#if !talks && i.mine?.photos?.length}<p class="photos">{#each i.mine.photos as h (h)}<Photo photos={desk.photos} hash={h} />{/each}</p>{/if}
    {#if !talks}{#each i.mine?.voices ?? [] as h (h)}<p><Voice photos={desk.photos} hash={h} /></p>{/each}{/if}
    {#if handles && !works}
      <button type="button" aria-expanded={working} onclick={() => (working = !working)}>{say('course.feedback')}</button>
      {#if working}<FieldForm {desk} incident={i} done={() => (working = false)} />{/if}
    {/if}
    {#if i.timeline?.length}
      <details>
        <summary>{say('dispatch.timeline')}</summary>
        <PagedTimeline {desk} incident={i} turns={i.turns} />
      </details>
    {/if}
  </div>
  {#if map.task ?? map.chosen}<footer><MapTask incident={i} {map} /></footer>
  {:else if !over && !part.assigned && (took || (i.offered && answers))}<footer><VillageSteps {desk} incident={i} /></footer>
  {:else if !over && answers}<footer><OwnSteps {desk} incident={i} {searcher} {map} /></footer>
  {:else if part.step === 'on_scene' && !isClosed(i) && !paperwork}<footer class="alone"><SupportButton {desk} incident={i} /></footer>{/if}
</main>

<style>
  .alone {
    display: grid;
  }
  main {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-height: 0;
    --edge: var(--g4);
    --paper: var(--on-grade);
  }
  .g1 {
    --edge: var(--g1);
  }
  .g2 {
    --edge: var(--g2);
  }
  .g3 {
    --edge: var(--g3);
  }
  header {
    display: flex;
    align-items: center;
    gap: 6px;
    padding: 6px 18px 6px 4px;
    background: var(--edge);
    color: var(--paper);
  }
  header button {
    flex: none;
    color: inherit;
    font-size: 30px;
    line-height: 1;
  }
  header div {
    flex: 1;
    min-width: 0;
  }
  header p {
    font-size: 15px;
  }
  h1 {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 8px;
    font-size: 20px;
    line-height: 1.25;
  }
  .mark {
    display: inline-flex;
    font-size: 16px;
    --g1: var(--paper);
    --g2: var(--paper);
    --g3: var(--paper);
    --g4: var(--paper);
    --on-grade: var(--edge);
  }
  .figures {
    flex: none;
    font-size: 15px;
  }
  .body {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 14px;
    min-height: 0;
    padding: 14px 18px 18px;
    overflow-y: auto;
  }
  .body > :global(*) {
    flex: none;
  }
  .over {
    font-size: 20px;
  }
  .map {
    height: 34vh;
    overflow: hidden;
  }
  .large {
    height: 42vh;
  }
  .told {
    padding: 14px;
    font-weight: 700;
    overflow-wrap: anywhere;
  }
  .talk {
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding: 14px;
  }
  .whose {
    padding: 14px;
  }
  .photos {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  summary {
    min-height: 44px;
    padding: 10px 0;
    font-weight: 700;
    cursor: pointer;
  }
  footer {
    padding: 8px 18px 14px;
    border-top: 1px solid var(--line);
    background: var(--ground);
  }
</style>
