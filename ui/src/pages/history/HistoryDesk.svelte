<script lang="ts">
  import { onMount } from 'svelte';
  import type { Category, Client, Grids, HistoryIncident, HistoryPage, Report, StationInfo, Tally, VillageMonth, VillageReport } from './types';
  import Audit from '../../audit/Audit.svelte';
  import Warnings from '../../audit/Warnings.svelte';
  import type { Cell, Coded } from '../../lib/api/api';
  import { has, type Session } from '../../lib/session/session.svelte';
  import PageButtons from '../../parts/PageButtons.svelte';
  import { keepFile } from '../../lib/browser/file';
  import { learnFormer } from '../../words/former.svelte';
  import { loadRoles } from '../../words/roles.svelte';
  import { say } from '../../words/words.svelte';
  import { reason } from './reason';
  import EraseTexts from './EraseTexts.svelte';
  import Figures from './Figures.svelte';
  import Filters from './Filters.svelte';
  import IncidentTable from './IncidentTable.svelte';
  import Month from './Month.svelte';
  import Printed from './Printed.svelte';
  import { coveragePath, figuresPath, findPath, nothing, spanOf, type Asked } from './query';

  const { client, session }: { client: Client; session: Session } = $props();

  let view = $state<'month' | 'find' | 'figures' | 'audit' | 'warnings'>('month');
  let asked = $state<Asked>({ ...nothing });
  let shown = $state<Asked>({ ...nothing }); // the filters of the last request
  let incidents = $state.raw<HistoryIncident[]>([]);
  let next = $state('');
  let report = $state.raw<Report>();
  let trouble = $state('');
  let cut = $state(''); // the name of a file that is incomplete
  let busy = $state(false);
  let categories = $state.raw<Category[]>([]);
  let tallies = $state.raw<Tally[]>([]);
  let stations = $state.raw<StationInfo[]>([]);
  /** The stations that have a box. */
  let boxes = $state.raw<StationInfo[]>([]);
  let cells = $state.raw<Cell[]>([]);
  /** Whether the county's names have come, or failed to. */
  let named = $state(false);
  let grids = $state.raw<Grids['grids']>([]);
  let villages = $state.raw<VillageMonth[]>([]);
  const mayErase = $derived(has(session.person, ['admin']));

  async function doing(what: () => Promise<void>): Promise<void> {
    busy = true;
    trouble = '';
    try {
      await what();
    } catch (e) {
      trouble = reason(e);
    } finally {
      busy = false;
    }
  }

  /** Both views share their filters, so both are loaded. */
  function ask(): Promise<void> {
    shown = { ...asked };
    return doing(async () => {
      const page = await client.get<HistoryPage>(findPath(shown));
      [incidents, next] = [page.matters, page.next ?? ''];
      report = await client.get<Report>(figuresPath(shown));
    });
  }

  function more(): Promise<void> {
    return doing(async () => {
      const page = await client.get<HistoryPage>(findPath(shown, next));
      [incidents, next] = [[...incidents, ...page.matters], page.next ?? ''];
    });
  }

  function save(path: string, name: string): Promise<void> {
    cut = '';
    return doing(async () => keepFile(await client.file(path, () => (cut = name)), name));
  }

  function leave(): void {
    // A tab that a desk has opened shares the desk's session: close the tab instead of signing out.
    if (session.authenticated && window.opener) window.close();
    else void session.end(client);
  }

  onMount(async () => {
    void loadRoles(client);
    const [rules, known, territory, all] = await Promise.all([
      client.get<{ categories: Category[]; tallies?: Tally[]; former?: Coded[] }>('/v1/rules').catch(() => ({ categories: [], tallies: [], former: [] })),
      client.get<{ stations: StationInfo[]; planned?: StationInfo[] }>('/v1/stations').catch(() => ({ stations: [], planned: [] })),
      client.get<Grids>('/v1/grids').catch(() => ({ grids: [] as Grids['grids'] })),
      client.get<{ cells: Cell[] }>('/v1/cells').catch(() => ({ cells: [] })),
    ]);
    learnFormer(rules.former);
    [categories, tallies, stations, grids] = [rules.categories, rules.tallies ?? [], [...known.stations, ...(known.planned ?? [])], territory.grids];
    [boxes, cells, named] = [known.stations, all.cells, true];
    await ask();
    ({ villages } = await client.get<VillageReport>('/v1/reports/villages').catch(() => ({ villages: [] })));
  });
</script>

<header class={{ month: view === 'month' }}>
  <h1>{say('page.history')}</h1>
  <nav aria-label={say('page.history')}>
    <button type="button" aria-pressed={view === 'month'} onclick={() => (view = 'month')}>{say('month.tab')}</button>
    <button type="button" aria-pressed={view === 'find'} onclick={() => (view = 'find')}>{say('history.find')}</button>
    <button type="button" aria-pressed={view === 'figures'} onclick={() => (view = 'figures')}>{say('history.figures')}</button>
    {#if has(session.person, ['auditor', 'admin'])}
      <button type="button" aria-pressed={view === 'audit'} onclick={() => (view = 'audit')}>{say('audit.title')}</button>
    {/if}
    {#if has(session.person, ['auditor'])}<button type="button" aria-pressed={view === 'warnings'} onclick={() => (view = 'warnings')}>{say('roll.earlier')}</button>{/if}
  </nav>
  <span class="name">{session.person?.name}</span>
  {#if view !== 'month'}<button type="button" onclick={() => window.print()}>{say('history.print')}</button>{/if}
  <PageButtons />
  <button type="button" class="plain" onclick={leave}>{say('app.leave')}</button>
</header>
<main aria-busy={busy}>
  {#if view === 'find' || view === 'figures'}
    <Filters bind:asked {categories} {stations} {grids} {villages} single={view === 'find'} {busy} {ask} />
    <Printed asked={shown} {categories} {stations} />
  {/if}
  {#if trouble}<p role="alert" class="notice">{say('history.trouble', { why: trouble })}</p>{/if}
  {#if cut}<p role="alert" class="notice">{say('history.file.cut', { name: cut })}</p>{/if}
  {#if view === 'month'}
    {#if named}<Month {client} {session} {categories} {tallies} {stations} {grids} />{/if}
  {:else if view === 'audit'}
    <Audit {client} {stations} />
  {:else if view === 'warnings'}
    <Warnings {client} {save} />
  {:else if view === 'find'}
    <div class="files">
      <button type="button" onclick={() => save(findPath(shown, '', '.csv'), 'history.csv')}>{say('history.file', { kind: 'CSV' })}</button>
      <button type="button" onclick={() => save(findPath(shown, '', '.xlsx'), 'history.xlsx')}>{say('history.file', { kind: 'xlsx' })}</button>
      {#if mayErase}<EraseTexts {client} erased={() => void ask()} />{/if}
    </div>
    <IncidentTable {client} {incidents} {categories} {stations} more={next ? more : undefined} {busy} {mayErase} />
  {:else if report}
    <p class="files">
      <button type="button" onclick={() => save(figuresPath(shown, '.csv'), 'figures.csv')}>{say('history.file', { kind: 'CSV' })}</button>
      <button type="button" onclick={() => save(coveragePath(shown), 'coverage.csv')}>{say('history.file.coverage')}</button>
      <button type="button" onclick={() => save(figuresPath(shown, '.xlsx'), 'figures.xlsx')}>{say('history.file', { kind: 'xlsx' })}</button>
    </p>
    <Figures {client} span={spanOf(shown)} {report} {categories} {tallies} {stations} {boxes} {cells} />
  {/if}
</main>

<style>
  header {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: 6px 14px;
    padding: 8px 16px;
  }
  h1 {
    font-size: 1.25em;
  }
  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
  }
  nav button[aria-pressed='true'] {
    background: var(--act);
    color: var(--on-act);
  }
  .name {
    margin-left: auto;
  }
  main {
    padding: 12px 16px 40px;
  }
  .files {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: 8px;
    margin: 10px 0;
  }
  .notice {
    margin: 10px 0;
  }
  /* Printed tables have a title of their own, and so does the monthly report. */
  @media print {
    .month,
    header > :global(:not(h1)),
    .files {
      display: none;
    }
    main {
      padding: 0;
    }
  }
</style>
