<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { awake, whenAttended } from '../lib/browser/awake.svelte';
  import { framed } from '../lib/browser/framed';
  import { hearsNoAlarm } from '../lib/county/groups';
  import { PageDesks } from '../lib/desk/pagedesks.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import type { Page } from '../lib/browser/pages.gen';
  import { syncTones } from '../lib/desk/tones.svelte';
  import { dispatchRoles, has } from '../lib/session/session.svelte';
  import type { Tone } from '../lib/sound/sound.svelte';
  import { findTones } from '../lib/talk/findtones';
  import { isApple } from '../lib/browser/agent';
  import { say } from '../words/words.svelte';
  import ChangePerson from './ChangePerson.svelte';
  import Entrance from './Entrance.svelte';
  import IdleLock from './IdleLock.svelte';
  import { loadLater } from './later.svelte';
  import NotKiosk from './NotKiosk.svelte';
  import SignIn from './SignIn.svelte';

  // The frame of every live page but the resident's: sign-in first, then the desk.
  const {
    page,
    preferred = [],
    children,
  }: { page: Page; preferred?: string[]; children: Snippet<[Desk, PageDesks]> } = $props();

  const asked = new URLSearchParams(window.location.search).get('person');
  // A page keeps its kind.
  // svelte-ignore state_referenced_locally
  const pageDesks = new PageDesks(page, asked);

  onMount(() => void pageDesks.begin());

  $effect(() => {
    if (pageDesks.desk?.county.known) void loadLater();
  });

  function keepsWatch({ county, own, session }: Desk): boolean {
    const called = has(session.person, dispatchRoles) || county.categories.some((c) => has(session.person, c.wakes));
    const unknown = county.categories.length === 0;
    return own.duty && (called || unknown);
  }

  // A watch that has ended sounds until somebody is at the page. A reporter's phone stays silent: she may be hiding.
  const ended = $derived(pageDesks.desks.some((d) => keepsWatch(d) && d.session.refused !== '' && d.feed.state !== 'up'));
  let unnoticed = $derived(ended);
  const endedTones = $derived<[string, Tone][]>(unnoticed ? [['ended', 'ended']] : []);

  $effect(() => syncTones(pageDesks.sound, pageDesks.desks, [...endedTones, ...pageDesks.desks.flatMap((d) => [...findTones(d), ...d.warningTones])]));

  const sounds = $derived(pageDesks.desk !== undefined);
  const onDuty = $derived(sounds && !framed && pageDesks.desks.some((d) => d.own.duty && !hearsNoAlarm(d.session.person, d.county.categories)));
  $effect(() => {
    if (onDuty) return awake.hold(isApple());
  });
  $effect(() => {
    if (sounds && !framed) return whenAttended(() => void pageDesks.sound.unlock());
  });

  /** A page that rings or is on duty is never hidden for idleness, even while no station answers. */
  const mustStayOpen = (d: Desk): boolean => d.alarms.ringing.length + d.warningTones.length > 0 || keepsWatch(d);
</script>

<svelte:window onpointerdowncapture={() => (unnoticed = false)} onkeydowncapture={() => (unnoticed = false)} />

{#if pageDesks.desk}
  {const desk = $derived(pageDesks.desk)}
  {@render children(pageDesks.desk, pageDesks)}
  {#if pageDesks.desk.changing}<ChangePerson {pageDesks} desk={pageDesks.desk} />{/if}
  <IdleLock session={desk.session} base={() => desk.feed.base} spared={mustStayOpen(desk)} enter={(...given) => pageDesks.change(desk, ...given)} />
{:else if pageDesks.stage === 'demo'}
  <SignIn session={pageDesks.session} client={pageDesks.client} {preferred} entered={() => pageDesks.enter()} />
{:else if pageDesks.stage === 'closed'}
  <Entrance session={pageDesks.session} cards={pageDesks.here} entered={() => pageDesks.enter()} choose={(c) => pageDesks.enterBy(c)} />
{:else if pageDesks.stage === 'elsewhere'}
  <NotKiosk />
{:else}
  <main class="wait">
    <h1>{say('app.loading')}</h1>
    {#if pageDesks.trouble}<p role="alert">{say('signin.failed', { why: pageDesks.trouble })}</p>{/if}
  </main>
{/if}

<style>
  .wait {
    padding: 40px 20px;
    text-align: center;
  }
</style>
