<script lang="ts">
  import type { SilenceMap } from '../../lib/api/api';
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { poll } from '../../lib/time/poll';
  import CountyMap from '../../map/CountyMap.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { categoryWords, distanceWords } from '../../words/phrases';
  import { reasonOf } from '../../words/reason';
  import { say } from '../../words/words.svelte';

  // Where an alert raised now would reach nobody, as a table and a map. It names no people.
  const { desk, close }: { desk: Desk; close: () => void } = $props();

  /** Stations recompute it at most every five seconds. Milliseconds. */
  const every = 10_000;

  const alarming = $derived(desk.county.categories.filter((c) => c.alarm));
  let picked = $state<string>();
  const category = $derived(picked ?? alarming[0]?.id ?? '');
  let silence = $state<SilenceMap>();
  let trouble = $state('');

  async function load(): Promise<void> {
    if (!category) return;
    try {
      silence = await desk.client.get<SilenceMap>(`/v1/silence?category=${encodeURIComponent(category)}`);
      trouble = '';
    } catch (e) {
      trouble = reasonOf(e);
    }
  }

  $effect(() => {
    void [desk, category];
    return poll(load, every);
  });

  const name = (id: string): string => desk.county.stationName(id);
  const count = (hearing: string): number => silence?.spots.filter((s) => s.hearing === hearing).length ?? 0;
</script>

<Dialog title={say('silence.title')} wide {close}>
  <div class="row">
    <label>
      {say('silence.category')}
      <select value={category} onchange={(e) => (picked = e.currentTarget.value)} data-first>
        {#each alarming as c (c.id)}<option value={c.id}>{categoryWords(c, c.id)}</option>{/each}
      </select>
    </label>
    <p class="quiet">{say('silence.what')}</p>
    <button type="button" onclick={() => window.print()}>{say('handover.print')}</button>
  </div>
  {#if trouble}<p role="alert" class="notice">{trouble}</p>{/if}
  {#if silence}
    <p class="figures">
      <strong>{say('silence.count', { silent: count('silent'), unknown: count('unknown'), later: count('later'), heard: count('heard') })}</strong>
      · {timeOf(silence.at, clock.now)}
    </p>
    {#if silence.mute.length}<p class="notice">{say('silence.mute', { stations: silence.mute.map(name).join('、') })}</p>{/if}
    {#if silence.unplaced}<p class="notice">{say('silence.unplaced', { villages: silence.unplaced.join('、') })}</p>{/if}
    <div class="two">
      <table>
        <thead><tr><th>{say('silence.place')}</th><th>{say('silence.kind')}</th><th>{say('silence.hearing')}</th></tr></thead>
        <tbody>
          {#each silence.spots as s, k (k)}
            <tr class={s.hearing}>
              <th scope="row">{s.name}</th>
              <td>{say(`silence.kind.${s.kind}`)}</td>
              <td>{say(`silence.${s.hearing}`)}{s.ring ? ` ${distanceWords(s.ring)}` : ''}</td>
            </tr>
          {/each}
        </tbody>
      </table>
      <div class="map"><CountyMap county={desk.county} incidents={[]} silence={silence.spots} label={say('silence.title')} select={() => undefined} /></div>
    </div>
  {/if}
</Dialog>

<style>
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 14px;
  }
  .row p {
    flex: 1;
    min-width: 240px;
  }
  .two {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 14px;
    margin-top: 8px;
  }
  .map {
    height: 420px;
  }
  table {
    border-collapse: collapse;
    align-self: start;
  }
  th,
  td {
    padding: 3px 8px;
    border-bottom: 1px solid var(--line);
    text-align: left;
  }
  .silent {
    font-weight: 700;
    background: var(--stale-ground);
    color: var(--stale-ink);
  }
  .unknown {
    font-style: italic;
  }
  .notice {
    margin-top: 6px;
  }
  @media (max-width: 900px) {
    .two {
      display: block;
    }
  }
  @media print {
    .map,
    button {
      display: none;
    }
    :global(.dispatch) {
      display: none !important;
    }
  }
</style>
