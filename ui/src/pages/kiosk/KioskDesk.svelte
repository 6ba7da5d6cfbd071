<script lang="ts">
  import { untrack } from 'svelte';
  import { VillagePage } from '../../bulletin/bulletin.svelte';
  import { onBox } from '../../lib/browser/box';
  import { clock } from '../../lib/time/clock.svelte';
  import { bySeverity, type Ringing } from '../../lib/duty/alarms.svelte';
  import { confirmedFirst } from '../../lib/incident/confirmed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isCurrent, Warnings, warningChimes } from '../../lib/desk/warnings.svelte';
  import OneBar from '../../parts/OneBar.svelte';
  import WarningTile from '../../parts/WarningTile.svelte';
  import { isOrder } from '../../words/warning';
  import { say } from '../../words/words.svelte';
  import Foot from './Foot.svelte';
  import Front from './Front.svelte';
  import Header from './Header.svelte';
  import PanicButton from './PanicButton.svelte';
  import { ease } from './ease.svelte';
  import { NextVisit } from './nextvisit';
  import { takesScreen } from './turn';
  import { Visit } from './visit.svelte';

  // The kiosk's page. The panic button is outside everything that changes, so that nothing can cover or move it.
  const { desk }: { desk: Desk } = $props();

  /** Three presses of F12 within so many ms trigger the panic button. */
  const tripleWithin = 2_000;

  // A page keeps its desk.
  // svelte-ignore state_referenced_locally
  const visit = new Visit(desk);
  // svelte-ignore state_referenced_locally
  const nextVisit = new NextVisit(desk, visit);
  const page = new VillagePage(() => desk, () => visit.station);
  const warnings = new Warnings(() => desk);
  let presses: number[] = [];

  $effect(() => {
    desk.warningTones = warningChimes(warnings.list);
  });

  const receipt = $derived(visit.front.at === 'call' || visit.front.at === 'found');

  function keydown(e: KeyboardEvent): void {
    touch();
    if (e.key !== 'F12') return;
    e.preventDefault();
    if (e.repeat) return;
    presses = [...presses, Date.now()].filter((t) => Date.now() - t < tripleWithin);
    if (presses.length < 3) return;
    presses = [];
    visit.panic();
  }

  /** The alarm on the screen opened by itself, and nobody has touched it: a worse one may replace it. */
  let untouched = false;

  function touch(): void {
    untouched = false;
    visit.touch();
  }

  /** Draws the boundary's content anew after it has failed. */
  let redraw: (() => void) | undefined;

  function recover(): void {
    visit.home();
    redraw?.();
  }

  /** Rethrows the error outside the boundary, so that the console shows it. */
  function tell(error: unknown, reset: () => void): void {
    redraw = reset;
    setTimeout(() => {
      throw error;
    });
  }

  $effect(() => {
    document.documentElement.classList.toggle('large', ease.large);
    if (!ease.large) ease.aloud.stop();
  });
  $effect(() => {
    void visit.front; // stop reading aloud what is no longer shown
    untrack(() => ease.aloud.stop());
  });
  $effect(() => visit.save());
  $effect(() => visit.sync());
  $effect(() => visit.adopt());
  $effect(() => {
    if (desk.feed.state === 'up') untrack(() => void visit.load());
  });
  $effect(() => {
    void desk.county.stations;
    if (desk.feed.state === 'up') untrack(() => void visit.loadCode());
  });
  $effect(() => {
    void clock.now;
    untrack(() => visit.tick(Date.now()));
    untrack(() => void nextVisit.tick(Date.now()));
  });

  $effect(() => {
    for (const r of desk.alarms.ringing) if (!r.aside && visit.isOwn(r)) desk.alarms.putAside(r);
  });

  // Nobody at a box presses the button that loads a new version. Other browsers might be mute after a reload.
  $effect(() => {
    void clock.now;
    if (!onBox || !desk.renewal.due || desk.feed.state !== 'up' || !visit.isDeserted(Date.now())) return;
    untrack(() => visit.touch()); // if the old version loads again, the next try waits
    window.location.reload();
  });

  const byUrgency = (a: Ringing, b: Ringing): number => bySeverity(a, b) || confirmedFirst(desk.county.incidents.get(a.frame.incident), desk.county.incidents.get(b.frame.incident));

  // An alarm opens only while nobody is using the kiosk; until then it sounds and is listed.
  const next = $derived(desk.alarms.ringing.filter((r) => !r.aside && !visit.isOwn(r)).sort(byUrgency)[0]);
  $effect(() => {
    void clock.now;
    const { front } = visit;
    if (!next || (front.at === 'alarm' && front.incident === next.frame.incident)) return;
    const shown = front.at === 'alarm' ? (desk.county.incidents.get(front.incident) ?? desk.alarms.ringingFor(front.incident)?.frame) : undefined;
    if (!takesScreen(next.frame, shown, visit.isIdle(Date.now()) || (front.at === 'alarm' && untouched))) return;
    untouched = true;
    visit.go({ at: 'alarm', incident: next.frame.incident });
  });
</script>

<svelte:window onkeydowncapture={keydown} onpointerdowncapture={touch} oninputcapture={touch} onwheelcapture={touch} />

<div class="kiosk">
  <Header {desk} {visit} {page} {receipt} sounding={Boolean(next)} />
  <main>
    <div class="front">
      <!-- A component that fails to render must not take the panic button with it. -->
      <svelte:boundary onerror={tell}>
        {#if visit.front.at === 'alarm' && warnings.list[0] && isOrder(warnings.list[0])}
          <WarningTile {desk} warning={warnings.list[0]} all={warnings.list} open={() => visit.go({ at: 'warning' })} />
        {/if}
        {#key visit.turn}<Front {desk} {visit} {page} warnings={warnings.list.filter(isCurrent)} />{/key}
        {#snippet failed()}
          <p role="alert">{say('kiosk.broken')}</p>
          <button type="button" onclick={recover}>{say('app.back')}</button>
        {/snippet}
      </svelte:boundary>
    </div>
    {#if !receipt}
      <section class="foot" aria-label={say('kiosk.hears')}><OneBar><Foot {desk} {visit} {page} /></OneBar></section>
    {/if}
  </main>
  <PanicButton {desk} done={() => visit.panic()} />
</div>

<style>
  /* The panic button's place does not depend on the size of the type. --beside and --under are what dialogs leave free for it. */
  .kiosk {
    --red: max(244px, 23vw);
    --beside: calc(var(--red) + 48px);
    --under: 0px;
    position: fixed;
    top: 0;
    right: 0;
    bottom: 0;
    left: 0;
    display: grid;
    grid-template: 80px minmax(0, 1fr) / minmax(0, 1fr) var(--red);
    column-gap: 20px;
    padding: 0 28px 28px;
  }
  main,
  .front {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: var(--gap, 8px);
    min-width: 0;
    min-height: 0;
  }
  .kiosk :global(.shade) {
    right: var(--beside);
    bottom: var(--under);
  }
  /* In portrait orientation the button is at the bottom, within reach. */
  @media (orientation: portrait) {
    .kiosk {
      --red: 240px;
      --beside: 0px;
      --under: calc(var(--red) + 40px);
      grid-template: 80px minmax(0, 1fr) var(--red) / minmax(0, 1fr);
    }
    main {
      margin-bottom: 20px;
    }
  }
  @media (orientation: portrait) and (max-width: 600px) {
    .kiosk {
      --red: 150px;
      padding: 0 16px 16px;
    }
  }
</style>
