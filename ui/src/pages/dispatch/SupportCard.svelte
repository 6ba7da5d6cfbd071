<script lang="ts">
  import type { Candidate, Shown, Support } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { callerAt, maySettle, settle, unansweredCall } from '../../lib/desk/support';
  import { nameIn } from '../../lib/duty/checkin';
  import { pointOf } from '../../lib/geo/geo';
  import { clock } from '../../lib/time/clock.svelte';
  import LastPosition from '../../parts/LastPosition.svelte';
  import Written from '../../parts/Written.svelte';
  import { contains, shapeOf } from '../../team/shapes';
  import { sayAge } from '../../words/phrases';
  import { arrivalWords } from '../../words/positions';
  import { roleName } from '../../words/roles.svelte';
  import { say } from '../../words/words.svelte';
  import Dial from './Dial.svelte';
  import SendButton from './SendButton.svelte';
  import StepCard from './StepCard.svelte';
  import { may } from './buttons';

  // A call for support or a missed check-in: where the person is, the number to ring, and whom to send.
  const { desk, incident: i, call, ready, send, choose }: { desk: Desk; incident: Shown; call: Support; ready: Candidate[]; send: (p: Candidate[]) => void; choose: () => void } = $props();

  const person = $derived(desk.county.nameOf(call.by, call.name ?? nameIn(i, call.by)));
  const number = $derived(call.phone ?? desk.county.person(call.by)?.phone);
  const at = $derived(callerAt(desk.county, call));
  const sector = $derived(at && i.team?.sectors?.find((s) => contains(shapeOf(s.outline), at)));
  const label = $derived(say(call.missed ? 'checkin.missed.by' : 'dispatch.support.from', { person }));
  const helpers = $derived((call.responders ?? []).map((r) => `${r.name ?? roleName(r.role ?? 'volunteer')} ${arrivalWords({ ...r, leads: false, searches: false }, clock.now)}`));
  /** Somebody who is sent with one touch goes to the latest call that has nobody. */
  const proposed = $derived(unansweredCall(i, clock.now)?.event === call.event ? ready.filter((p) => p.person !== call.by) : []);
  let asking = $state(false);

  function settleOrAsk(e: MouseEvent): void {
    if (e.detail > 1) return; // the second click of a double click answers no question
    if (helpers.length || asking) settle(desk, i, call.by);
    else asking = true;
  }
</script>

<StepCard {label} title={helpers.length ? label : say(call.missed ? 'desk.support.missed' : 'desk.support.alone', { person })} urgent>
  {#snippet beside()}<b class="figures">{sayAge(helpers.length ? 'age.ago' : 'desk.waited', call.at, clock.now)}</b>{/snippet}
  {#if call.words}<p><Written text={call.words} /></p>{/if}
  <div class="where">
    {#if sector}<p>{say('desk.support.sector', { name: sector.name })}</p>{:else}<LastPosition {desk} {call} task={pointOf(i.place)} />{/if}
    {#if number}<p>· <Dial {number} label="desk.responder.call" /></p>{/if}
  </div>
  {#if helpers.length}<p><strong>{say('desk.support.helpers', { who: helpers.join(say('desk.comma')) })}</strong></p>{/if}
  {#if asking}<p role="alert"><strong>{say('support.settle.ask', { person })}</strong></p>{/if}
  {#snippet buttons()}
    {#if asking}<button type="button" class="act" onclick={() => (asking = false)}>{say('app.back')}</button>
    {:else if may(i, 'assigned')}
      <SendButton ready={proposed} next {send}><button type="button" class={{ act: !helpers.length }} onclick={choose}>{say('support.send')}</button></SendButton>
    {/if}
    {#if maySettle(i)}<button type="button" class="plain" onclick={settleOrAsk}>{say(asking ? 'support.closing.sure' : 'support.settle')}</button>{/if}
  {/snippet}
</StepCard>

<style>
  b {
    white-space: nowrap;
  }
  .where {
    display: flex;
    flex-wrap: wrap;
    gap: 0 4px;
  }
</style>
