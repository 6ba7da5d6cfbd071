<script lang="ts">
  import { onMount } from 'svelte';
  import { Bell } from '../../lib/session/bell.svelte';
  import { hearsNoAlarm } from '../../lib/county/groups';
  import { Install } from '../../lib/browser/install.svelte';
  import { allowFollowing } from '../../lib/duty/ownstatus.svelte';
  import { Sound } from '../../lib/sound/sound.svelte';
  import BellSetup from '../../parts/BellSetup.svelte';
  import VillageWifi from '../../parts/VillageWifi.svelte';
  import { say, type Key } from '../../words/words.svelte';
  import { isOfDepartment } from '../../lib/county/delivery';
  import { isApple, isInstalled } from '../../lib/browser/agent';
  import { workplace, type Enrolment } from './enrolment.svelte';
  import TestAlarm from './TestAlarm.svelte';
  import Trouble from '../../parts/Trouble.svelte';

  // Set-up after enrolment: sound, location, home screen, a test alarm, and the bell. Only the test alarm is mandatory.
  // Whoever hears no alarm needs only the home screen, and the bell for what is asked of him.
  const { enrolment }: { enrolment: Enrolment } = $props();

  const there = $derived(workplace(enrolment.card?.person));
  /** A kiosk is never locked. */
  const rung = $derived(there !== '/kiosk');
  const quiet = $derived(hearsNoAlarm(enrolment.card?.person));
  const steps = $derived(quiet ? (isInstalled() ? ['bell'] : ['install', 'bell']) : ['sound', 'place', 'install', 'test', ...(rung ? ['bell'] : [])]);
  let at = $state(0);
  let played = $state(0);
  let refused = $state(false);
  let ringing = $state(false);
  let head = $state<HTMLElement>();
  const sound = new Sound();
  const install = new Install(!isApple());
  const bell = $derived(new Bell(enrolment.session));
  const step = $derived(steps[at]);

  function next(): void {
    at++;
    if (step === 'install' && isInstalled()) at++;
    head?.focus();
  }

  async function play(): Promise<void> {
    await sound.unlock();
    sound.play('first');
    played++;
  }

  function locate(): void {
    navigator.geolocation.getCurrentPosition(
      () => {
        allowFollowing(true);
        next();
      },
      () => (refused = true),
      { timeout: 20_000, maximumAge: 60_000 },
    );
  }

  async function ring(): Promise<void> {
    await sound.unlock();
    ringing = await enrolment.prove();
    if (ringing) sound.ring('test', 'first');
  }

  function stop(): void {
    sound.stop('test');
    ringing = false;
    next();
  }

  onMount(() => {
    if (quiet) void enrolment.prove(); // no test alarm signs in and learns the stations
    return () => sound.stop('test');
  });
</script>

<h1 tabindex="-1" bind:this={head}>{say(`ready.${step ?? 'done'}` as Key)}</h1>
{#if !step}
  <section class="card">
    <p>{say(quiet ? (bell.setUp ? 'bell.asked.ready' : 'group.ready') : 'ready.done.means')}</p>
    {#if !quiet}<p class="quiet">{say(bell.setUp ? 'bell.ready' : 'ready.locked')}</p>{/if}
    <a class="go" href={there}>{say('enrol.go')}</a>
  </section>
  {#if there !== '/kiosk'}<VillageWifi base={enrolment.session.stations.villageOf(enrolment.card?.person)} />{/if}
{:else}
  <ol class="track" aria-label={say('ready.steps', { at: at + 1, of: steps.length })}>
    {#each steps as s, k (s)}<li class={{ past: k < at, now: k === at }}></li>{/each}
  </ol>
  <section class="card">
    {#if step === 'sound'}
      {#if played}
        <p class="ask">{say('sound.heard')}</p>
        <button type="button" class="act" onclick={next}>{say('sound.heard.yes')}</button>
        <button type="button" onclick={play}>{say('sound.heard.no')}</button>
        {#if played > 1}<p>{say('ready.sound.help')}</p>{/if}
      {:else}
        <p>{say('ready.sound.why')}</p>
        <button type="button" class="act" onclick={play}>{say('ready.sound.play')}</button>
      {/if}
    {:else if step === 'place'}
      <p>{say('ready.place.why')}</p>
      {#if refused}<Trouble said={say('ready.place.refused')} />{/if}
      <button type="button" class="act" onclick={locate}>{say('ready.place.allow')}</button>
      <button type="button" class="plain" onclick={next}>{say('ready.later')}</button>
    {:else if step === 'install'}
      <p>{say(quiet ? 'group.install' : 'ready.install.why')}</p>
      {#if install.done}
        <button type="button" class="act" onclick={next}>{say('enrol.next')}</button>
      {:else if install.offered}
        <button type="button" class="act" onclick={() => void install.install().then(() => install.done && next())}>{say('ready.install.do')}</button>
        <button type="button" class="plain" onclick={next}>{say('ready.later')}</button>
      {:else}
        <p><strong>{say(isApple() ? 'ready.install.apple' : 'ready.install.menu')}</strong></p>
        <button type="button" class="act" onclick={next}>{say('enrol.next')}</button>
      {/if}
    {:else if step === 'bell'}
      <BellSetup {bell} alarms={!quiet && !isOfDepartment(enrolment.card?.person)} done={next} />
    {:else}
      <p>{say('ready.test.why')}</p>
      <Trouble said={enrolment.trouble} />
      <button type="button" class="act" disabled={enrolment.busy} onclick={ring}>{say('ready.test.do')}</button>
    {/if}
  </section>
{/if}
{#if ringing}<TestAlarm station={enrolment.entry?.station.name ?? ''} answer={stop} />{/if}

<style>
  h1 {
    margin-top: 14px;
  }
  h1:focus-visible {
    outline: none;
  }
  .ask {
    font-size: 1.3em;
    font-weight: 700;
    text-align: center;
  }
  .track {
    display: flex;
    gap: 6px;
    margin-top: 12px;
  }
  .track li {
    flex: 1;
    height: 6px;
    border-radius: 3px;
    background: var(--line);
  }
  .track .past {
    background: var(--fine);
  }
  .track .now {
    background: var(--act);
  }
</style>
