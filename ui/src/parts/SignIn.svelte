<script lang="ts">
  import { onMount } from 'svelte';
  import type { Person, StationInfo } from '../lib/api/api';
  import type { Client } from '../lib/api/client';
  import type { Session } from '../lib/session/session.svelte';
  import { loadRoles, roleWords } from '../words/roles.svelte';
  import { reasonOf } from '../words/reason';
  import { say } from '../words/words.svelte';
  import PageButtons from './PageButtons.svelte';
  import { stationName } from '../words/phrases';

  // Sign-in for the demo, where everybody may be anybody.
  const {
    session,
    client,
    preferred,
    entered,
  }: { session: Session; client: Client; preferred: string[]; entered: () => void } = $props();

  let people = $state<Person[]>([]);
  let stations = $state<StationInfo[]>([]);
  let search = $state('');
  let trouble = $state('');

  const nameOf = (station: string): string => stationName(stations, station);
  const suits = (p: Person): boolean => p.roles.some((r) => preferred.includes(r));
  const shown = $derived(
    people
      .filter((p) => `${p.name} ${p.id} ${roleWords(p.roles)}`.toLowerCase().includes(search.trim().toLowerCase()))
      .sort((a, b) => Number(suits(b)) - Number(suits(a))),
  );

  async function load(): Promise<void> {
    trouble = '';
    try {
      people = await session.people(client);
      stations = (await client.get<{ stations: StationInfo[] }>('/v1/stations')).stations;
    } catch (e) {
      trouble = reasonOf(e);
    }
  }

  async function enter(person: string): Promise<void> {
    trouble = '';
    try {
      await session.signIn(client, { person });
      entered();
    } catch (e) {
      trouble = reasonOf(e);
    }
  }

  onMount(() => {
    void load();
    void loadRoles(client);
  });
</script>

<main>
  <header>
    <h1>{say('signin.title')}</h1>
    <PageButtons />
  </header>
  <p class="quiet">{say('signin.demo')}</p>
  {#if trouble}
    <p role="alert" class="notice">
      {say('signin.failed', { why: trouble })}
      <button type="button" onclick={load}>{say('signin.retry')}</button>
    </p>
  {/if}
  <label>
    <span class="hidden">{say('signin.search')}</span>
    <input type="search" placeholder={say('signin.search')} bind:value={search} />
  </label>
  <ul>
    {#each shown as p (p.id)}
      <li>
        <button type="button" class="tile" onclick={() => enter(p.id)}>
          <strong>{p.name}</strong>
          <span class="quiet">{roleWords(p.roles)}{#if p.home} · {nameOf(p.home)}{/if}</span>
        </button>
      </li>
    {:else}
      <li class="quiet">{say('signin.none')}</li>
    {/each}
  </ul>
</main>

<style>
  main {
    max-width: 720px;
    margin: 0 auto;
    padding: 20px 16px 40px;
  }
  header {
    display: flex;
    justify-content: space-between;
    align-items: center;
    gap: 12px;
  }
  h1 {
    font-size: 1.5em;
  }
  label {
    margin: 14px 0;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(220px, 1fr));
    gap: 10px;
  }
  li button {
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    width: 100%;
    min-height: 60px;
    text-align: left;
  }
  .notice {
    margin: 12px 0;
  }
</style>
