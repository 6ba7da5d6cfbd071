<script lang="ts">
  import { onMount } from 'svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import { isSmallOrder } from '../../lib/desk/deferral';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isFromDevice } from '../../lib/incident/devices';
  import { instructionsOf } from '../../lib/incident/participation';
  import { additionsOf } from '../../lib/talk/news';
  import { otherOfPress, pressOf, saidDanger } from '../../lib/talk/redbutton';
  import CountyMap from '../../map/CountyMap.svelte';
  import Bar from '../../parts/Bar.svelte';
  import Cautions from '../../parts/Cautions.svelte';
  import DeviceMark from '../../parts/DeviceMark.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import { callFor } from '../../lib/desk/support';
  import LinkBar from '../../parts/LinkBar.svelte';
  import CheckInBar from './CheckInBar.svelte';
  import NearbyList from '../../parts/NearbyList.svelte';
  import OneBar from '../../parts/OneBar.svelte';
  import Responders from '../../parts/Responders.svelte';
  import News from '../../parts/News.svelte';
  import Unconfirmed from '../../parts/Unconfirmed.svelte';
  import Written from '../../parts/Written.svelte';
  import { categoryWords, codedWords, declineReasons, reasonWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { underWay, type Call } from './calls';
  import DoDont from '../../parts/DoDont.svelte';
  import QuickClue from './QuickClue.svelte';
  import { routeTo } from './route.svelte';
  import { isSmall } from './small';
  import Unheard from './Unheard.svelte';
  import { agoWords, placeOf, whereParts, whereWords } from '../../lib/desk/where';
  import DescriptionCard from './DescriptionCard.svelte';

  // An alarm fills the screen until it is answered: category, place, description, route, and one large button. If several
  // people share the phone, the screen covers all who are called and asks who goes.
  const { calls, others, choose, show }: {
    calls: Call[];
    /** How many more alarms are unanswered. */
    others: number;
    choose: () => void;
    show: (who: Desk, id: string) => void;
  } = $props();

  // Answering empties `calls` while this screen is still mounted, so it keeps the initial value.
  // svelte-ignore state_referenced_locally
  const [first] = calls as [Call, ...Call[]];
  const { desk } = first;
  /** A later wave replaces an order's entry, and a correction its frame. */
  const ringing = $derived({ ...(desk.alarms.ringingFor(first.ringing.frame.incident) ?? first.ringing) });
  let asking = $state<'' | 'who' | 'why' | 'clue'>('');
  let box: HTMLElement;
  const f = $derived(ringing.frame);
  const i = $derived(desk.county.incidents.get(f.incident));
  const place = $derived(i?.place ?? f.place);
  const category = $derived(desk.county.category(f.category));
  const card = $derived(i?.card ?? f.card);
  const small = $derived(isSmallOrder(desk, ringing));
  /** The words of a sealed report wait until it is opened, which is recorded. */
  const sealed = $derived(Boolean(i?.sealed || category?.sealed));
  /** What was reported, and what the dispatcher said with the order, as far as the person may read them. */
  const told = $derived(i ? [!sealed && (i.mine?.note ?? i.note), Boolean(ringing.order) && instructionsOf(i, desk.session.person?.id)].filter((t) => typeof t === 'string') : []);
  const twin = $derived(i && desk.county.incidents.get(otherOfPress(i, desk.county.incidents.values()) ?? ''));
  const same = $derived(i && twin && say(pressOf(i) ? 'press.link.first' : 'press.link.second', { what: categoryWords(desk.county.category(twin.category), twin.category) }));
  const before = $derived(calls.length === 1 ? underWay(desk, f.incident).find((o) => o.id !== twin?.id) : undefined);
  const route = routeTo(() => desk, () => place);

  /** For so many ms after the alarm appears, taps are ignored: they were meant for what was there before. */
  const settles = 700;
  let settled = $state(false);

  onMount(() => {
    box.focus();
    const timer = setTimeout(() => (settled = true), settles);
    return () => clearTimeout(timer);
  });

  function touched(): void {
    // If several people are called, only the answer shows who has seen it.
    if (calls.length === 1) for (const c of calls) c.desk.opened(c.ringing);
    if (desk.sound.locked) void desk.sound.unlock(); // this screen covers the bar that asks for it
  }

  function accept(): void {
    if (calls.length > 1) asking = 'who';
    else answer([...calls], 'accepted');
  }

  /** Answers for the given people and stops the tone for everybody on this phone who is not sent by name. */
  function answer(by: Call[], kind: 'accepted' | 'declined', reason?: string): void {
    // Answering unmounts this screen and its props, so copy them first.
    const { incident } = f;
    const all = [...calls];
    for (const c of by) {
      void c.desk.respond(incident, kind, reason);
      c.desk.opened(c.ringing);
    }
    for (const c of all) if (!c.ringing.order || by.some((b) => b.desk === c.desk)) c.desk.alarms.answered(incident);
    if (kind === 'accepted' && by[0]) show(by[0].desk, incident);
  }

  /** A communication test asks only for a confirmation. */
  function heard(): void {
    for (const c of [...calls]) {
      c.desk.opened(c.ringing);
      c.desk.alarms.answered(f.incident);
    }
  }

  function showIncident(): void {
    const { incident } = f;
    for (const c of [...calls]) {
      if (calls.length === 1) c.desk.opened(c.ringing);
      c.desk.alarms.putAside(c.ringing);
    }
    show(desk, incident);
  }

  /** The person may have been told that the alarm had ended. */
  const restarted = $derived(i?.alarm.open && i.waves?.some((w) => w.continues));
  /** Why the person is called, if it is not only that they are near. */
  const why = $derived(
    ringing.order ? say(callFor(i, desk.session.person?.id) ? 'support.sent' : small ? 'phone.given' : 'phone.sent') : f.named ? say('escalation.named') : f.skills?.length ? say('escalation.skills', { skills: f.skills.map((s) => codedWords(desk.county.skills, s)).join(' · ') }) : f.repeat ? say('escalation.repeat') : f.continues ? say(i?.chase ? 'patrol.alarm.continues' : 'patrol.alarm.again') : '',
  );
</script>

<!-- A tap anywhere confirms that somebody has seen the alarm; the buttons answer it. -->
<div
  bind:this={box}
  class={['alarm', `g${f.grade}`, { flash: f.grade === 1 }]}
  role="alertdialog"
  aria-modal="true"
  aria-labelledby="alarm-title"
  aria-describedby="alarm-where"
  tabindex="-1"
  onpointerdown={touched}
>
  <header class="band">
    <div class="row">
      <h1 id="alarm-title">{#if f.drill}<DrillMark />{/if}<span class="mark"><GradeMark grade={f.grade} /></span> {categoryWords(category, f.category)}</h1>
      <span class="figures">{agoWords(i?.raised_at ?? clock.of(ringing.at), clock.now)}</span>
    </div>
    <p id="alarm-where"><DeviceMark of={i} {category} />{#each whereParts(desk, place) as part, k (k)}{k ? ' · ' : ''}<span class="part">{part}</span>{/each}</p>
    {#if why}<p><strong>{restarted ? `${say('patrol.alarm.goes_on')} · ${why}` : why}</strong></p>{/if}
  </header>
  <OneBar>
    <LinkBar {desk} />
    <CheckInBar {desk} />
    {#if before}<Bar kind="stale" rank="note"><span>{say('phone.underway', { what: categoryWords(desk.county.category(before.category), before.category), where: whereWords(desk, before.place) })}</span></Bar>{/if}
  </OneBar>
  {#if others}<button type="button" class="others" onclick={choose}>{say('phone.others', { n: others })} ›</button>{/if}
  <div class="body">
    {#if i}<Cautions {desk} incident={i} />{/if}
    {#if i && saidDanger(i)}<p class="notice" role="note"><strong>{say('press.said.danger')}</strong></p>{/if}
    {#if i?.village_only}<p class="notice" role="status">{say('place.villageonly')}</p>{/if}
    {#if same}<p class="notice" role="status"><strong>{say('phone.same', { link: same })}</strong></p>{/if}
    {#if i}<Unconfirmed {desk} incident={i} ringBack marked={!isSmall(i, category)} />{/if}
    <DescriptionCard {desk} category={f.category} {card} incident={i} />
    {#if i && !sealed && additionsOf(i).length}<div class="card told"><News incident={i} /></div>{/if}
    {#each told as text, k (k)}<p class="card told"><Written {text} /></p>{/each}
    {#if sealed && i?.note && !i.village_only}<p class="notice">{say(isFromDevice(i) ? 'inputs.sealed' : 'phone.sealed')}</p>{/if}
    {#if !category?.test}
      <!-- In a search the description comes first; the ponds are shown once the alarm is accepted. -->
      {#if !category?.search}<NearbyList {desk} incident={i ?? { id: f.incident, category: f.category, place }} here={placeOf(desk)} brief />{/if}
      {#if i}
        <div class="card map">
          <CountyMap county={desk.county} incidents={[i]} selected={f.incident} me={placeOf(desk)} route={route.words} line={route.line} near still select={() => undefined} />
          <button type="button" class="over" aria-label={say('patrol.alarm.look')} onclick={showIncident}><span>{say('patrol.alarm.look')} ›</span></button>
        </div>
      {/if}
      <DoDont {card} />
      {#if i && !small}<Responders people={i.responders ?? []} wanted={(i.wanted ?? 0) - (i.coming ?? 0)} />{/if}
    {/if}
  </div>
  <footer class={{ settled }}>
    <Unheard sound={desk.sound} />
    {#if category?.test}
      <button type="button" class="act" onclick={heard}>{say('test.seen')}</button>
    {:else if asking === 'who'}
      <p>{say('device.who')}</p>
      <div class="pair">
        {#each calls as c (c.desk)}
          <button type="button" class="act" onclick={() => answer([c], 'accepted')}>{c.desk.session.person?.name}</button>
        {/each}
      </div>
      <button type="button" class="plain" onclick={() => (asking = '')}>{say('app.back')}</button>
    {:else if asking === 'why'}
      <p>{say('patrol.decline.why')}</p>
      <div class="pair">
        {#each declineReasons as r (r)}
          <button type="button" onclick={() => answer(calls, 'declined', r)}>{reasonWords(r)}</button>
        {/each}
      </div>
      <button type="button" class="plain" onclick={() => (asking = '')}>{say('app.back')}</button>
    {:else}
      <button type="button" class="act" onclick={accept}>{say('phone.go')}</button>
      <div class="pair">
        {#if i?.chase}<button type="button" onclick={() => (asking = 'clue')}>{say('phone.saw')}</button>
        {:else}<button type="button" onclick={showIncident}>{say('phone.later')}</button>{/if}
        <button type="button" class="plain" onclick={() => (asking = 'why')}>{say('phone.cannot')}</button>
      </div>
    {/if}
  </footer>
</div>
{#if asking === 'clue' && i}<QuickClue {desk} incident={i} seen close={() => (asking = '')} sent={showIncident} />{/if}

<style>
  .alarm {
    position: fixed;
    top: 0;
    right: 0;
    bottom: 0;
    left: 0;
    z-index: 1500;
    display: flex;
    flex-direction: column;
    background: var(--ground);
    --around-bar: 8px var(--side) 0;
    --edge: var(--g4);
    --paper: var(--on-grade);
  }
  /* White on red in the dark theme as well: pale red has too little contrast. */
  .g1 {
    --edge: var(--panic);
    --paper: var(--on-panic);
    border: 8px solid var(--edge);
  }
  .g2 {
    --edge: var(--g2);
  }
  .g3 {
    --edge: var(--g3);
  }
  .band {
    flex: none;
    padding: 14px var(--side);
    background: var(--edge);
    color: var(--paper);
  }
  .row {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: 12px;
  }
  h1 {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
    font-size: 25px;
    line-height: 1.25;
  }
  /* The grade's shape, cut out of the band. */
  .mark {
    display: inline-flex;
    font-size: 19px;
    --g1: var(--paper);
    --g2: var(--paper);
    --g3: var(--paper);
    --g4: var(--paper);
    --on-grade: var(--edge);
  }
  .figures {
    flex: none;
  }
  .part {
    display: inline-block;
  }
  .others {
    flex: none;
    border-radius: 0;
    text-align: left;
  }
  .body {
    position: relative;
    flex: 1 1 0;
    display: flex;
    flex-direction: column;
    gap: 14px;
    padding: var(--side);
    overflow-y: auto;
  }
  .told {
    padding: 14px;
    font-weight: 700;
    overflow-wrap: anywhere;
  }
  .map {
    position: relative;
    flex: 1 0 110px;
    overflow: hidden;
  }
  .over {
    position: absolute;
    top: 0;
    right: 0;
    bottom: 0;
    left: 0;
    width: 100%;
  }
  footer {
    flex: none;
    padding: 6px var(--side) var(--side);
  }
  footer:not(.settled) {
    pointer-events: none;
  }
  .act {
    width: 100%;
    min-height: 76px;
    font-size: 26px;
  }
  .pair {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 10px;
    margin-top: 10px;
  }
  .pair button {
    min-height: 52px;
    padding: 4px;
  }
  @media (min-height: 601px) {
    .over {
      background: transparent;
    }
    .over span {
      display: none;
    }
  }
  @media (max-height: 700px) {
    .g1 {
      border-width: 4px;
    }
    .band {
      padding: 4px var(--side) 6px;
    }
    h1 {
      gap: 0 6px;
      font-size: 21px;
    }
    .mark {
      font-size: 15px;
    }
    .body {
      gap: 8px;
    }
    /* What not to do comes before the map. */
    .map {
      order: 1;
    }
    .act {
      min-height: 56px;
    }
    .pair {
      gap: 6px;
      margin-top: 6px;
    }
    .pair button {
      min-height: 44px;
    }
  }
  /* The map is a button, and all lists follow what not to do. */
  @media (max-height: 600px) {
    .map {
      flex: 0 0 44px;
    }
    .told {
      padding: 6px 10px;
    }
    .body > :global(.nearby),
    .body > :global(ul) {
      order: 1;
    }
  }
</style>
