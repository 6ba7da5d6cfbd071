<script lang="ts">
  import { readable } from '../../lib/incident/number';
  import type { ReadReason } from '../../lib/incident/reads';
  import { dayOf, hourOf } from '../../lib/time/times';
  import DeviceMark from '../../parts/DeviceMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import ReadReasonForm from '../../parts/ReadReason.svelte';
  import Written from '../../parts/Written.svelte';
  import { officialWords, stationName } from '../../words/phrases';
  import { isKey, say, sayName } from '../../words/words.svelte';
  import { ratings } from './month';
  import { took } from './query';
  import EraseTexts from './EraseTexts.svelte';
  import { reason } from './reason';
  import type { Category, Client, HistoryIncident, HistoryStep, HistorySteps, StationInfo } from './types';

  const {
    client, incidents, categories, stations, more, busy, mayErase,
  }: {
    client: Client;
    incidents: HistoryIncident[];
    categories: Category[];
    stations: StationInfo[];
    more: (() => void) | undefined;
    busy: boolean;
    mayErase: boolean;
  } = $props();

  /** The incident whose steps are shown below its row. */
  let opened = $state('');
  let steps = $state.raw<HistoryStep[]>([]);
  /** The address and the words of a sealed incident: neither the list nor a printout has them. */
  let said = $state('');
  let trouble = $state('');

  /** The sealed incident that is opened once somebody says why. */
  let sealed = $state('');

  async function open(id: string, why?: ReadReason): Promise<void> {
    [steps, said, trouble, opened] = [[], '', '', opened === id && !why ? '' : id];
    const found = incidents.find((m) => m.id === id);
    sealed = !why && found?.sealed && !found.drill ? id : '';
    if (!opened || sealed) return;
    try {
      const answer = await client.get<HistorySteps>(`/v1/history/${encodeURIComponent(id)}${why ? `?why=${why}` : ''}`);
      if (opened === id) [steps, said] = [answer.steps, [!found?.place && answer.matter.place, !found?.said && answer.matter.said].filter(Boolean).join(' · ')];
    } catch (e) {
      trouble = reason(e);
    }
  }

  /** Incidents whose texts were erased from here: the list was loaded before. */
  let erased = $state.raw<string[]>([]);

  const when = (at: string): string => `${dayOf(at)} ${hourOf(at)}`;
  const between = (from: string | undefined, to: string | undefined): string =>
    from && to ? took(Math.max(0, Date.parse(to) - Date.parse(from)) / 1000) : '–';
  const kind = (name: string): string => {
    const key = `past.${name}`;
    return isKey(key) ? say(key) : say('kind.other');
  };
  const category = (id: string): string => officialWords(categories.find((c) => c.id === id), id);
  const station = (id: string): string => stationName(stations, id);
  const counts = (of: HistoryIncident['verdicts']): string => ratings.filter((v) => of[v]).map((v) => `${say(`rating.${v}`)} ${of[v]}`).join(' ') || '–';

  function where(m: HistoryIncident): string {
    const place = erased.includes(m.id) ? '' : (m.place ?? '');
    return [m.township, place.startsWith(m.village ?? '') ? '' : m.village, place].filter(Boolean).join(' ') || station(m.station);
  }
</script>

<p role="status">{say(more ? 'history.count.more' : 'history.count', { n: incidents.length })}</p>
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll" role="region" tabindex="0" aria-label={say('history.find')}>
  <table>
    <thead>
      <tr>
        <th scope="col">{say('history.number')}</th>
        <th scope="col">{say('history.raised')}</th>
        <th scope="col">{say('history.category')}</th>
        <th scope="col">{say('history.grade')}</th>
        <th scope="col">{say('history.status')}</th>
        <th scope="col">{say('history.place')}</th>
        <th scope="col">{say('history.said')}</th>
        <th scope="col">{say('history.answer')}</th>
        <th scope="col">{say('history.dispatch')}</th>
        <th scope="col">{say('history.arrival')}</th>
        <th scope="col">{say('history.closing')}</th>
        <th scope="col">{say('history.verdicts')}</th>
      </tr>
    </thead>
    <tbody>
      {#each incidents as m, k (`${m.id}/${k}`)}
        <tr>
          <th scope="row" class="figures">
            <button type="button" class="plain" aria-expanded={opened === m.id} onclick={() => open(m.id)}>{readable(m.number)}</button>
          </th>
          <td class="figures">{when(m.raised_at)}</td>
          <td><DeviceMark of={m} category={categories.find((c) => c.id === m.category)} />{category(m.category)}{#if m.drill} <strong>{say('app.drill')}</strong>{/if}</td>
          <td><GradeMark grade={m.grade} word /></td>
          <td>{sayName('status', m.status)}{#if m.rounds} <span class="quiet">{say('history.rounds', { n: m.rounds })}</span>{/if}</td>
          <td><Written text={where(m)} /></td>
          <td class="said"><Written text={erased.includes(m.id) ? '' : m.said} /></td>
          <td class="figures">{between(m.raised_at, m.answered_at)}</td>
          <td class="figures">{between(m.raised_at, m.dispatched_at)}</td>
          <td class="figures">{between(m.dispatched_at, m.arrived_at)}</td>
          <td class="figures">{between(m.raised_at, m.resolved_at)}</td>
          <td>{counts(m.verdicts)}</td>
        </tr>
        {#if opened === m.id}
          <tr>
            <td colspan="12">
              {#if sealed === m.id}<ReadReasonForm answer={(why) => void open(m.id, why)} />{/if}
              {#if trouble}<p role="alert">{say('history.trouble', { why: trouble })}</p>{/if}
              {#if said && !erased.includes(m.id)}<p class="sealed"><Written text={said} /></p>{/if}
              <ol>
                {#each steps as s (s.entry)}
                  <li class={{ refused: s.verdict !== 'accepted' }}>
                    <span class="figures">{when(s.at)}</span> <strong>{kind(s.not_seen ? 'clue.unseen' : s.kind)}</strong>
                    <span class="quiet">{station(s.station)} · {say('history.entry', { n: s.entry })}</span>
                    {#if s.verdict !== 'accepted'}<em>{say('history.refused')}</em>{/if}
                  </li>
                {/each}
              </ol>
              <p class="quiet">{say('history.noperson')}</p>
              {#if mayErase}<EraseTexts {client} incident={m} erased={() => (erased = [...erased, m.id])} />{/if}
            </td>
          </tr>
        {/if}
      {:else}
        <tr><td colspan="12" class="quiet">{say('history.none')}</td></tr>
      {/each}
    </tbody>
  </table>
</div>
{#if more}<button type="button" disabled={busy} onclick={more}>{say('history.more')}</button>{/if}

<style>
  .refused {
    color: var(--quiet);
  }
  .said {
    min-width: 14em;
    max-width: 26em;
  }
  @media print {
    .sealed,
    button {
      display: none;
    }
  }
</style>
