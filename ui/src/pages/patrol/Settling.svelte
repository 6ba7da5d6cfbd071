<script lang="ts" module>
  import { isDone } from '../../lib/incident/requiredsteps';
  import { clock } from '../../lib/time/clock.svelte';
  import { outgoing, withOutgoing } from '../../lib/talk/conversation.svelte';
  import { lackingEvidence, stepsFor, wayTo } from '../../lib/incident/outcomes';
  import { openReferrals } from '../../lib/incident/village';
  import { visitWords } from '../../words/conversation';
  import { alongWords } from '../../words/outcomes';
  import { codeWords } from '../../words/phrases';
  import { roleName, roleWords } from '../../words/roles.svelte';
  import { chosen, say, type Key } from '../../words/words.svelte';
  import AskMediator, { mayAskMediator } from './AskMediator.svelte';
  import { agreed, closesUponAnswer, hasUnsentOutcome, heldFor, isFinished, redoes, reportedOutcome, sendUnlessUndone, settles, withUnsent } from './closing.svelte';
  import Closing from './Closing.svelte';
  import type { Sheet, Task } from './task.svelte';

  /** How this person reports his work next: with an outcome that closes it, a step, or a word to the desk. */
  export function reportOf({ desk, incident, category }: Task): [Sheet, Key] {
    if (settles(desk, incident)) return ['outcome', 'village.done'];
    const i = withUnsent(desk, incident);
    const begun = Boolean(i.steps?.length) && !i.lacks?.some((m) => m.startsWith('step: '));
    return !begun && stepsFor(i, category, desk.session.person?.roles).some((s) => !isDone(i, s)) ? ['step', 'patrol.did'] : ['word', 'patrol.word'];
  }
</script>

<script lang="ts">
  // For whoever has a small matter in hand: where it stands, and its next step.
  const { task }: { task: Task } = $props();

  const { desk, incident, category } = $derived(task);
  const i = $derived(withUnsent(desk, incident));
  const held = $derived(heldFor(desk, i.id));
  const left = $derived((clock.now, held ? Math.max(1, Math.ceil((held.until - Date.now()) / 1000)) : 0));
  /** An announced visit that is still ahead. */
  const visit = $derived(i.conversations?.map((c) => withOutgoing(c, outgoing(desk.outbox.items, c)).visit).find((at) => at && Date.parse(at) > clock.now));
  const referrals = $derived(i.offered ? [] : openReferrals(i));
  const closes = $derived(closesUponAnswer(desk, i));

  const mediates = $derived(i.offered || (task.part.assigned && !i.claimed));
  /** The outcome of the big button: the department's, or the agreement of a quarrel. */
  const code = $derived(closes ? referrals.find((d) => d.leads)?.done : mediates ? category?.codes?.find((c) => c.id === agreed)?.id : undefined);
  const way = $derived(code ? wayTo(code, i, category, desk.session.person?.roles) : undefined);
  const ready = $derived(Boolean(way && !way.barred && !way.first && !lackingEvidence(i).length));
  const outcome = $derived(codeWords(category, code ?? ''));

  function settle(): void {
    if (code && way) sendUnlessUndone(desk, i.id, outcome, [...way.along, { kind: 'feedback', words: outcome, done: code }]);
  }
</script>

{#if held}
  <p role="status"><span><strong>{say('work.held', { what: held.what })}</strong>{#if held.ends && visit}<br />{say('work.held.visit', { time: visitWords(visit, clock.now) })}{/if}</span></p>
  <button type="button" class="big figures" onclick={held.undo}>{say('patrol.undo', { n: left })}</button>
{:else if isFinished(desk, incident)}
  <Closing {desk} byDesk={redoes(desk, i)} unsent={hasUnsentOutcome(desk, i)} />
{:else}
  {#if reportedOutcome(desk, incident)}<p role="status">{say('work.incomplete')}</p>{/if}
  {#if way?.barred}
    <p class="notice" role="note">{say('work.barred', { outcome, step: way.barred.name[chosen.language], roles: roleWords(way.barred.by ?? []) })}</p>
  {:else if closes}
    <p role="status">{say('work.answered')}</p>
  {:else if referrals.length}
    {@const waits = referrals.filter((d) => d.step !== 'answered').map((d) => roleName(d.department))}
    <p role="status">{waits.length ? say('work.waits', { who: waits.join(say('village.and')) }) : say('refer.answered')}</p>
  {:else if !i.offered && !task.part.assigned}
    <p role="status">{say('work.up')}</p>
  {/if}
  <AskMediator {desk} incident={i} needed={Boolean(way?.barred)} />
  {#if way?.barred && mayAskMediator(desk, i)}
    <button type="button" class="act big" onclick={() => void desk.do(i.id, { kind: 'mediator_asked' })}>{say('work.mediator')}</button>
  {:else if ready && way}
    <button type="button" class="act big" onclick={settle}>{closes ? say('work.close', { outcome }) : say('work.agreed')} <small>{alongWords(way, category)}</small></button>
  {:else if task.works}
    {@const [sheet, name] = reportOf(task)}
    {@const others = Boolean(way?.barred) || (referrals.length > 0 && !closes)}
    <button type="button" class="big" class:act={!others} onclick={() => (task.sheet = sheet)}>{say(name)}</button>
  {/if}
{/if}
