<script lang="ts">
  import type { Candidate, Candidates, Shown } from '../../lib/api/api';
  import { isMissedCall } from '../../lib/county/county.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isUntaken } from '../../lib/incident/uptake';
  import { say, sayName } from '../../words/words.svelte';
  import SendButton from './SendButton.svelte';
  import StepCard from './StepCard.svelte';
  import { may, type ActionButton } from './buttons';
  import { askingWords } from './candidates.svelte';
  import { keyOf } from './commands';
  import { outOfReachWords } from './runcard';
  import { owesReason } from './settling';
  import type { Shortfall } from './shortfall';

  // The ordinary next step of an incident that nobody has in hand: take it, then send somebody.
  const { desk, incident: i, candidates, ready, shortfall, takes, aside, act, send }: {
    desk: Desk;
    incident: Shown;
    candidates: Candidates | undefined;
    ready: Candidate[];
    shortfall: Shortfall;
    /** The desk has yet to take it. */
    takes: boolean;
    /** It is the turn of somebody else: nothing is urged and nobody is proposed. */
    aside: boolean;
    act: (does: ActionButton['does']) => void;
    send: (p: Candidate[]) => void;
  } = $props();

  /** Nobody knows what a missed call is about before the desk has rung back. */
  const ringFirst = $derived(i.status === 'reported' && isMissedCall(i.raised_by));
  const proposes = $derived(!aside && !ringFirst && may(i, 'assigned') && (shortfall.heads > 0 || shortfall.needs.length > 0));
  const byOneTouch = $derived(proposes && !owesReason(i) ? ready : []);
  const title = $derived.by(() => {
    if (i.short) return say(i.coming < i.wanted ? 'escalation.short' : 'kind.escalated.police');
    if (ringFirst) return say('desk.next.ring');
    return takes && isUntaken(i) ? say('desk.next.take') : '';
  });
</script>

<StepCard label={say('dispatch.assign')} {title}>
  {#if i.short?.level}<p role="alert">{say('escalation.short.level', { level: sayName('level', i.short.level) })}</p>{/if}
  {#if shortfall.outOfReach.length}
    <p class="quiet">{outOfReachWords(shortfall.outOfReach, desk.county.skills, desk.county.category(i.category))}</p>
  {/if}
  {#if proposes && !ready.length && (candidates ?? desk.feed.state !== 'up')}
    <p class="quiet">{candidates ? say('desk.send.nobody') : askingWords(desk)}</p>
  {/if}
  {#snippet buttons()}
    {#if takes}<button type="button" class={{ act: !aside }} onclick={() => act('take')}>{say('dispatch.register')} <kbd>{keyOf('take')}</kbd></button>{/if}
    {#if may(i, 'assigned')}
      <SendButton ready={byOneTouch} next={!takes} {send}>
        <button type="button" class={{ act: !takes && (proposes || shortfall.mediator) }} onclick={() => act('assign')}>{say('dispatch.assign')} <kbd>{keyOf('send')}</kbd></button>
      </SendButton>
      {#if byOneTouch.length}<button type="button" class="plain" onclick={() => act('assign')}>{say('desk.send.more')}</button>{/if}
    {/if}
  {/snippet}
</StepCard>
