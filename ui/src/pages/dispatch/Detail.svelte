<script lang="ts">
  import Answering, { answersProposal } from '../../bulletin/Answering.svelte';
  import type { Candidate, Candidates, Shown } from '../../lib/api/api';
  import { isMissedCall } from '../../lib/county/county.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { lastOf } from '../../lib/browser/last';
  import { shortNumber } from '../../lib/incident/number';
  import { isUntaken } from '../../lib/incident/uptake';
  import Age from '../../parts/Age.svelte';
  import Channel from '../../parts/Channel.svelte';
  import CheckIn from '../../parts/CheckIn.svelte';
  import Covered from '../../map/Covered.svelte';
  import Nearby from '../../parts/Nearby.svelte';
  import NearbyList from '../../parts/NearbyList.svelte';
  import Chase from '../../parts/Chase.svelte';
  import DeviceMark from '../../parts/DeviceMark.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import Recorded from '../../parts/Recorded.svelte';
  import RedButtonLink from '../../parts/RedButtonLink.svelte';
  import PagedTimeline from '../../parts/PagedTimeline.svelte';
  import SupportCalls from '../../parts/SupportCalls.svelte';
  import Unconfirmed from '../../parts/Unconfirmed.svelte';
  import WithReporter from '../../parts/WithReporter.svelte';
  import Lead from '../../team/Lead.svelte';
  import MapTask from '../../team/MapTask.svelte';
  import Sectors from '../../team/Sectors.svelte';
  import type { TeamMap } from '../../team/teammap.svelte';
  import { categoryWords } from '../../words/phrases';
  import { say, sayName } from '../../words/words.svelte';
  import ActionButtons from './ActionButtons.svelte';
  import CancelAsked from './CancelAsked.svelte';
  import Course from './Course.svelte';
  import Facts from './Facts.svelte';
  import Held from './Held.svelte';
  import InVillage from './InVillage.svelte';
  import Links from './Links.svelte';
  import Pending from './Pending.svelte';
  import People from './People.svelte';
  import Escalation from './Escalation.svelte';
  import Reach from './Reach.svelte';
  import ReopenAsked from './ReopenAsked.svelte';
  import SendCard from './SendCard.svelte';
  import Similar from './Similar.svelte';
  import Source from './Source.svelte';
  import TestSheet from './TestSheet.svelte';
  import Verdicts from './Verdicts.svelte';
  import Answers from './Answers.svelte';
  import { may, type IncidentDialog, type ActionButton } from './buttons';
  import { keyOf } from './commands';
  import { isVillagesTurn, type Stuck } from './settling';
  import { textsHere } from '../../words/texts';
  import { whereWords } from './titles';

  // The selected incident: facts, people and next step, timeline; details are folded below.
  const {
    desk,
    incident: i,
    candidates,
    stuck,
    map,
    act,
    send,
    merge,
    unmerge,
    step,
    show,
  }: {
    desk: Desk;
    incident: Shown;
    candidates: Candidates | undefined;
    stuck: Stuck | undefined;
    map: TeamMap;
    act: (does: ActionButton['does'], call?: string) => void;
    send: (p: Candidate[]) => void;
    merge: (other: string) => void;
    unmerge: (other: string) => void;
    /** Opens the form of one step. */
    step: (id: string) => void;
    show: (id: string) => void;
  } = $props();

  const closed = $derived(isClosed(i));
  const category = $derived(desk.county.category(i.category));
  /** A department that works on it needs nobody beside it; D still sends somebody. */
  const withDepartment = $derived((i.departments ?? []).some((d) => !d.past && d.step !== 'returned'));
  /** Nobody knows what a missed call is about before the desk has rung back. */
  const ringFirst = $derived(i.status === 'reported' && isMissedCall(i.raised_by));
  /** Opening the incident takes the hint off its row, and the conversation is below the fold. */
  const awaitsReply = $derived(
    !closed && !i.coming && !withDepartment && (i.conversations ?? []).map((c) => lastOf(c.messages)).some((m) => m && !m.from && (m.words ?? m.photo ?? m.voice)),
  );
  const open = (w: IncidentDialog): void => act(w);

  function showConversation(button: HTMLElement): void {
    button.parentElement?.querySelector(`section[aria-label^="${say('talk.title')}"]`)?.scrollIntoView({ block: 'nearest' });
  }

  /** Shows a photo to everybody who is called. */
  function putOnCard(photo: string): void {
    void desk.decide(i, { kind: 'card_updated', card: { ...textsHere(i.card ?? {}), photo } });
  }
</script>

{#snippet team()}
  {#key i.id}
    <Lead {desk} incident={i} {map} />
    <Sectors incident={i} {map}><MapTask incident={i} {map} /></Sectors>
  {/key}
{/snippet}

<header>
  <p class="state">
    <GradeMark grade={i.grade} word />
    <strong>{sayName('status', i.status)}</strong>
    <Age at={i.raised_at} />
    {#if i.provisional}<Recorded provisional />{/if}
    <span class="number quiet figures">#{shortNumber(i.id)}</span>
  </p>
  {#if isUntaken(i) && may(i, 'registered')}<button type="button" class="take" onclick={() => act('take')}>{say('dispatch.register')} <kbd>{keyOf('take')}</kbd></button>{/if}
  <h2>{#if i.drill}<DrillMark />{/if}<DeviceMark of={i} {category} />{categoryWords(category, i.category)} · {whereWords(desk, i)}</h2>
</header>
<SupportCalls {desk} incident={i} send={may(i, 'assigned') ? (call) => act('assign', call) : undefined} />
{#if i.village_only}<p class="notice" role="status">{say('place.villageonly')}</p>{/if}
{#if i.silent}<p class="notice" role="note">{say('dispatch.silent')}</p>{/if}
<Held {desk} incident={i} {open} />
<Unconfirmed {desk} incident={i} marked={!i.held} />
{#if i.reopen_asked}{#key i.reopen_asked.event}<ReopenAsked {desk} incident={i} request={i.reopen_asked} {open} />{/key}{/if}
<RedButtonLink {desk} incident={i} {show} />
<InVillage {desk} incident={i} {stuck} />
{#if !closed}<CancelAsked {desk} incident={i} {open} />{/if}

<!-- A call that was added to another alarm, whose merge was refused later, or undone after that alarm. -->
{#if !closed && category?.alarm && !i.waves.length && may(i, 'wave')}
  <p class="notice" role="note">{say('same.uncalled')} <button type="button" class="act" onclick={() => void desk.do(i.id, { kind: 'wave', wave: 2, ring: category.rings[0] ?? 0 })}>{say('same.call')}</button></p>
{/if}
<Facts {desk} incident={i} {open} />
<Verdicts incident={i} />
{#if awaitsReply}<button type="button" onclick={(e) => showConversation(e.currentTarget)}>{say('desk.reporter.waits')}</button>{/if}
{#if answersProposal(i)}{#key i.id}<Answering {desk} incident={i} />{/key}{/if}
{#if !closed && !i.chase}<NearbyList {desk} incident={i} brief first />{/if}
{#if !closed && may(i, 'assigned') && !category?.test && !withDepartment && !ringFirst}
  {#key i.id}<SendCard {desk} incident={i} {candidates} aside={isVillagesTurn(i, stuck)} {send} choose={() => act('assign')} />{/key}
{/if}
{#if i.chase}{@render team()}{/if}
<People incident={i} county={desk.county} />
{#key i.id}<ActionButtons {desk} incident={i} {act} big={closed && !i.reopen_asked} />{/key}
{#if !i.chase}{@render team()}{/if}
<WithReporter {desk} incident={i} />
<Pending {desk} incident={i} />
<Escalation {desk} incident={i} />
<!-- What a part has fetched must not stay on show for the next incident. -->
{#key i.id}
  <Similar {desk} incident={i} {merge} {unmerge} {show} />
  {#if i.chase}<Chase {desk} incident={i} />{/if}
  <Covered {desk} incident={i} />
  <Channel {desk} incident={i} card={putOnCard} />
  <Nearby {desk} incident={i} />
  <CheckIn {desk} incident={i} />
{/key}
<Links {desk} incident={i} {show} />
<Course {desk} incident={i} {step} />
{#if category?.test}{#key i.id}<TestSheet {desk} incident={i} />{/key}{/if}

<section aria-label={say('dispatch.timeline')}>
  <PagedTimeline {desk} incident={i} turns={i.turns} card={closed ? undefined : putOnCard} onCard={i.card?.photo} />
</section>

{#if !category?.test}<Reach {desk} incident={i} />{/if}
<Answers {desk} incident={i} />
<Source {desk} incident={i} />

<style>
  h2 {
    display: flow-root;
    font-size: 20px;
  }
  .state {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 14px;
    margin-bottom: 4px;
  }
  /* It takes no height, so that nothing moves under the pointer when the police answer. */
  .take {
    position: relative;
    float: right;
    margin-bottom: -20px;
  }
  .number {
    margin-left: auto;
  }
  section {
    padding-top: 12px;
    border-top: 1px solid var(--line);
  }
</style>
