<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import { outgoing, withOutgoing } from '../../lib/talk/conversation.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isComplete, lackingEvidence, wayTo } from '../../lib/incident/outcomes';
  import { isUnsent, sentTo } from '../../lib/duty/ownactions';
  import { openReferrals } from '../../lib/incident/village';
  import { visitWords } from '../../words/conversation';
  import { alongWords } from '../../words/outcomes';
  import { codeWords } from '../../words/phrases';
  import { roleName, roleWords } from '../../words/roles.svelte';
  import { chosen, say } from '../../words/words.svelte';
  import AskMediator from './AskMediator.svelte';
  import { agreed, closesUponAnswer, hasConfirmed, heldFor, sendUnlessUndone, withUnsent } from './closing.svelte';
  import Closing from './Closing.svelte';

  // For whoever has a small matter in hand: where it stands, and the one touch that ends it, if there is one.
  const { desk, incident }: { desk: Desk; incident: Shown } = $props();

  const i = $derived(withUnsent(desk, incident));
  const category = $derived(desk.county.category(i.category));
  const held = $derived(heldFor(desk, i.id));
  const left = $derived((clock.now, held ? Math.max(1, Math.ceil((held.until - Date.now()) / 1000)) : 0));
  /** An announced visit that is still ahead. */
  const visit = $derived(i.conversations?.map((c) => withOutgoing(c, outgoing(desk.outbox.items, c)).visit).find((at) => at && Date.parse(at) > clock.now));
  const referrals = $derived(i.offered ? [] : openReferrals(i));
  const closes = $derived(closesUponAnswer(desk, i));
  const unsent = $derived(sentTo(desk, i.id, ['feedback']).filter((s) => isUnsent(s) && s.body.done).pop());
  const said = $derived(i.offered || (closes && (unsent ?? hasConfirmed(desk, i.id))) ? i.claimed : undefined);

  /** The outcome of the big button: the department's, or the agreement of a quarrel. */
  const code = $derived(closes ? referrals.find((d) => d.leads)?.done : i.offered ? category?.codes?.find((c) => c.id === agreed)?.id : undefined);
  const way = $derived(code ? wayTo(code, i, category, desk.session.person?.roles) : undefined);
  const ready = $derived(Boolean(way && !way.barred && !way.first && !lackingEvidence(i).length));
  const outcome = $derived(codeWords(category, code ?? ''));

  function settle(): void {
    if (code && way) sendUnlessUndone(desk, i.id, outcome, [...way.along, { kind: 'feedback', words: outcome, done: code }]);
  }
</script>

<div class="settling">
  {#if held}
    <p role="status"><strong>{say('work.held', { what: held.what })}</strong>{#if held.ends && visit}<br />{say('work.held.visit', { time: visitWords(visit, clock.now) })}{/if}</p>
    <button type="button" class="big figures" onclick={held.undo}>{say('patrol.undo', { n: left })}</button>
  {:else if said && isComplete(said, i, category)}
    <Closing {desk} unsent={Boolean(unsent)} />
  {:else}
    {#if said}<p role="status">{say('work.incomplete')}</p>{/if}
    {#if way?.barred}
      <p class="notice" role="note">{say('work.barred', { outcome, step: way.barred.name[chosen.language], roles: roleWords(way.barred.by ?? []) })}</p>
    {:else if closes}
      <p role="status">{say(ready ? 'work.answered' : 'work.answered.more')}</p>
    {:else if referrals.length}
      {@const waits = referrals.filter((d) => d.step !== 'answered').map((d) => roleName(d.department))}
      <p role="status">{waits.length ? say('work.waits', { who: waits.join(say('village.and')) }) : say('refer.answered')}</p>
    {:else if !i.offered}
      <p role="status">{say('work.up')}</p>
    {/if}
    <AskMediator {desk} incident={i} needed={Boolean(way?.barred)}>
      {#if ready && way}
        <button type="button" class="act big" onclick={settle}>
          {closes ? say('work.close', { outcome }) : say('work.agreed')}
          <small>{alongWords(way, category)}</small>
        </button>
      {/if}
    </AskMediator>
  {/if}
</div>

<style>
  .settling {
    display: grid;
    gap: 8px;
    margin-bottom: 8px;
  }
  .big {
    flex: 3;
    min-height: 72px;
    padding: 4px 8px;
    font-size: 22px;
    line-height: 1.25;
  }
  small {
    display: block;
    font-size: 13px;
    font-weight: 400;
  }
</style>
