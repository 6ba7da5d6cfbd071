<script lang="ts">
  import type { DeliveryStatus, Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isGood } from '../../lib/geo/fix';
  import { distanceWords } from '../../words/phrases';
  import { lastOf } from '../../lib/browser/last';
  import { say } from '../../words/words.svelte';
  import { bellWords, besideWords, reachOf, stateWords } from './rung';

  // The delivery status for each person. The station deletes it when the incident is archived.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const county = $derived(desk.county);
  const deliveries = $derived(county.deliveryStatuses.get(i.id));
  const over = $derived(i.alarm !== undefined && !i.alarm.open);
  const called = $derived(deliveries?.people.filter((p) => reachOf(p) !== 'missed') ?? []);
  const unreached = $derived(deliveries?.people.filter((p) => reachOf(p) === 'missed') ?? []);
  const unconfirmed = $derived(over ? called.filter((p) => p.state !== 'released') : []);

  const ring = $derived(lastOf(i.waves)?.ring ?? 0);

  /** Calls one person again who has not answered: their device sounds once more. */
  function call(p: DeliveryStatus): void {
    void desk.do(i.id, { kind: 'wave', ring, to: [p.person], wave: Math.max(0, ...(i.waves ?? []).map((w) => w.number)) + 1 });
  }
</script>

{#if deliveries && (deliveries.people.length || i.alarm)}
  <h3 id="roll">{say('delivery.title')}</h3>
  {#if over && called.length}
    <p class:notice={unconfirmed.length} role="status">
      {unconfirmed.length ? say('delivery.unconfirmed', { n: unconfirmed.length }) : say('delivery.confirmed')}
    </p>
  {:else if unreached.length}
    <p class="notice">{say('delivery.unreached', { n: unreached.length })}</p>
  {/if}
  <table aria-labelledby="roll">
    <thead>
      <tr><th scope="col">{say('delivery.person')}</th><th scope="col">{say('delivery.state')}</th></tr>
    </thead>
    <tbody>
      {#each deliveries.people as p (p.person)}
        <tr class:missing={reachOf(p) === 'missed' || unconfirmed.includes(p)}>
          <th scope="row">
            {county.nameOf(p.person)}
            {#if p.distance !== undefined && isGood(county.positions.get(p.person), clock.now)}<span class="quiet figures">{distanceWords(p.distance)}</span>{/if}
          </th>
          <td>
            {stateWords(p)}
            {#each besideWords(p) as words, k (k)}<span class="quiet">{words}</span>{/each}
            {#if i.alarm?.open && !isClosed(i) && !p.answer && !p.person.startsWith('kiosk:')}
              <button type="button" onclick={() => call(p)} aria-label={say('delivery.call.who', { who: county.nameOf(p.person) })}>{say('delivery.call')}</button>
            {/if}
            {#if p.bell}<p class="bell">{#each bellWords(p) as words (words)}<span>{words}</span>{/each}</p>{/if}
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
    font-size: 13px;
    font-weight: 400;
  }
  .bell span {
    display: inline-block;
    margin-right: 10px;
  }
  .quiet {
    margin-left: 6px;
    font-size: 13px;
    font-weight: 400;
  }
</style>
