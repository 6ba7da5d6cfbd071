<script lang="ts">
  import { onBox } from '../lib/browser/box';
  import type { Category, Held, StationInfo } from '../lib/api/api';
  import { readable } from '../lib/incident/number';
  import { dayOf, hourOf } from '../lib/time/times';
  import Written from './Written.svelte';
  import { categoryWords, stationName } from '../words/phrases';
  import { roleWords } from '../words/roles.svelte';
  import { chosen, isKey, say } from '../words/words.svelte';

  // What a station holds about one person, to be read and printed.
  const { held, categories, stations }: { held: Held; categories: Category[]; stations: StationInfo[] } = $props();

  const when = (at: string): string => `${dayOf(at)} ${hourOf(at)}`;
  const station = (id: string): string => stationName(stations, id);
  const category = (id: string | undefined): string => (id ? categoryWords(categories.find((c) => c.id === id), id) : say('held.category.none'));
  const part = (i: Held['incidents'][number]): string => [i.raised && say('held.raised'), i.sent && say('held.sent')].filter(Boolean).join(' · ');
  // 2 January 2000 was a Sunday, which the API calls day 0.
  const weekday = (n: number): string =>
    new Intl.DateTimeFormat(chosen.language === 'zh' ? 'zh-CN' : 'en', { weekday: 'short', timeZone: 'UTC' }).format(Date.UTC(2000, 0, 2 + n));
  const bell = $derived(
    [
      [say('held.lifeline'), held.person.lifeline],
      [say('held.quiet'), held.rest.quiet_from && `${held.rest.quiet_from}–${held.rest.quiet_until ?? ''}`],
      [say('held.days_off'), held.rest.days_off?.map(weekday).join(' · ')],
      [say('held.away'), held.rest.away_until && when(held.rest.away_until)],
      [say('held.push'), held.addresses.map((a) => when(a.since)).join(' · ')],
    ].filter(([, value]) => value),
  );
  const kind = (name: string): string => {
    const key = `past.${name}`;
    return isKey(key) ? say(key) : name;
  };
</script>

<article>
  <p class="quiet">{say('held.by', { station: station(held.station), at: when(held.at) })}</p>
  <h3>{say('held.entry')}</h3>
  <dl>
    <dt>{say('person.name')}</dt><dd>{held.person.name}</dd>
    <dt>{say('person.phone')}</dt><dd>{held.person.phone ?? '–'}</dd>
    <dt>{say('person.home')}</dt><dd>{station(held.person.home)}</dd>
    <dt>{say('person.roles')}</dt><dd>{roleWords(held.person.roles)}</dd>
    {#each bell as [label, value] (label)}<dt>{label}</dt><dd>{value}</dd>{/each}
  </dl>
  <h3>{say('held.reads')}</h3>
  <ul>
    {#each held.reads as r (r.at + r.by)}
      <li><span class="figures">{when(r.at)}</span> {r.name || roleWords(r.roles ?? [])} · {station(r.station)}</li>
    {:else}
      <li class="quiet">{say('held.reads.none')}</li>
    {/each}
  </ul>
  <h3>{say('held.incidents')}</h3>
  <ul>
    {#each held.incidents as i (i.id)}
      <li>
        <strong>{category(i.category)}</strong> <span class="figures">{readable(i.number)} · {when(i.at)}</span> <span class="quiet">{part(i)} · {say('held.years', { n: i.kept_years })}</span>
        {#each i.wrote as w (w.event)}<p>{kind(w.kind)}{say('held.colon')}<Written text={w.texts.join(' · ')} /></p>{/each}
      </li>
    {:else}
      <li class="quiet">{say('held.incidents.none')}</li>
    {/each}
  </ul>
  <p class="quiet">{say('held.long')}</p>
  <p class="quiet">{say('notice.keep.public')}</p>
  <p>{say(held.partial ? 'held.partial' : 'held.device')}</p>
  <p class="quiet">{say('held.cells')}</p>
  {#if !onBox}<button type="button" onclick={() => window.print()}>{say('handover.print')}</button>{/if}
</article>

<style>
  h3 {
    margin: 16px 0 6px;
    font-size: 1.1em;
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 4px 16px;
  }
  dd {
    margin: 0;
  }
  li {
    padding: 6px 0;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  button {
    margin-top: 14px;
  }
  @media print {
    button {
      display: none;
    }
  }
</style>
