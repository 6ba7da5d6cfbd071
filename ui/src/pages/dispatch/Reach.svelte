<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { standingCalls } from '../../lib/desk/support';
  import { nameIn } from '../../lib/duty/checkin';
  import { isGood } from '../../lib/geo/fix';
  import { isClosed } from '../../lib/incident/closed';
  import { clock } from '../../lib/time/clock.svelte';
  import { hourOf } from '../../lib/time/times';
  import CheckIn from '../../parts/CheckIn.svelte';
  import FixNote from '../../parts/FixNote.svelte';
  import People from '../../team/People.svelte';
  import type { Participant } from '../../team/people';
  import { say } from '../../words/words.svelte';
  import { may } from './buttons';
  import { isUnconfirmed, silentCounts, silentOf } from './rung';

  // The people of an incident: who comes, with the number to ring, and how many have not answered.
  const { desk, incident: i, list }: { desk: Desk; incident: Shown; /** Opens the list of everybody who was called. */ list: () => void } = $props();

  const silent = $derived(silentCounts(silentOf(desk.county, i)).join(say('desk.comma')));
  const unconfirmed = $derived((desk.county.deliveryStatuses.get(i.id)?.people ?? []).filter(isUnconfirmed).length);
</script>

{#each standingCalls(i, clock.now) as s (s.by)}
  {#if s.fine}
    {const words = $derived({ person: desk.county.nameOf(s.by, s.name ?? nameIn(i, s.by)), time: hourOf(s.fine) })}
    <p class="fine" role="status">✓ {say(!s.settled_by ? 'checkin.fine.by' : s.settled_by === s.by ? 'support.fine.by' : 'support.settled.by', words)}</p>
  {/if}
{/each}
{#if !i.coming && !i.answers?.length && !i.assigned?.length}<p class="quiet nobody">{say(isClosed(i) ? 'desk.reach.nobody.came' : 'desk.reach.nobody')}</p>{/if}
<People {desk} incident={i}>
  {#snippet detail(p: Participant)}
    {const fix = $derived(p.state === 'en_route' ? desk.county.positions.get(p.person) : undefined)}
    {#if fix && isGood(fix, clock.now)}<FixNote {fix} />{/if}
    {#if p.phone}<span class="quiet figures">{p.phone}</span>{/if}
  {/snippet}
</People>
<CheckIn {desk} incident={i} />
{#if i.alarm.open}
  {#if silent}<p class="foot quiet">{i.coming ? say('desk.reach.others', { counts: silent }) : silent}</p>{/if}
  {#if i.acknowledged && !may(i, 'acknowledged')}<p class="foot" role="status">{say('call.stopped', { who: desk.county.nameOf(i.acknowledged.by) })}</p>{/if}
{:else if i.waves.length}
  <button type="button" class="plain foot" onclick={list}>{unconfirmed ? say('delivery.unconfirmed', { n: unconfirmed }) : say('delivery.title')} ›</button>
{/if}

<style>
  .nobody,
  .fine {
    margin-top: 12px;
  }
  .fine {
    color: var(--fine);
    font-weight: 700;
  }
  .foot {
    flex: none;
    padding: 10px 0;
    border-top: 1px solid var(--line);
    border-radius: 0;
    line-height: 1.2;
  }
  button.foot {
    color: var(--quiet);
    font-weight: 400;
    text-align: left;
  }
</style>
