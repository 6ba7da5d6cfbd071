<script lang="ts">
  import { onMount } from 'svelte';
  import type { Entry, StationInfo } from '../lib/api/api';
  import type { Card } from '../lib/session/cards';
  import { Client } from '../lib/api/client';
  import { isTrusted, type KnownStation } from '../lib/session/stationdirectory';
  import { askEntry, rememberedCounty } from '../lib/session/entry';
  import { linkedNumber, readable } from '../lib/incident/number';
  import type { FactorProof } from '../lib/session/secondfactor.svelte';
  import type { Session } from '../lib/session/session.svelte';
  import { say } from '../words/words.svelte';
  import '../styles/door.css';
  import PageButtons from './PageButtons.svelte';
  import PasswordForm from './PasswordForm.svelte';

  // Sign-in for real counties: with a card of this device, or with a password at a post or centre.
  const {
    session,
    cards,
    trouble = '',
    entered,
    choose,
  }: { session: Session; cards: Card[]; trouble?: string; entered: () => void; choose: (card: Card) => void } = $props();

  let entry = $state.raw<Entry>();
  /** A text's link often opens another browser than the one that was enrolled. */
  let linked = $state(linkedNumber(window.location.hash));
  const here = rememberedCounty();
  let posts = $state.raw<KnownStation[]>([]);
  /** A phone's key is stored under the address at which it enrolled, and a text's link may name another. */
  const others = $derived(posts.filter((p) => p.id !== session.stations.own));
  const password = $derived(!entry || entry.ways.includes('password') || isTrusted(entry.station.kind));

  onMount(async () => {
    posts = session.stations.posts();
    entry = await askEntry().catch(() => undefined);
    const own = new Client(
      () => '',
      () => '',
    );
    const known = await own.get<{ stations: StationInfo[] }>('/v1/stations').catch(() => undefined);
    session.stations.learn(window.location.origin, known?.stations ?? []);
    posts = session.stations.posts();
  });

  async function enter(login: string, word?: string, factor?: FactorProof): Promise<void> {
    await session.signInBy(login, word, session.bases(), factor);
    entered();
  }
</script>

<svelte:window onhashchange={() => (linked = linkedNumber(window.location.hash))} />

<main class="door">
  <header>
    <h1>{say('door.title')}</h1>
    <PageButtons />
  </header>
  <p class="quiet">{entry?.station.name || here?.station} · {entry?.title || entry?.county || here?.name}</p>
  {#if trouble}<p role="alert">{say('signin.failed', { why: trouble })}</p>{/if}
  {#if linked}
    <section class="card" aria-labelledby="door-linked">
      <h2 id="door-linked">{say('linked.stranger', { n: readable(linked) })}</h2>
      <p class="notice"><strong>{say('linked.reply')}</strong></p>
      {#if others.length}
        <p>{say('linked.elsewhere')}</p>
        <ul>
          {#each others as p (p.id)}<li><a class="open" href="{p.base}{window.location.pathname}#{linked}">{say('linked.at', { station: p.name })}</a></li>{/each}
        </ul>
      {/if}
      <p>{say('linked.home')}</p>
    </section>
  {/if}
  {#if cards.length}
    <section class="card" aria-labelledby="door-cards">
      <h2 id="door-cards">{say('door.cards')}</h2>
      <ul>
        {#each cards as c (c.id)}
          <li><button type="button" class="act" onclick={() => choose(c)}>{c.person.name}</button></li>
        {/each}
      </ul>
    </section>
  {/if}
  {#if password}
    <section class="card" aria-label={say('door.password.title')}>
      <PasswordForm {enter} button={say('door.enter')} />
    </section>
  {:else if !linked}
    <section class="card">
      <p>{say('door.posts')}</p>
      <ul>
        {#each posts as p (p.id)}<li><a href={p.base + window.location.pathname}>{p.name}</a></li>{/each}
      </ul>
    </section>
  {/if}
  <nav aria-label={say('door.else')}>
    <a href="/enrol">{say('door.invited')}</a>
    <a href="/enrol?lost">{say('door.lost')}</a>
  </nav>
</main>

<style>
  ul {
    display: grid;
    gap: 10px;
  }
  li button {
    width: 100%;
    min-height: 56px;
  }
  li a,
  nav a {
    display: flex;
    align-items: center;
    min-height: 44px;
  }
  .open {
    font-weight: 700;
  }
  h2 {
    margin-bottom: 10px;
    font-size: 1em;
  }
</style>
