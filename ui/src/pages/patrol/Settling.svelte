<script lang="ts" module>
  import { isDone } from '../../lib/incident/requiredsteps';
  import { clock } from '../../lib/time/clock.svelte';
  import { agreedTime } from '../../lib/talk/conversation.svelte';
  import { lackingEvidence, stepsFor, wayTo, type Way } from '../../lib/incident/outcomes';
  import { openReferrals } from '../../lib/incident/village';
  import { visitWords } from '../../words/conversation';
  import { alongWords } from '../../words/outcomes';
  import { codeWords } from '../../words/phrases';
  import { roleName, roleWords } from '../../words/roles.svelte';
  import { chosen, say, type Key } from '../../words/words.svelte';
  import AskMediator, { mayAskMediator } from './AskMediator.svelte';
  import { agreed, closesUponAnswer, hasUnsentOutcome, isFinished, redoes, reportedOutcome, sendOutcome, settles, withUnsent } from './closing.svelte';
  import Closing from './Closing.svelte';
  import { isTakingBack } from '../../lib/desk/undo';
  import type { Sheet, Task } from './task.svelte';

  /** How this person reports his work next: with an outcome that closes it, a step, or a word to the desk. */
  export function reportOf({ desk, incident, category }: Task): [Sheet, Key] {
    if (settles(desk, incident)) return ['outcome', 'work.end'];
    const i = withUnsent(desk, incident);
    const begun = Boolean(i.steps?.length) && !i.lacks?.some((m) => m.startsWith('step: '));
    return !begun && stepsFor(i, category, desk.session.person?.roles).some((s) => !isDone(i, s)) ? ['step', 'patrol.did'] : ['word', 'patrol.word'];
  }

  /** The outcome that the matter is heading for: the department's, or the agreement of a quarrel unless a step has failed. */
  function proposedOutcome({ desk, incident, category, part }: Task): { code: string; way: Way } | undefined {
    const i = withUnsent(desk, incident);
    const failed = category?.steps?.some((row) => i.steps?.some((s) => s.step === row.id) && !isDone(i, row));
    const mediates = !failed && (i.offered || (part.assigned && !i.claimed));
    const answered = i.offered ? undefined : openReferrals(i).find((d) => d.leads)?.done;
    const code = closesUponAnswer(desk, i) ? answered : mediates ? category?.codes?.find((c) => c.id === agreed)?.id : undefined;
    return code ? { code, way: wayTo(code, i, category, desk.session.person?.roles) } : undefined;
  }

  /** That outcome, if the big button reports it. */
  function oneTouchOutcome(task: Task): ReturnType<typeof proposedOutcome> {
    const proposed = proposedOutcome(task);
    const lacks = proposed?.way.barred ?? proposed?.way.first ?? lackingEvidence(withUnsent(task.desk, task.incident))[0];
    return lacks ? undefined : proposed;
  }

  /** Whether the big button opens the outcomes, so that 更多 need not. */
  export const endsInView = (task: Task): boolean => !oneTouchOutcome(task) && !(proposedOutcome(task)?.way.barred && mayAskMediator(task.desk, task.incident));
</script>

<script lang="ts">
  // For whoever has a small matter in hand: where it stands, and its next step.
  const { task }: { task: Task } = $props();

  const { desk, incident, category } = $derived(task);
  const i = $derived(withUnsent(desk, incident));
  const agreedAt = $derived(agreedTime(i)?.at ?? '');
  const referrals = $derived(i.offered ? [] : openReferrals(i));
  const closes = $derived(closesUponAnswer(desk, i));
  const proposed = $derived(proposedOutcome(task));
  const way = $derived(proposed?.way);
  const ready = $derived(oneTouchOutcome(task));
  const outcome = $derived(codeWords(category, proposed?.code ?? ''));

  function settle(): void {
    if (ready) void sendOutcome(desk, i.id, [...ready.way.along, { kind: 'feedback', words: outcome, done: ready.code }]);
  }
</script>

{#if isTakingBack(desk, i.id)}
  <!-- Slip says that it waits. Another outcome could reach a matter that is still closed. -->
{:else if isFinished(desk, incident)}
  <Closing {desk} byDesk={redoes(desk, i)} unsent={hasUnsentOutcome(desk, i)} />
{:else}
  {#if reportedOutcome(desk, incident)}<p role="status">{say('work.incomplete')}</p>{/if}
  {#if way?.barred}
    <p class="notice" role="note">{say('work.barred', { outcome, step: way.barred.name[chosen.language], roles: roleWords(way.barred.by ?? []) })}</p>
  {:else if closes}
    <p role="status">{say('work.answered')}</p>
  {:else if referrals.length}
    {const waits = $derived(referrals.filter((d) => d.step !== 'answered').map((d) => roleName(d.department)))}
    <p role="status">{waits.length ? say('work.waits', { who: waits.join(say('village.and')) }) : say('refer.answered')}</p>
  {:else if !i.offered && !task.part.assigned}
    <p role="status">{say('work.up')}</p>
  {/if}
  <AskMediator {desk} incident={i} needed={Boolean(way?.barred)} />
  {#if way?.barred && mayAskMediator(desk, i)}
    <button type="button" class="act big" onclick={() => void desk.do(i.id, { kind: 'mediator_asked' })}>{say('work.mediator')}</button>
  {:else if ready}
    {#if Date.parse(agreedAt) > clock.now}<p class="quiet">{say('work.ends.visit', { time: visitWords(agreedAt, clock.now) })}</p>{/if}
    <button type="button" class="act big" onclick={settle}>{closes ? say('work.close', { outcome }) : say('work.agreed')} <small>{alongWords(ready.way, category)}</small></button>
  {:else if task.works}
    {const [sheet, name] = $derived(reportOf(task))}
    {const others = $derived(Boolean(way?.barred) || (referrals.length > 0 && !closes))}
    <button type="button" class={['big', { act: !others }]} onclick={() => (task.sheet = sheet)}>{say(name)}</button>
  {/if}
{/if}
