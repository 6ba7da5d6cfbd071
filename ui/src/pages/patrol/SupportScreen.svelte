<script lang="ts">
  import { onMount } from 'svelte';
  import type { Ringing } from '../../lib/duty/alarms.svelte';
  import { callOf, nameIn } from '../../lib/duty/checkin';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { pointOf } from '../../lib/geo/geo';
  import { callerAt, goToHelp } from '../../lib/desk/support';
  import { hourOf } from '../../lib/time/times';
  import CountyMap from '../../map/CountyMap.svelte';
  import CallLink from '../../parts/CallLink.svelte';
  import LastPosition from '../../parts/LastPosition.svelte';
  import LinkBar from '../../parts/LinkBar.svelte';
  import Navigate from '../../parts/Navigate.svelte';
  import OneBar from '../../parts/OneBar.svelte';
  import Responders from '../../parts/Responders.svelte';
  import { cardWords } from '../../words/cards.svelte';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import CheckInBar from './CheckInBar.svelte';
  import { routeTo } from './route.svelte';
  import Written from '../../parts/Written.svelte';
  import Unheard from './Unheard.svelte';
  import { placeOf, whereWords } from '../../lib/desk/where';

  // A colleague's call for support takes precedence over every alarm.
  const given: { desk: Desk; ringing: Ringing; show: (who: Desk, id: string) => void } = $props();

  // Answering ends the call while this screen is still mounted, so it keeps the initial values.
  // svelte-ignore state_referenced_locally
  const { desk, ringing, show } = given;

  let box: HTMLElement;
  const f = ringing.frame;
  const support = $derived(callOf(desk.county.incidents.get(f.incident), f));
  const fine = $derived(support?.fine ?? (f.missed ? desk.county.incidents.get(f.incident)?.mine?.said_fine : undefined));

  const place = $derived(support?.place ?? f.place);
  const shown = $derived(desk.county.incidents.get(f.incident));
  const caller = $derived(support && callerAt(desk.county, support));
  const goal = $derived(caller ?? pointOf(place));
  const route = routeTo(() => desk, () => goal);

  const way = $derived(route.words && f.missed && !caller ? say('support.route.task', { route: route.words }) : route.words);

  onMount(() => box.focus());

  function answer(going: boolean): void {
    // Answering unmounts this screen and its props, so copy them first.
    const { incident, support: call } = f;
    desk.opened(ringing);
    desk.alarms.answered(incident, call);
    if (going && call) goToHelp(desk, incident, call);
    show(desk, incident);
  }
</script>

<div bind:this={box} class="support" role="alertdialog" aria-modal="true" aria-labelledby="support-title" tabindex="-1">
  <header class={{ fine }}>
    <h1 id="support-title">{say(fine ? 'checkin.fine.title' : f.missed ? 'checkin.missed.title' : 'patrol.support.title')}</h1>
    <p>{fine ? say('checkin.fine.why') : say(support?.place ? 'support.place.call' : support || f.missed ? 'support.place.task' : 'support.place', { where: whereWords(desk, place) })}</p>
  </header>
  <OneBar><LinkBar {desk} /><CheckInBar {desk} /></OneBar>
  <div class="body">
    <section class="card">
      <p class="who">{desk.county.nameOf(support?.by, support?.name ?? nameIn(shown, support?.by))}</p>
      <p>{[...new Set([categoryWords(desk.county.category(f.category), f.category), cardWords(f.card.what)])].join(' · ')}</p>
      {#if fine}<p role="status"><strong>✓ {say('checkin.fine.own', { time: hourOf(fine) })}</strong></p>
      {:else if f.missed}<p>{say('checkin.missed.why')}</p>{/if}
      {#if support && !fine}<LastPosition {desk} call={support} task={pointOf(desk.county.incidents.get(f.incident)?.place ?? f.place)} />{/if}
      {#if support?.words}<p><Written text={support.words} /></p>{/if}
    </section>
    {#if !fine}
      <CallLink number={support?.phone ?? '110'} label="desk.responder.call" large />
      <div class="card map">
        <CountyMap county={desk.county} incidents={shown ? [shown] : []} selected={f.incident} me={placeOf(desk)} route={way} line={route.line} {goal} pin={support ? undefined : goal} names near still select={() => undefined} />
      </div>
      <Navigate place={caller ?? place} />
      <Responders people={support?.responders ?? []} />
    {/if}
  </div>
  <footer>
    <Unheard sound={desk.sound} />
    <button type="button" class="act" onclick={() => answer(!fine)}>{say(fine ? 'app.ok' : 'patrol.support.going')}</button>
    {#if !fine}<button type="button" class="plain" onclick={() => answer(false)}>{say('patrol.support.seen')}</button>{/if}
  </footer>
</div>

<style>
  .support {
    position: fixed;
    top: 0;
    right: 0;
    bottom: 0;
    left: 0;
    z-index: 1600;
    display: flex;
    flex-direction: column;
    background: var(--ground);
    --around-bar: 8px var(--side) 0;
  }
  header {
    padding: 14px var(--side);
    background: var(--panic);
    color: var(--on-panic);
  }
  .fine {
    background: var(--fine-soft);
    color: var(--fine);
  }
  h1 {
    font-size: 27px;
  }
  .body {
    position: relative;
    flex: 1 1 0;
    display: flex;
    flex-direction: column;
    gap: 10px;
    overflow-y: auto;
    padding: var(--side);
  }
  section {
    display: grid;
    gap: 2px;
    padding: var(--side);
  }
  .map {
    flex: 1 0 200px;
    overflow: hidden;
  }
  .who {
    font-size: 27px;
    font-weight: 700;
  }
  footer {
    display: grid;
    gap: 10px;
    padding: 6px var(--side) var(--side);
  }
  footer button {
    min-height: 56px;
  }
  footer .act {
    min-height: 76px;
    font-size: 26px;
  }
  @media (max-height: 700px) {
    header {
      padding: 6px var(--side);
    }
    h1,
    .who {
      font-size: 21px;
    }
    footer {
      grid-template-columns: auto auto;
      gap: 0 6px;
    }
    footer .act {
      min-height: 56px;
      font-size: 21px;
    }
  }
</style>
