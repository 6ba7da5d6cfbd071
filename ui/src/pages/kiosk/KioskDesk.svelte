<script lang="ts">
  import { untrack } from 'svelte';
  import { VillagePage } from '../../bulletin/bulletin.svelte';
  import { onBox } from '../../lib/browser/box';
  import { clock } from '../../lib/time/clock.svelte';
  import { bySeverity, type Ringing } from '../../lib/duty/alarms.svelte';
  import { confirmedFirst } from '../../lib/incident/confirmed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { hourOf } from '../../lib/time/times';
  import HoldButton from '../../parts/HoldButton.svelte';
  import PageButtons from '../../parts/PageButtons.svelte';
  import LinkBar from '../../parts/LinkBar.svelte';
  import MuteBar from '../../parts/MuteBar.svelte';
  import { say } from '../../words/words.svelte';
  import Ongoing from './Ongoing.svelte';
  import Front from './Front.svelte';
  import { ease } from './ease.svelte';
  import { startHeartbeat } from './heartbeat';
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
  let presses: number[] = [];

  const station = $derived(desk.county.stationOf(desk.session.station));
  const link = $derived.by(() => {
    if (desk.feed.state === 'up') return desk.county.cutOff ? 'alone' : 'up';
    return desk.feed.state === 'connecting' ? 'connecting' : 'down';
  });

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

  /** Rethrows the error outside the boundary, so that the console shows it. */
  function tell(error: unknown): void {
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
  $effect(() => startHeartbeat(!desk.sound.locked));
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
  <header>
    <div class="where">
      <h1>{station?.name ?? desk.session.station}</h1>
      <span class="link" class:lost={link !== 'up'} role="status">{say(`link.${link}`)}</span>
    </div>
    {#if desk.session.authenticated && visit.front.at === 'home'}<button type="button" class="plain phone" onclick={() => visit.go({ at: 'phone' })}>{say('kiosk.phone')}</button>{/if}
    {#if desk.session.authenticated && visit.front.at === 'home'}<button type="button" class="plain" onclick={() => visit.go({ at: 'held' })}>{say('held.button')}</button>{/if}
    <time class="figures">{hourOf(clock.now)}</time>
    <PageButtons />
  </header>
  <main>
    <LinkBar {desk} />
    <MuteBar sound={desk.sound} mutable={false} />
    <div class="front">
      <!-- A component that fails to render must not take the panic button with it. -->
      <svelte:boundary onerror={tell}>
        {#key visit.turn}<Front {desk} {visit} {page} />{/key}
        {#snippet failed(error, again)}
          <p role="alert">{say('kiosk.broken')} <small class="quiet">{String(error)}</small></p>
          <button
            type="button"
            onclick={() => {
              visit.home();
              again();
            }}>{say('app.back')}</button
          >
        {/snippet}
      </svelte:boundary>
    </div>
    <Ongoing {desk} {visit} {page} />
    {#if desk.trouble && desk.feed.state === 'up'}<p role="alert" class="notice">{say('app.trouble', { why: desk.trouble })}</p>{/if}
  </main>
  <aside aria-label={say('kiosk.panic')}>
    <HoldButton done={() => visit.panic()}>
      {#snippet children(holding, tooShort)}
        <span class="word">{say('kiosk.panic')}</span>
        <span class="whom">{say('kiosk.panic.police')}</span>
        <span class="how" class:short={tooShort}>{say(holding ? 'kiosk.panic.holding' : tooShort ? 'kiosk.panic.short' : 'kiosk.panic.hold')}</span>
      {/snippet}
    </HoldButton>
  </aside>
</div>

<style>
  .kiosk {
    position: fixed;
    top: 0;
    right: 0;
    bottom: 0;
    left: 0;
    display: grid;
    grid-template-columns: minmax(0, 1fr) 400px;
    grid-template-rows: 74px minmax(0, 1fr);
    column-gap: 24px;
    padding: 0 32px 28px;
    font-size: 1.375rem;
  }
  header :global(button),
  main :global(button) {
    min-height: 60px;
  }
  header {
    grid-column: 1 / -1;
    display: flex;
    align-items: center;
    gap: 14px;
    min-width: 0;
    font-size: 1.25rem;
    white-space: nowrap;
  }
  .where {
    display: contents;
  }
  h1 {
    overflow: hidden;
    font-size: 1.625rem;
    text-overflow: ellipsis;
  }
  header :global(button) {
    flex: none;
  }
  .link {
    flex: 1;
    color: var(--quiet);
  }
  .lost {
    color: var(--stale);
    font-weight: 700;
  }
  time {
    font-size: 1.625rem;
    font-weight: 700;
  }
  main {
    display: flex;
    flex-direction: column;
    gap: 18px;
    min-width: 0;
    min-height: 0;
  }
  /* Long content scrolls here; the padding leaves room for the shadows of cards. */
  .front {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-height: 0;
    margin: -12px -12px -18px -32px;
    padding: 12px 12px 18px 32px;
    overflow-x: hidden;
    overflow-y: auto;
  }
  main :global(.bar) {
    border: 0;
    border-radius: 14px;
    font-size: 0.8em;
  }
  main :global(.silent .why) {
    visibility: hidden;
    height: 0;
  }
  main :global(.bar .more) {
    display: none;
  }
  /* A dialog lies beside the panic button, never over it. */
  .kiosk :global(.shade) {
    right: 432px;
  }
  /* The panic button keeps its place, size and type. */
  aside {
    font-size: 22px;
    position: relative;
    z-index: 2100;
    display: flex;
  }
  aside :global(.hold) {
    flex: 1;
    padding: 0;
    border-radius: 28px;
    background: linear-gradient(180deg, #c4001f, #a1001c);
    box-shadow: 0 12px 30px rgba(176, 0, 32, 0.35);
  }
  .word {
    display: block;
    font-size: 58px;
    line-height: 1.3;
    letter-spacing: 0.04em;
  }
  :global(html[lang='en']) .word {
    font-size: 46px;
    letter-spacing: 0;
  }
  .whom {
    display: block;
    font-size: 28px;
  }
  .how {
    display: inline-block;
    margin-top: 22px;
    padding: 8px 22px;
    border-radius: 999px;
    background: rgba(255, 255, 255, 0.18);
  }
  .how.short {
    background: var(--on-panic);
    color: var(--panic);
  }
  .notice {
    font-size: 0.8em;
  }
  /* The theme menu opens within the header: below it lies the panic button, which nothing may cover. */
  @media (orientation: landscape) {
    header :global(.menu .panel) {
      top: -4px;
      right: 100%;
      display: flex;
      padding: 4px;
    }
    header :global(.menu .panel button) {
      min-height: 60px;
    }
  }
  /* In portrait orientation the button is at the bottom, within reach. */
  @media (orientation: portrait) {
    .kiosk {
      grid-template-columns: minmax(0, 1fr);
      grid-template-rows: 74px minmax(0, 1fr) 290px;
      row-gap: 24px;
    }
    .front {
      margin-right: -32px;
      padding-right: 32px;
    }
    .kiosk :global(.shade) {
      right: 0;
      bottom: 342px;
    }
  }
  @media (orientation: portrait) and (max-width: 900px) {
    time,
    :global(.large) .link:not(.lost) {
      display: none;
    }
    :global(.large) h1 {
      margin-right: auto;
    }
  }
  @media (max-width: 600px) {
    .kiosk {
      grid-template-rows: 60px minmax(0, 1fr) 150px;
      row-gap: 14px;
      padding: 0 16px 16px;
      font-size: 1.0625rem;
    }
    main {
      gap: 12px;
    }
    .front {
      margin: -8px -16px -12px;
      padding: 8px 16px 12px;
    }
    header {
      gap: 4px;
      font-size: 1rem;
    }
    /* The link's state goes under the name: beside it there is no room. */
    .where {
      flex: 1;
      display: block;
      min-width: 0;
      line-height: 1.3;
    }
    h1 {
      font-size: 1.25rem;
    }
    .link {
      font-size: 0.875rem;
      white-space: normal;
    }
    .phone {
      display: none;
    }
    .word,
    :global(html[lang='en']) .word {
      font-size: 38px;
    }
    .whom {
      font-size: 20px;
    }
    .how {
      margin-top: 6px;
      padding: 2px 16px;
    }
    .kiosk :global(.shade) {
      bottom: 180px;
    }
  }
</style>
