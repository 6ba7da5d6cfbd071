<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isGood } from '../../lib/geo/fix';
  import { distanceWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { may } from './buttons';
  import { bellWords, besideWords, callCounts, callsByName, hasCall, isSilent, isUnconfirmed, mayBeNamed, reachOf, stateWords } from './rung';

  // The delivery status for each person. The station deletes it when the incident is archived.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const county = $derived(desk.county);
  const deliveries = $derived(county.deliveryStatuses.get(i.id));
  const over = $derived(i.alarm !== undefined && !i.alarm.open);
  const called = $derived(deliveries?.people.filter((p) => reachOf(p) !== 'missed') ?? []);
  const unreached = $derived(deliveries?.people.filter((p) => reachOf(p) === 'missed') ?? []);
  const unconfirmed = $derived(over ? called.filter(isUnconfirmed) : []);
  const counts = $derived(callCounts(deliveries?.people ?? []));
  const calls = $derived(!over && may(i, 'wave'));

  function call(person: string): void {
    for (const wave of callsByName(i, [person])) void desk.do(i.id, wave);
  }
</script>

{#if deliveries && (deliveries.people.length || i.alarm)}
  {#if over && called.length}
    <p class={{ notice: unconfirmed.length }} role="status">
      {unconfirmed.length ? say('delivery.unconfirmed', { n: unconfirmed.length }) : say('delivery.confirmed')}
    </p>
  {:else if unreached.length}
    <p class="notice">{say('delivery.unreached', { n: unreached.length })}</p>
  {/if}
  {#if counts.length}
    <p class="calls figures"><strong>{say('rung.calls')}</strong>{#each counts as words (words)}<span>{words}</span>{/each}</p>
  {/if}
  <table aria-label={say('delivery.title')}>
    <thead>
      <tr><th scope="col">{say('delivery.person')}</th><th scope="col">{say('delivery.state')}</th></tr>
    </thead>
    <tbody>
      {#each deliveries.people as p (p.person)}
        {const toRing = $derived(over ? p.answer && unconfirmed.includes(p) : isSilent(p))}
        {const number = $derived(toRing ? county.person(p.person)?.phone : undefined)}
        <tr class={{ missing: reachOf(p) === 'missed' || unconfirmed.includes(p) }}>
          <th scope="row">
            {county.nameOf(p.person)}
            {#if p.distance !== undefined && isGood(county.positions.get(p.person), clock.now)}<span class="quiet figures">{distanceWords(p.distance)}</span>{/if}
            {#if number}<p class="bell figures">{number}</p>{/if}
          </th>
          <td>
            {stateWords(p, i)}
            <span class="quiet">{besideWords(p).join(' · ')}</span>
            {#if county.people.hasLeft(p.person)}
              <span class="quiet">{say('delivery.left')}</span>
            {:else if calls && isSilent(p) && mayBeNamed(county, i, p.person)}
              <button type="button" onclick={() => call(p.person)} aria-label={say('delivery.call.who', { who: county.nameOf(p.person) })}>{say('delivery.call')}</button>
            {/if}
            {#if hasCall(p)}
              <p class="bell"><strong>{bellWords(p, ['call'])[0]}</strong> {bellWords(p, ['push', 'sms', 'webhook']).join(' · ')}</p>
            {:else if p.bell}
              <p class="bell">{bellWords(p).join(' · ')}</p>
            {/if}
          </td>
        </tr>
      {:else}
        <tr><td colspan="2" class="quiet">{say('delivery.none')}</td></tr>
      {/each}
    </tbody>
  </table>
  {#if deliveries.more}<p class="quiet">{say('delivery.more', { n: deliveries.more })}</p>{/if}
{/if}

<style>
  .notice {
    margin: 4px 0;
  }
  .calls {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1em;
    margin: 8px 6px;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: 14px;
  }
  th,
  td {
    padding: 3px 6px;
    border-bottom: 1px solid var(--line);
    text-align: left;
    font-weight: 400;
    vertical-align: top;
  }
  thead th {
    color: var(--quiet);
  }
  .missing td {
    color: var(--stale);
    font-weight: 700;
  }
  button {
    float: right;
    padding: 0 8px;
  }
  .bell {
    color: var(--quiet);
    font-weight: 400;
  }
  .bell strong {
    margin-right: 6px;
    color: var(--ink);
  }
  .quiet {
    margin-left: 6px;
    font-weight: 400;
  }
</style>
