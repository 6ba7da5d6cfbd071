<script lang="ts">
  import { untrack } from 'svelte';
  import { Client } from '../lib/api/client';
  import { watchIdleness } from '../lib/session/idle';
  import type { FactorProof } from '../lib/session/secondfactor.svelte';
  import type { Session } from '../lib/session/session.svelte';
  import { say } from '../words/words.svelte';
  import '../styles/door.css';
  import PasswordForm from './PasswordForm.svelte';

  // Hides a page that the county's rule for idleness has signed out. The page lives on beneath: it keeps its drafts, and rings.
  const {
    session,
    base,
    spared = false,
    enter,
  }: {
    session: Session;
    base: () => string;
    /** The page is on duty, or rings. */
    spared?: boolean;
    enter: (login: string, password?: string, factor?: FactorProof) => Promise<void>;
  } = $props();

  const station = new Client(
    () => base(),
    () => session.tokenFor(base()),
  );
  const shown = $derived(session.locked && !spared);
  let cover = $state<HTMLElement>();

  $effect(() => {
    if (session.way === 'password' && session.token && !session.locked) return untrack(() => watchIdleness(station, () => spared || session.lock()));
  });
  $effect(() => {
    document.body.classList.toggle('signed-out', shown);
    cover?.querySelector<HTMLElement>('[data-first]')?.focus();
    return () => document.body.classList.remove('signed-out');
  });
</script>

<!-- No key may reach the shortcuts of the hidden page. -->
<svelte:window onkeydowncapture={(e) => shown && e.stopPropagation()} />

{#if shown}
  <main class="door idle-lock" bind:this={cover}>
    <h1>{say('idle.title')}</h1>
    <p class="quiet">{say('idle.means')}</p>
    <section class="card"><PasswordForm login={session.login} button={say('session.again')} {enter} /></section>
  </main>
{/if}

<style>
  :global(body.signed-out #app > :not(.idle-lock)) {
    display: none !important;
  }
</style>
