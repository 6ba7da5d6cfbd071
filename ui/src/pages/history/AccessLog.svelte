<script lang="ts">
  import { onMount } from 'svelte';
  import type { AccessLog } from '../../lib/api/api';
  import { dayOf, hourOf } from '../../lib/time/times';
  import { say } from '../../words/words.svelte';
  import { detailsOf, kinds, resultOf, whatOf, whoOf } from './access';
  import { reason } from './reason';
  import type { Client } from './types';

  // The logs of access of all posts and centres. It shows single lines, and never a sum for a person.
  const { client }: { client: Client } = $props();
  const form = $state({ from: '', to: '', kind: '', q: '', failed: false });
  let asked: string[][] = []; // the filters of the lines shown
  let found = $state.raw<AccessLog>();
  let trouble = $state('');
  let busy = $state(false);

  const states = ['searched', 'silent', 'damaged', 'older'] as const;
  const namesOf = (state: string): string => (found?.stations ?? []).flatMap((s) => (s.state === state ? [s.name] : [])).join(say('reads.and'));
  const nameOf = (id: string): string => found?.stations.find((s) => s.id === id)?.name ?? '';

  async function load(earlier?: AccessLog): Promise<void> {
    if (!earlier) asked = Object.entries(form).flatMap(([key, value]) => (value ? [[key, String(value)]] : []));
    const query = new URLSearchParams(asked);
    if (earlier?.next) query.set('next', earlier.next);
    [busy, trouble, found] = [true, '', earlier];
    try {
      const page = await client.search<AccessLog>(`/v1/access-log?${query.toString()}`);
      // A gap in an earlier page remains one.
      const stations = page.stations.map((s) => earlier?.stations.find((e) => e.id === s.id && e.state !== 'searched') ?? s);
      found = { ...page, stations, lines: [...(earlier?.lines ?? []), ...page.lines] };
    } catch (e) {
      trouble = reason(e);
    }
    busy = false;
  }
  onMount(() => void load());
</script>

<form onsubmit={(e) => (e.preventDefault(), void load())}>
  <label>{say('reads.from')} <input type="date" bind:value={form.from} /></label>
  <label>{say('reads.to')} <input type="date" bind:value={form.to} /></label>
  <label>
    {say('access.kind')}
    <select bind:value={form.kind}>
      <option value="">{say('access.all')}</option>
      {#each kinds as kind (kind)}<option value={kind}>{say(`access.kind.${kind}`)}</option>{/each}
    </select>
  </label>
  <label>{say('access.words')} <input type="search" maxlength="64" bind:value={form.q} /></label>
  <label class="tick"><input type="checkbox" bind:checked={form.failed} /> {say('access.failed')}</label>
  <button type="submit" disabled={busy}>{say('history.ask')}</button>
</form>
<p class="quiet">{say('access.means')}</p>
<div role="status">
  {#if busy}<p class="quiet">{say('access.busy')}</p>{/if}
  {#each states.filter(namesOf) as one (one)}
    <p class={one === 'searched' ? 'quiet' : 'notice'}>{say(`access.state.${one}`, { names: namesOf(one) })}</p>
  {/each}
</div>
{#if trouble}<p role="alert" class="notice">{say('history.trouble', { why: trouble })}</p>{/if}
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll" role="region" tabindex="0" aria-label={say('access.title')}>
  <table>
    <thead>
      <tr>
        <th scope="col">{say('reads.at')}</th>
        <th scope="col">{say('access.who')}</th>
        <th scope="col">{say('access.kind')}</th>
        <th scope="col">{say('access.what')}</th>
        <th scope="col">{say('access.result')}</th>
        <th scope="col">{say('access.from')}</th>
        <th scope="col">{say('reads.where')}</th>
      </tr>
    </thead>
    <tbody>
      {#each found?.lines ?? [] as l (l)}
        <tr>
          <td class="figures">{dayOf(l.at)} {hourOf(l.at, true)}</td>
          <td>{whoOf(l)}</td>
          <td>{say(`access.kind.${l.kind}`)}</td>
          <td>{whatOf(l)} <span class="quiet">{detailsOf(l)}</span></td>
          <td class:failed={l.result !== 'ok' && l.result !== 'code_asked'}>{resultOf(l)}</td>
          <td>{l.from}</td>
          <td>{nameOf(l.station)}</td>
        </tr>
      {:else}
        {#if found}<tr><td colspan="7" class="quiet">{say('access.none')}</td></tr>{/if}
      {/each}
    </tbody>
  </table>
</div>
{#if found?.next}<p><button type="button" disabled={busy} onclick={() => load(found)}>{say('history.more')}</button></p>{/if}

<style>
  form {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-end;
    gap: 10px;
  }
  .tick {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 44px;
  }
  p {
    margin: 8px 0;
  }
  .failed {
    font-weight: bold;
  }
</style>
