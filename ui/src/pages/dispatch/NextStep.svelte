<script lang="ts">
  import { answersProposal } from '../../bulletin/who';
  import type { Candidate, Candidates, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import { shortNumber } from '../../lib/incident/number';
  import { isAllowedFor, missingSteps, nextPossibleStep } from '../../lib/incident/requiredsteps';
  import { slipsOf } from '../../lib/incident/undo';
  import { clock } from '../../lib/time/clock.svelte';
  import type { TeamMap } from '../../team/teammap.svelte';
  import { codedWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import ActionButtons from './ActionButtons.svelte';
  import CancelAsked from './CancelAsked.svelte';
  import ConclusionCard from './ConclusionCard.svelte';
  import CostHeld from './CostHeld.svelte';
  import Held from './Held.svelte';
  import LastSlip from './LastSlip.svelte';
  import Pending from './Pending.svelte';
  import ReopenAsked from './ReopenAsked.svelte';
  import SendCard from './SendCard.svelte';
  import StepCard from './StepCard.svelte';
  import SupportCard from './SupportCard.svelte';
  import SurplusCard from './SurplusCard.svelte';
  import { actionButtons, may, stepOfOthers, type ActionButton } from './buttons';
  import { isProposed, isReady } from './candidates.svelte';
  import { questionsOf } from './questions';
  import { isUncalled } from './queue';
  import type { Shortfall } from './shortfall';

  // One next step, and the row of buttons below it. Something more urgent takes the step's place.
  const { desk, incident: i, candidates, shortfall, aside, map, act, send, step, show }: {
    desk: Desk;
    incident: Shown;
    candidates: Candidates | undefined;
    shortfall: Shortfall;
    /** It is not the desk's turn. */
    aside: boolean;
    map: TeamMap;
    act: (does: ActionButton['does'], call?: string) => void;
    send: (p: Candidate[]) => void;
    step: (id: string) => void;
    show: (id: string) => void;
  } = $props();

  const category = $derived(desk.county.category(i.category));
  const rings = $derived(desk.alarms.ringing.some((r) => r.frame.incident === i.id && !r.frame.support));
  const slip = $derived(slipsOf(i, clock.now).pop());
  const actions = $derived(actionButtons(i, category, { rings, elsewhere: desk.county.otherCells(i.cell).length > 0, undoes: Boolean(slip) }));
  const takes = $derived(actions.more.some((b) => b.does === 'take'));
  const ready = $derived((candidates?.people ?? []).filter((p) => isProposed(p, i) && isReady(p)));
  const held = $derived(i.alarm.open ? (candidates?.costs ?? []).filter((c) => c.held) : []);
  /** The required step that can be recorded now. */
  const due = $derived(
    missingSteps(i, category).map((row) => nextPossibleStep(i, category, row)).find((row) => may(i, 'stepped') && isAllowedFor(row, desk.session.person?.roles)),
  );

  /** A second round sounds no alarm by itself. */
  const isSilentAgain = $derived(i.status === 'reopened' && !i.alarm.open && i.waves.length > 0 && actions.near.some((b) => b.does === 'wave'));

  const questions = $derived(questionsOf(i, clock.now));
  const asked = $derived(questions.map((q) => q.id).join());
  /** How often the dispatcher has gone on to the next question. It starts anew when the questions change. */
  let turn = $derived.by(() => {
    void asked;
    return 0;
  });
  const question = $derived(questions[turn % questions.length]);

  const now = $derived.by(() => {
    if (question) return 'question';
    if (isClosed(i)) return i.merged_into ? 'merged' : 'closed';
    if (isUncalled(i, category) && may(i, 'wave')) return 'uncalled';
    if (i.claimed && !i.alarm.open && !aside && !due) return 'claimed';
    const lacks = shortfall.heads > 0 || shortfall.needs.length > 0 || shortfall.outOfReach.length > 0 || shortfall.mediator;
    if (takes || i.short || (lacks && may(i, 'assigned'))) return 'send';
    if (i.surplus?.length && may(i, 'stood_down')) return 'surplus';
    return due && !i.alarm.open && !aside ? 'step' : 'none';
  });
  /** Where the next step is one of the row's buttons, that one is filled. */
  const filled = $derived.by(() => {
    if (now === 'claimed') return 'end';
    if (now === 'uncalled') return 'wave';
    return now === 'closed' && !stepOfOthers(i) ? actions.near.find((b) => b.does !== 'reopened')?.does : undefined;
  });
  /** What the step offers is not offered again. */
  const offeredBy: Record<string, ActionButton['does'][]> = { send: ['take', 'assign'], reopen: ['reopened'], end: ['end'], held: ['end'] };
  const offered = $derived(offeredBy[question?.id ?? now] ?? []);
  const besides = (all: ActionButton[]): ActionButton[] => all.filter((b) => !offered.includes(b.does));
</script>

{#if isSilentAgain}<p class="notice" role="note">{say('desk.reopened.silent')}</p>{/if}
{#if question?.call}
  {const call = $derived(question.call)}
  {#key call.event}<SupportCard {desk} incident={i} {call} {ready} {send} choose={() => act('assign', call.event)} />{/key}
{:else if question?.conclusion}
  {#key question.id}<ConclusionCard {desk} incident={i} conclusion={question.conclusion} {act} />{/key}
{:else if question?.id === 'held'}
  <Held {desk} incident={i} open={act} />
{:else if question?.id === 'end'}
  <CancelAsked {desk} incident={i} open={act} />
{:else if question && i.reopen_asked}
  {#key i.reopen_asked.event}<ReopenAsked {desk} incident={i} request={i.reopen_asked} open={act} />{/key}
{:else if now === 'send'}
  <SendCard {desk} incident={i} {candidates} {ready} {shortfall} {takes} aside={aside || answersProposal(i)} {act} {send} />
{:else if now === 'surplus'}
  <SurplusCard {desk} incident={i} people={i.surplus ?? []} />
{:else if now === 'merged'}
  {const title = $derived(say('similar.into', { n: shortNumber(i.merged_into ?? '') }))}
  <StepCard label={title} {title}>
    {#snippet buttons()}<button type="button" class="act" onclick={() => show(i.merged_into ?? '')}>{say('similar.show')}</button>{/snippet}
  </StepCard>
{:else if now === 'uncalled'}
  <p class="notice" role="note">{say('same.uncalled')}</p>
{:else if now === 'step' && due}
  <button type="button" class="act" onclick={() => step(due.id)}>{say('desk.first.do', { what: codedWords(category?.steps, due.id) })}</button>
{/if}
{#if questions.length > 1}<button type="button" class="plain other" onclick={() => turn++}>{say('desk.next.other', { n: questions.length - 1 })} ›</button>{/if}
<ActionButtons {desk} incident={i} {map} near={besides(actions.near)} more={besides(actions.more)} {filled} {act} />
{#if held.length}<CostHeld {desk} id={i.id} {held} />{/if}
<LastSlip {desk} incident={i} {slip} />
<Pending {desk} incident={i} />

<style>
  button,
  p {
    flex: none;
    margin-bottom: 10px;
  }
  .other {
    margin: -10px 0 0;
    color: var(--g2);
  }
</style>
