<script lang="ts">
  import { onMount } from 'svelte';
  import type { Client } from '../../lib/api/client';
  import { paced } from '../../lib/time/paced';
  import { reasonOf } from '../../words/reason';
  import type { Session } from '../../lib/session/session.svelte';
  import PageButtons from '../../parts/PageButtons.svelte';
  import { say } from '../../words/words.svelte';
  import OffersLine from './OffersLine.svelte';
  import { keepLists } from './lists/openlists';
  import OutcomeBar from './people/OutcomeBar.svelte';
  import OwnPhoneLine from './stations/OwnPhoneLine.svelte';
  import { addressedPart, addressOf, type Part, partOf, parts, people } from './parts';
  import PersonSheet from './people/PersonSheet.svelte';
  import { byHome, Registry, rowWords } from './registry.svelte';
  import Rows from './Rows.svelte';
  import TroubleMatters from './TroubleMatters.svelte';
  import UnrungSoon from './people/UnrungSoon.svelte';
  import WaitingLine from './WaitingLine.svelte';

  const { client, session }: { client: Client; session: Session } = $props();

  // A page keeps its client.
  // svelte-ignore state_referenced_locally
  const registry = new Registry(client);
  keepLists({});
  let search = $state('');
  let station = $state('');
  let ready = $state(false);
  let part = $state.raw(addressedPart());
  let nav = $state<HTMLElement>();
  /** A return to the window fires two events. */
  let reloading = false;

  const { chosenID, chosen } = $derived(registry);
  const readOnly = $derived(session.person?.roles.includes('admin') === false);
  const groups = $derived(byHome(registry.found));
  const more = $derived(registry.found.homes.reduce((n, h) => n + h.people, 0) - registry.found.people.length);

  /** While somebody types, the station is asked once in so many ms. */
  const searchEvery = 150;
  const ask = paced(() => registry.search(search, station));
  $effect(() => {
    void [search, station];
    ask(searchEvery);
  });

  onMount(load);

  // On a phone the tabs are one row that scrolls.
  $effect(() => {
    const tab = nav?.children[parts.indexOf(part)] as HTMLElement | undefined;
    if (nav && tab) nav.scrollLeft = tab.offsetLeft - (nav.clientWidth - tab.offsetWidth) / 2;
  });

  /** Reads the list again when the admin returns to it: a command or another admin may have changed it. */
  async function reload(): Promise<void> {
    if (part !== people || document.hidden || reloading) return;
    reloading = true;
    await load();
    reloading = false;
  }

  async function load(): Promise<void> {
    await registry.refresh();
    ready ||= !registry.trouble;
  }

  function open(p: Part): void {
    part = p;
    if (!location.hash.startsWith(addressOf(p))) history.replaceState(null, '', addressOf(p)); // a reload stays at this tab
    void reload();
  }

  function leave(): void {
    // A tab that a desk has opened shares the desk's session: close the tab instead of signing out.
    if (window.opener) window.close();
    else void session.end(client);
  }
</script>

<svelte:window onfocus={reload} onhashchange={() => open(addressedPart())} />
<svelte:document onvisibilitychange={reload} />

<div class={['admin', { open: chosenID !== undefined }]}>
  <header>
    <h1>{say(part.title)}</h1>
    <span class="quiet">{session.person?.name}</span>
    <PageButtons />
    <button type="button" class="plain leave" onclick={leave}>{say('app.leave')}</button>
    <nav bind:this={nav}>
      {#each parts as p (p.tab)}
        <button type="button" class="plain" aria-pressed={p === part} onclick={() => open(p)}>{say(p.tab)}</button>
      {/each}
      <a href="/codes" target="_blank" rel="noopener">{say('codes.title')}</a>
    </nav>
  </header>
  <WaitingLine {session} {registry} />
  {#if part === people || part.tab === 'upgrade.tab'}<OffersLine {client} open={() => open(partOf('#rules.tab'))} />{/if}
  {#if part === people && !readOnly}<TroubleMatters {client} open={() => open(partOf('#health.tab'))} />{/if}
  {#if registry.trouble}
    <p role="alert" class="notice">{reasonOf(registry.trouble)} <button type="button" onclick={load}>{say('signin.retry')}</button></p>
  {/if}
  {#if part.load}
    {#await part.load() then { default: Shown }}
      <Shown {client} {registry} {readOnly} />
    {:catch}
      <!-- A browser may remember a failed import until the page is reloaded. -->
      <p role="alert" class="notice">{say('admin.unloaded')} <button type="button" onclick={() => location.reload()}>{say('page.renew')}</button></p>
    {/await}
  {/if}
  <main aria-busy={!ready} hidden={part !== people}>
    <section class="list" aria-label={say('admin.list')}>
      <div class="tools">
        <label>
          <span class="hidden">{say('admin.search')}</span>
          <input type="search" placeholder={say('admin.search')} maxlength="100" bind:value={search} />
        </label>
        <label>
          <span class="hidden">{say('admin.station')}</span>
          <select bind:value={station}>
            <option value="">{say('admin.station.all')}</option>
            {#each registry.stations as s (s.id)}<option value={s.id}>{registry.stationName(s.id)}</option>{/each}
          </select>
        </label>
        {#if !readOnly}<button type="button" class="act" onclick={() => registry.choose('')}>{say('admin.add')}</button>{/if}
      </div>
      {#if registry.withoutHome}
        <p class="notice">
          {say('admin.rehome', { n: registry.withoutHome })}
          <button type="button" onclick={() => void registry.chooseWithoutHome()}>{say('admin.rehome.open')}</button>
        </p>
      {/if}
      {#if part === people}<UnrungSoon {client} />{/if}
      {#each groups as { home, members, size } (home)}
        <h2>{registry.stationName(home)} <span class="quiet figures">{size}</span></h2>
        <Rows all={members} chosen={chosenID} choose={(id) => registry.choose(id)}>
          {#snippet row(m)}
            <strong>{m.name || say('name.person')}</strong>
            <span class="quiet roles">{rowWords(m, members)}</span>
          {/snippet}
        </Rows>
      {:else}
        {#if ready}<p class="placeholder">{say('admin.none')}</p>{/if}
      {/each}
      {#if more > 0}<p class="placeholder">{say('admin.more', { n: more })}</p>{/if}
    </section>
    <section class="sheet" aria-label={say('admin.person')}>
      <OutcomeBar {registry} />
      {#if chosenID === '' || chosen}
        {#key chosenID}
          <PersonSheet {registry} member={chosen} home={station || session.person?.home || ''} close={() => registry.choose(undefined)} choose={(id) => registry.choose(id)} />
        {/key}
      {:else if chosenID === undefined && !readOnly}
        <p class="placeholder">{say('admin.choose')}</p>
      {/if}
    </section>
  </main>
  {#if part.tab === 'health.tab' && session.authenticated && !readOnly}<OwnPhoneLine {client} {session} {registry} />{/if}
</div>

<style>
  .admin {
    display: flex;
    flex-direction: column;
    height: 100vh;
  }
  header {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: 4px;
    padding: 10px 8px 4px 18px;
  }
  .leave {
    padding: 8px 10px;
  }
  h1 {
    margin-right: auto;
    font-size: 1.35em;
  }
  nav {
    display: flex;
    flex: 1 0 100%;
    flex-wrap: wrap;
    align-items: center;
    margin-left: -10px;
    border-bottom: 1px solid var(--line);
  }
  nav button,
  nav a {
    padding: 8px 10px;
  }
  nav button[aria-pressed='true'] {
    box-shadow: inset 0 -3px var(--act);
    border-radius: 0;
  }
  main[hidden] {
    display: none;
  }
  main:not([hidden]) {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(300px, 400px) minmax(0, 1fr);
    gap: 18px;
    min-height: 0;
    padding: 8px 18px 0;
  }
  .list,
  .sheet {
    overflow-y: auto;
    padding: 4px 4px 24px;
  }
  .tools {
    display: grid;
    grid-template-columns: 1fr auto;
    gap: 8px;
  }
  .tools label:first-child {
    grid-column: 1 / -1;
  }
  .tools input,
  .tools select {
    margin: 0;
  }
  h2 {
    margin: 18px 0 6px;
    font-size: 1em;
  }
  .roles {
    font-size: 0.9em;
    text-align: right;
  }
  .notice {
    margin: 8px 18px;
  }
  .list .notice {
    margin: 12px 0;
  }
  @media (max-width: 480px) {
    header {
      padding: 4px 4px 0 10px;
    }
    h1 {
      flex: 1 1 5em;
      font-size: 1.05em;
    }
    nav {
      flex-wrap: nowrap;
      min-width: 0;
      overflow-x: auto;
      white-space: nowrap;
    }
    nav > * {
      flex: none;
    }
    header > .quiet {
      display: none;
    }
  }
  /* A narrow screen shows either the list or the person. */
  @media (max-width: 800px) {
    main:not([hidden]) {
      display: block;
      overflow-y: auto;
    }
    .list,
    .sheet {
      overflow: visible;
    }
    .open .list,
    .admin:not(.open) .sheet .placeholder {
      display: none;
    }
  }
</style>
