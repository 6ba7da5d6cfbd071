<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { standingCalls } from '../../lib/desk/support';
  import { nameIn } from '../../lib/duty/checkin';
  import { isClosed } from '../../lib/incident/closed';
  import { dispatchRoles, has } from '../../lib/session/session.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import { hourOf } from '../../lib/time/times';
  import CheckIn from '../../parts/CheckIn.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import People from '../../team/People.svelte';
  import { say } from '../../words/words.svelte';
  import DeliveryTable from './DeliveryTable.svelte';
  import { may } from './buttons';
  import { bellWords, besideWords, callsByName, isSilent, isUnconfirmed, mayBeNamed, silentCounts } from './rung';

  // The people of an incident: who comes, how each was called, and who has not answered.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  /** For so many ms a second touch calls nobody: people need time to answer. */
  const restFor = 10_000;

  const called = $derived(desk.county.deliveryStatuses.get(i.id)?.people ?? []);
  /** A desk hears every alarm, and is not asked to come. */
  const silent = $derived(called.filter((p) => isSilent(p) && !has(desk.county.person(p.person), dispatchRoles)));
  const sent = $derived((i.assigned ?? []).filter((a) => !i.answers?.some((b) => b.person === a.person)));
  const toCallAgain = $derived([...new Set([...sent, ...silent].map((p) => p.person))].filter((id) => mayBeNamed(desk.county, i, id)));
  const ringing = $derived(i.alarm.open && !isClosed(i));
  const summary = $derived.by(() => {
    const unconfirmed = called.filter(isUnconfirmed).length;
    if (!ringing) return unconfirmed ? say('delivery.unconfirmed', { n: unconfirmed }) : say('delivery.title');
    const counts = silentCounts(silent).join(say('desk.comma'));
    if (!counts) return say('delivery.title');
    return i.coming ? say('desk.reach.others', { counts }) : counts;
  });

  let listing = $state(false);
  let calledAt = $state(0);

  function call(people: string[]): void {
    for (const wave of callsByName(i, people)) void desk.do(i.id, wave);
  }

  function callAgain(): void {
    calledAt = clock.now;
    call(toCallAgain);
  }
</script>

{#each standingCalls(i, clock.now) as s (s.by)}
  {#if s.fine}
    {@const words = { person: desk.county.nameOf(s.by, s.name ?? nameIn(i, s.by)), time: hourOf(s.fine) }}
    <p class="fine" role="status">✓ {say(!s.settled_by ? 'checkin.fine.by' : s.settled_by === s.by ? 'support.fine.by' : 'support.settled.by', words)}</p>
  {/if}
{/each}
{#if !i.coming && !i.answers?.length && !i.assigned?.length}<p class="quiet nobody">{say(isClosed(i) ? 'desk.reach.nobody.came' : 'desk.reach.nobody')}</p>{/if}
<People {desk} incident={i}>
  {#snippet detail(person: string)}
    {@const how = called.find((p) => p.person === person)}
    {#if how}<p class="quiet">{[...besideWords(how), ...bellWords(how)].join(' · ')}</p>{/if}
  {/snippet}
</People>
<CheckIn {desk} incident={i} />
{#if i.waves.length}
  <div class="foot">
    <button type="button" class="plain summary" onclick={() => (listing = true)}>{summary} ›</button>
    {#if ringing && toCallAgain.length && may(i, 'wave')}
      {@const rests = clock.now < calledAt + restFor}
      <button type="button" class="plain" disabled={rests} onclick={callAgain}>{say(rests ? 'desk.reach.called' : 'desk.reach.again')}</button>
    {/if}
  </div>
{/if}
{#if listing}
  <Dialog title={say('delivery.title')} close={() => (listing = false)}><DeliveryTable {desk} incident={i} call={ringing ? (person) => call([person]) : undefined} /></Dialog>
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
    display: flex;
    flex: none;
    margin-top: auto;
    border-top: 1px solid var(--line);
  }
  button {
    flex: none;
    padding: 0 0 0 8px;
  }
  .summary {
    flex: 1;
    padding: 0;
    color: var(--quiet);
    font-weight: 400;
    line-height: 1.2;
    text-align: left;
  }
</style>
