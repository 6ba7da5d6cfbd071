<script lang="ts">
  import { onMount } from 'svelte';
  import type { Reads } from '../../lib/api/api';
  import { readable } from '../../lib/incident/number';
  import { dayOf, hourOf } from '../../lib/time/times';
  import { roleWords } from '../../words/roles.svelte';
  import { say } from '../../words/words.svelte';
  import { reason } from './reason';
  import type { Client, StationInfo } from './types';
  import { stationName } from '../../words/phrases';

  // Who opened sealed incidents and people's entries, and who had sealed ones in lists. Looking at this list stands in it, too.
  const { client, stations }: { client: Client; stations: StationInfo[] } = $props();
  let list = $state.raw<Reads['reads']>();
  let from = $state('');
  let to = $state('');
  let trouble = $state('');

  async function load(): Promise<void> {
    trouble = '';
    const span = new URLSearchParams({ limit: '500', ...(from && { from }), ...(to && { to }) });
    try {
      list = (await client.get<Reads>(`/v1/reads?${span.toString()}`)).reads;
    } catch (e) {
      trouble = reason(e);
    }
  }
  onMount(load);

  const what = (r: Reads['reads'][number]): string => {
    if (r.listed) return say('reads.listed', { numbers: r.listed.map((i) => readable(i.number)).join(say('reads.and')) });
    if (r.incident) return say('reads.incident', { number: readable(r.number ?? '') });
    return r.person ? say('reads.person', { person: r.person_name || say('name.person') }) : say('reads.list');
  };
</script>

<form class="span" onsubmit={(e) => (e.preventDefault(), void load())}>
  <label>{say('reads.from')} <input type="date" bind:value={from} /></label>
  <label>{say('reads.to')} <input type="date" bind:value={to} /></label>
  <button type="submit">{say('history.ask')}</button>
</form>
<p class="quiet">{say('reads.means')}</p>
{#if trouble}<p role="alert" class="notice">{say('history.trouble', { why: trouble })}</p>{/if}
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll" role="region" tabindex="0" aria-label={say('reads.title')}>
  <table>
    <thead>
      <tr>
        <th scope="col">{say('reads.at')}</th>
        <th scope="col">{say('reads.who')}</th>
        <th scope="col">{say('reads.what')}</th>
        <th scope="col">{say('reads.why')}</th>
        <th scope="col">{say('reads.where')}</th>
      </tr>
    </thead>
    <tbody>
      {#each list ?? [] as r (r.at + r.by + (r.incident ?? r.listed?.[0]?.incident ?? '') + (r.person ?? ''))}
        <tr>
          <td class="figures">{dayOf(r.at)} {hourOf(r.at, true)}</td>
          <td>{r.name || say('name.person')} <span class="quiet">{roleWords(r.roles ?? [])}</span></td>
          <td>{what(r)}</td>
          <td>{say(`reads.why.${r.why}`)}</td>
          <td>{stationName(stations, r.station)}</td>
        </tr>
      {:else}
        {#if list}<tr><td colspan="5" class="quiet">{say('reads.none')}</td></tr>{/if}
      {/each}
    </tbody>
  </table>
</div>

<style>
  .span {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-end;
    gap: 10px;
  }
  @media print {
    .span {
      display: none;
    }
  }
</style>
