<script lang="ts">
  import { onMount } from 'svelte';
  import type { StationInfo } from '../../lib/api/api';
  import { Client } from '../../lib/api/client';
  import { askEntry, rememberedCounty } from '../../lib/session/entry';
  import PageButtons from '../../parts/PageButtons.svelte';
  import { say, type Key } from '../../words/words.svelte';
  import BasicPhones from './BasicPhones.svelte';
  import { modemStation } from './handset.svelte';
  import Stage from './Stage.svelte';

  const pages: { href: string; name: Key; what: Key }[] = [
    { href: '/kiosk', name: 'page.kiosk', what: 'start.kiosk' },
    { href: '/patrol', name: 'page.patrol', what: 'start.patrol' },
    { href: '/dispatch', name: 'page.dispatch', what: 'start.dispatch' },
    { href: '/history', name: 'page.history', what: 'start.history' },
    { href: '/manual/', name: 'page.manual', what: 'start.manual' },
    { href: '/docs', name: 'page.docs', what: 'start.docs' },
  ];
  /** The links in a real county. */
  const ownPages: { href: string; name: Key; what: Key }[] = [
    { href: '/enrol', name: 'start.invited', what: 'start.invited.what' },
    { href: '/patrol', name: 'start.own.phone', what: 'start.patrol' },
    { href: '/dispatch', name: 'start.own.desk', what: 'start.dispatch' },
    { href: '/kiosk', name: 'start.own.kiosk', what: 'start.own.kiosk.what' },
    { href: '/admin', name: 'start.own.admin', what: 'start.own.admin.what' },
  ];
  const boardPage = { href: '/board', name: 'page.board', what: 'start.board' } as const;
  let stations = $state<StationInfo[]>([]);

  let own = $state(rememberedCounty()?.demo === false);
  let board = $state(false);
  const modem = $derived(stations.find((s) => s.id === modemStation && s.alive)?.url);
  const shown = $derived([...(own ? [...ownPages, ...pages.slice(3)] : pages), ...(board ? [boardPage] : [])]);

  // The station decides who may list stations; without the list this page is a plain menu.
  onMount(async () => {
    await askEntry().then(
      (e) => {
        own = !e.demo;
        board = Boolean(e.board);
      },
      () => undefined,
    );
    const client = new Client(
      () => '',
      () => '',
    );
    stations = await client
      .get<{ stations: StationInfo[] }>('/v1/stations')
      .then((a) => a.stations)
      .catch(() => []);
  });
</script>

<main>
  <header>
    <h1><img src="/hive.svg" alt="" width="44" height="44" />{say('app.name')}</h1>
    <PageButtons />
  </header>
  <p>{say('start.lead')}</p>
  {#if !own && stations.length}<Stage {stations} />{/if}
  {#if !own && modem}<BasicPhones base={modem} />{/if}
  {#if !own}<h2>{say('start.roles')}</h2>{/if}
  <ul class="pages">
    {#each shown as p (p.href)}
      <li>
        <a class="card" href={p.href}>
          <strong>{say(p.name)}</strong>
          <span class="what">{say(p.what)}</span>
        </a>
      </li>
    {/each}
  </ul>
  <p class="notice"><strong>{say('start.beside')}</strong></p>
  {#if stations.length}
    <h2>{say('start.stations')}</h2>
    <ul class="stations">
      {#each stations as s (s.id)}
        <li>
          <a href={s.url}>{s.name}</a>
          <span class="quiet">{s.township}</span>
          <span class={{ dead: !s.alive }}>{say(s.alive ? 'dispatch.station.alive' : 'dispatch.station.dead')}</span>
        </li>
      {/each}
    </ul>
  {/if}
</main>

<style>
  main {
    max-width: 1260px;
    margin: 0 auto;
    padding: 28px 18px 48px;
  }
  header,
  h1 {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
  }
  h1 {
    font-size: 1.7em;
  }
  h2 {
    margin: 24px 0 8px;
    font-size: 1.15em;
  }
  .pages {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(280px, 1fr));
    gap: 14px;
    margin: 20px 0;
  }
  .pages a {
    display: block;
    height: 100%;
    padding: 16px 18px;
    color: var(--ink);
    text-decoration: none;
  }
  .pages strong {
    font-size: 1.25em;
    color: var(--act);
  }
  .what {
    display: block;
    margin-top: 6px;
  }
  .stations li {
    display: flex;
    gap: 12px;
    align-items: center;
    min-height: 44px;
    border-top: 1px solid var(--line);
  }
  .stations a {
    min-width: 12em;
  }
  .stations span:last-child {
    margin-left: auto;
    color: var(--fine);
  }
  .stations span.dead:last-child {
    color: var(--stale);
  }
</style>
