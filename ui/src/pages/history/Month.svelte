<script lang="ts">
  import { tick } from 'svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import { keepFile } from '../../lib/browser/file';
  import type { Session } from '../../lib/session/session.svelte';
  import { officialWords } from '../../words/phrases';
  import { chosen, say } from '../../words/words.svelte';
  import Count from './Count.svelte';
  import { asked, earlier, listed, monthOf, monthPath, numbers, opensEarlier, places, results, stepped, type Listed, type Number as Figure, type Sheet } from './month';
  import FigureList from './FigureList.svelte';
  import MonthSummary from './MonthSummary.svelte';
  import MonthVillages from './MonthVillages.svelte';
  import PlaceTable from './PlaceTable.svelte';
  import { figuresPath, took } from './query';
  import { reason } from './reason';
  import type { Category, Client, Grids, Report, StationInfo, Tally, VillageReport } from './types';

  // The monthly report for those responsible for a place, on one sheet of paper. It covers places, never people.
  const {
    client, session, categories, tallies, stations, grids,
  }: { client: Client; session: Session; categories: Category[]; tallies: Tally[]; stations: StationInfo[]; grids: Grids['grids'] } = $props();

  let month = $state(monthOf(clock.now));
  let place = $state<string>();
  let reports = $state.raw<{ sheet: Sheet; now: Report; before: Report } & VillageReport>();
  /** The figure whose list is open, and its button. */
  let list = $state.raw<Listed>();
  let opener: HTMLElement | null = null;
  /** Whether the month is still to be chosen by what there is to show. */
  let opening = true;
  let trouble = $state('');

  const townships = $derived([...new Set([...grids, ...stations].map((g) => g.township).filter(Boolean))].sort((a, b) => a.localeCompare(b, 'zh')));
  const own = $derived(session.person?.roles.includes('county_centre') ? '' : (stations.find((s) => s.id === session.person?.home)?.township ?? ''));
  const township = $derived(place ?? own);
  const everywhere = $derived(say(reports?.now.limited ? 'month.mine' : 'month.county'));

  function title(of: Sheet): string {
    const format = new Intl.DateTimeFormat(chosen.language === 'zh' ? 'zh-CN' : 'en', { year: 'numeric', month: 'long', timeZone: 'UTC' });
    return `${of.township || everywhere} · ${format.format(new Date(`${of.month}-01T00:00:00Z`))}`;
  }

  async function load(sheet: Sheet): Promise<void> {
    const report = (of: Sheet): Promise<Report> => client.get<Report>(figuresPath(asked(of.month, of.township)));
    try {
      const [now, before, villages] = await Promise.all([report(sheet), report(earlier(sheet)), client.get<VillageReport>(monthPath('villages', sheet))]);
      if (sheet.month !== month || sheet.township !== township) return;
      if (opening && month === monthOf(clock.now) && opensEarlier(clock.now, now, before)) month = stepped(month, -1);
      else reports = { sheet, now, before, ...villages };
      [opening, trouble] = [false, ''];
    } catch (e) {
      trouble = reason(e);
    }
  }

  $effect(() => void load({ month, township }));

  async function save(kind: 'csv' | 'xlsx'): Promise<void> {
    const name = `${township || everywhere} ${month} ${say('month.tab')}.${kind}`;
    try {
      keepFile(await client.file(monthPath(`month.${kind}`, { month, township })), name);
    } catch (e) {
      trouble = reason(e);
    }
  }

  function open(of: Listed): void {
    [list, opener] = [of, document.activeElement as HTMLElement | null];
  }

  async function close(): Promise<void> {
    list = undefined;
    await tick();
    opener?.focus();
    await load({ month, township }); // the list was newer than the figures
  }

  const rows = $derived(reports ? places(reports.now, reports.before, reports.sheet.township, reports.villages) : []);
  const outcomes = $derived(reports ? results(tallies, reports.now, reports.before, reports.bases) : []);
  const head = $derived(say(township ? 'history.village' : 'history.township'));

  function shown(n: Figure): string {
    if (n.value === undefined) return '–';
    if (n.name === 'answer') return n.value < 60 ? say('month.seconds', { n: n.value }) : took(n.value);
    return `${n.value}%`;
  }

  function changed(n: Figure): string {
    if (n.change === undefined) return say('month.first');
    if (n.change === 0) return say('month.same');
    const by = n.name === 'answer' ? took(Math.abs(n.change)) : Math.abs(n.change);
    return say('month.change', { by: `${n.change > 0 ? '+' : '−'}${by}` });
  }

  const partWords = (of: Listed): string => say(`month.part.${of.figure as 'resolved' | 'matters' | 'valid' | 'answered' | 'satisfied' | 'partly' | 'rated'}`, { n: of.n });
  const kinds = (ids: string[]): string => ids.map((id) => officialWords(categories.find((c) => c.id === id), id)).join(say('month.and')) || say('month.of.matters');
  const better = (n: Figure): boolean => !!n.change && n.change > 0 === n.more;
</script>

{#if list}<FigureList {client} of={list} heading={title('month' in list.sheet ? list.sheet : { month, township })} {categories} {stations} {close} />{/if}
<section class="month" aria-labelledby="month" hidden={!!list}>
  <div class="head">
    <h2 id="month">{title(reports?.sheet ?? { month, township })}</h2>
    <div class="choose">
      <button type="button" aria-label={say('month.earlier')} onclick={() => (month = stepped(month, -1))}>‹</button>
      <button type="button" aria-label={say('month.later')} disabled={month >= monthOf(clock.now)} onclick={() => (month = stepped(month, 1))}>›</button>
      <select aria-label={say('history.township')} value={township} onchange={(e) => (place = e.currentTarget.value)}>
        <option value="">{everywhere}</option>
        {#each townships as t (t)}<option value={t}>{t}</option>{/each}
      </select>
      <button type="button" onclick={() => window.print()}>{say('history.print')}</button>
      <button type="button" onclick={() => save('xlsx')}>{say('month.table')}</button>
      <button type="button" onclick={() => save('csv')}>{say('history.file', { kind: 'CSV' })}</button>
    </div>
  </div>
  {#if trouble}<p role="alert">{say('history.trouble', { why: trouble })}</p>{/if}
  {#if reports}
    {const { sheet, now, before } = $derived(reports)}
    <MonthSummary {sheet} {now} {before} {categories} {open} />
    {#if reports.partial}<p class="notice">{say('month.partial')}</p>{/if}
    <ul class="numbers">
      {#each numbers(sheet, now, before) as n (n.name)}
        <li class="card">
          <span class="quiet">{say(`month.${n.name}`)}</span>
          <strong class="figures">{shown(n)}</strong>
          {#if n.value !== undefined}
            <span class="parts quiet figures">
              {#each n.of as of, k (of.figure)}{of.figure === 'partly' ? '+' : k ? '/' : ''}<Count {of} text={partWords(of)} {open} />{/each}
            </span>
          {/if}
          {#if n.name === 'answer' && now.all.unanswered}
            <span class="quiet figures"><Count of={listed(sheet, 'unanswered', now.all.unanswered)} text={say('month.unanswered', { n: now.all.unanswered })} {open} /></span>
          {:else if n.name === 'satisfied' && now.all.verdicts.unsatisfied}
            {const of = $derived(listed(sheet, 'unsatisfied', now.all.verdicts.unsatisfied))}
            <span class="quiet figures"><Count {of} text={say('month.unsatisfied', { n: of.n })} {open} /></span>
          {/if}
          <span class={['quiet figures', { better: better(n) }]}>{changed(n)}</span>
        </li>
      {/each}
    </ul>
    {#if outcomes.length}
      <ul class="card results" aria-label={say('month.results')}>
        {#each outcomes as r (r.id)}
          {const name = $derived(r.name[chosen.language])}
          {const what = $derived(kinds(r.categories))}
          <li>
            <span>{name}</span>
            <strong class="figures"><Count of={listed(sheet, 'tally', r.now, { tally: r.id }, name)} {open} /></strong>
            <span class="quiet figures">/ <Count of={listed(sheet, 'tally_base', r.base, { tally: r.id }, what)} text={say('month.kind', { what, n: r.base })} {open} /> ·</span>
            <span class="quiet figures"><Count of={listed(earlier(sheet), 'tally', r.before, { tally: r.id }, name)} text={say('month.was', { n: r.before })} {open} /></span>
          </li>
        {/each}
      </ul>
    {/if}
    {#if reports.villages.length}<MonthVillages {sheet} villages={reports.villages} {tallies} {open} />{/if}
    <div class="card places">
      <h3>{say('month.places')}</h3>
      <PlaceTable {sheet} places={rows} all={now.all} before={before.all} {tallies} {head} list={open} open={township ? undefined : (t) => (place = t)} />
    </div>
  {/if}
</section>

<style>
  .month {
    max-width: 1100px;
    margin: 8px auto;
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    gap: 8px 16px;
    align-items: center;
    justify-content: space-between;
  }
  h2 {
    font-size: 1.7em;
  }
  .choose {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  select {
    width: auto;
  }
  .numbers {
    display: grid;
    grid-template-columns: repeat(4, minmax(0, 1fr));
    gap: 16px;
  }
  .numbers li {
    display: flex;
    flex-direction: column;
    padding: 16px 18px;
  }
  .numbers strong {
    font-size: 2.4em;
    line-height: 1.3;
  }
  .results {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 26em), 1fr));
    align-items: baseline;
    gap: 6px 24px;
    margin-top: 18px;
    padding: 14px 22px;
  }
  .results strong {
    margin: 0 4px;
    font-size: 1.3em;
  }
  .parts {
    flex-wrap: wrap;
    display: flex;
    align-items: center;
    gap: 4px;
  }
  .better {
    color: var(--fine);
  }
  .places {
    margin-top: 18px;
    padding: 18px 22px;
  }
  h3 {
    margin-bottom: 8px;
    font-size: 1.05em;
  }
  @media (max-width: 700px) {
    .numbers {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
    h2 {
      font-size: 1.3em;
    }
  }
  /* One A4 sheet, black on white. */
  @page month {
    size: A4 portrait;
    margin: 12mm;
  }
  @media print {
    .month {
      page: month;
      max-width: none;
      margin: 0;
      padding-right: 1px; /* keeps the last border on the sheet */
    }
    .month,
    .month .quiet,
    .month .better {
      color: #000;
    }
    .choose,
    .places h3 {
      display: none;
    }
    h2 {
      font-size: 20px;
    }
    .numbers {
      grid-template-columns: repeat(4, minmax(0, 1fr));
      gap: 8px;
    }
    .numbers li {
      padding: 6px 10px;
    }
    .numbers strong {
      font-size: 24px;
    }
    .results {
      grid-template-columns: repeat(2, auto);
      gap: 0 12px;
      margin-top: 8px;
      padding: 6px 10px;
      font-size: 12px;
      line-height: 1.2;
    }
    .card {
      border: 1px solid #999;
      border-radius: 6px;
      box-shadow: none;
    }
    .places {
      margin-top: 10px;
      padding: 0;
      border: 0;
    }
  }
</style>
