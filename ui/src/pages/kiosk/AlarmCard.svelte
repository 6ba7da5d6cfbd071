<script lang="ts">
  import { clock } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { distance, pointOf } from '../../lib/geo/geo';
  import { descriptionLines } from '../../lib/county/description';
  import Cautions from '../../parts/Cautions.svelte';
  import ClueForm from '../../parts/ClueForm.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import NearbyList from '../../parts/NearbyList.svelte';
  import Photo from '../../parts/Photo.svelte';
  import Responders from '../../parts/Responders.svelte';
  import { cardWords } from '../../words/cards.svelte';
  import { sayAge, distanceWords, placeWords, categoryWords, wayWords } from '../../words/phrases';
  import { lastSeenWords, newestWords } from '../../words/lastseen';
  import { say } from '../../words/words.svelte';
  import type { Shown } from '../../lib/api/api';
  import { comingWords } from './headline';
  import ReadAloud from './ReadAloud.svelte';
  import type { Visit } from './visit.svelte';
  import OwnSightings from '../../parts/OwnSightings.svelte';

  // An alarm for people passing the kiosk: the description in large type, and one tap to answer.
  const { desk, visit, id }: { desk: Desk; visit: Visit; id: string } = $props();

  /** Below this distance the text says "here", in metres. */
  const here = 60;

  let telling = $state(false);
  let thanked = $state(false);

  const ringing = $derived(desk.alarms.ringing.find((r) => r.frame.incident === id));
  const i = $derived(desk.county.incidents.get(id) as Shown | undefined);
  const shown = $derived(i ?? ringing?.frame);
  const over = $derived(!ringing && !i?.alarm.open);
  const category = $derived(desk.county.category(shown?.category ?? ''));
  const description = $derived(i ? i.description : ringing?.frame.description);
  const sought = $derived(Boolean(i?.chase));
  const described = $derived(descriptionLines(category, description?.answers, sought));
  /** In a search the description comes first, otherwise what happened. */
  const lines = $derived(sought && described.length ? described : [cardWords(shown?.card.what), ...described]);
  const seen = $derived(newestWords(i, desk.county, clock.now) || lastSeenWords(i, desk.county.gridName, clock.now));
  const way = $derived(wayWords(i?.chase?.way));
  const photo = $derived(description?.photo ?? shown?.card.photo);

  const home = $derived(desk.county.stationOf(desk.session.station)?.place);
  const where = $derived.by(() => {
    const [from, to] = [pointOf(home), pointOf(shown?.place)];
    const metres = from && to ? distance(from, to) : ringing?.frame.distance;
    const far = metres === undefined ? '' : metres < here ? say('kiosk.alarm.here') : say('kiosk.alarm.far', { distance: distanceWords(metres) });
    const when = i ? sayAge('age.ago', i.raised_at, clock.now) : '';
    return [placeWords(shown?.place, desk.county.gridName), far, when].filter(Boolean).join(' · ');
  });

  // The description must disappear when the alarm ends.
  $effect(() => {
    if (over) visit.home();
  });

  function answer(): void {
    if (!ringing) return;
    desk.opened(ringing);
    desk.alarms.putAside(ringing);
  }

  function leave(): void {
    answer();
    visit.home();
  }

  /** Somebody needs the kiosk: no waiting alarm takes the screen. They stay in the bar below. */
  function report(): void {
    for (const r of desk.alarms.ringing) if (!r.aside) desk.alarms.putAside(r);
    leave();
  }

  function tell(): void {
    telling = false;
    thanked = true;
    answer();
  }
</script>

{#if shown && !over}
  <div class={['card', `g${shown.grade}`, { flash: shown.grade === 1 && ringing && !ringing.aside && !telling }]} role="alertdialog" aria-labelledby="alarm-title" aria-describedby="alarm-whom">
    <p class="head">
      {#if shown.drill}<DrillMark />{/if}
      <span class="badge g{shown.grade}" id="alarm-title">{categoryWords(category, shown.category)}</span>
      <span class="quiet where">{#if i?.unconfirmed}{`${say('unconfirmed')} · `}{/if}{where}</span>
      <!-- Reading aloud counts as an answer: the tone would drown the speech. -->
      <ReadAloud before={answer} />
    </p>
    <!-- A long description is scrolled by keys. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="body" tabindex="0">
      {#if i}<Cautions {desk} incident={i} />{/if}
      {#if thanked && !telling}
        <p class="thanks" role="status">{say('kiosk.alarm.thanks')}</p>
        {#if i}<OwnSightings {desk} incident={i} />{/if}
      {/if}
      <div class="whom">
        {#if photo}<div class="photo"><Photo photos={desk.photos} hash={photo} onCard /></div>{/if}
        <div class="words">
          <h2 id="alarm-whom">{lines[0]}</h2>
          {#if i?.found_said}<p><strong>{say('kiosk.alarm.found')}</strong></p>{/if}
          {#if seen}<p>{seen}</p>{/if}
          {#if way}<p>{say('way.left', { way })}</p>{/if}
          {#each lines.slice(1) as words (words)}<p>{words}</p>{/each}
          {#if !telling}
            {#if shown.card.do}<p>{cardWords(shown.card.do)}</p>{/if}
            <p class="quiet">{cardWords(shown.card.dont) || say('card.observe')}</p>
            {#if i && !sought}<NearbyList {desk} incident={i} here={pointOf(home)} brief />{/if}
            {#if i?.responders?.length}<Responders people={i.responders} plain />
            {:else if i}<p class="quiet">{comingWords(i)[0] ?? say('kiosk.coming.none')}</p>{/if}
          {/if}
        </div>
      </div>
      {#if telling}<ClueForm {desk} incident={{ id, place: shown.place }} here={home} done={tell} seen />{/if}
    </div>
    {#if telling}
      <button type="button" class="plain" onclick={() => (telling = false)}>{say('app.back')}</button>
    {:else}
      <div class="acts">
        {#if sought && !thanked}
          <button type="button" class="act" onclick={() => (telling = true)}>{say('kiosk.alarm.seen')}</button>
        {/if}
        <button type="button" class={{ act: !sought }} onclick={leave}>{say(category?.test ? 'test.seen' : 'kiosk.alarm.ok')}</button>
        <button type="button" class="plain" onclick={report}>{say('kiosk.alarm.report')}</button>
      </div>
    {/if}
  </div>
{/if}

<style>
  .card {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: var(--gap, 8px);
    min-height: 0;
    padding: var(--gap, 8px) 20px;
    border-top: 10px solid var(--g4);
  }
  .card.g1 {
    border-color: var(--g1);
  }
  .card.g2 {
    border-color: var(--g2);
  }
  .card.g3 {
    border-color: var(--g3);
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 12px;
  }
  .where {
    flex: 1 1 8em;
    line-height: 1.2;
  }
  .body {
    flex: 1;
    display: grid;
    align-content: start;
    gap: 12px;
    min-height: 0;
    overflow-y: auto;
  }
  .body :global(button[type='submit']) {
    position: sticky;
    bottom: 0;
    min-height: 60px;
  }
  .whom {
    display: flex;
    align-items: flex-start;
    gap: 20px;
  }
  .photo {
    flex: none;
  }
  .photo :global(.thumb) {
    border: 0;
    border-radius: 14px;
  }
  .photo :global(.thumb img) {
    width: min(190px, 25vw);
    height: min(230px, 31vw);
  }
  .words {
    display: grid;
    gap: 8px;
    min-width: 0;
    line-height: 1.3;
  }
  h2 {
    font-size: var(--door, 24px);
    line-height: 1.25;
    overflow-wrap: anywhere;
  }
  .thanks {
    color: var(--fine);
    font-weight: 700;
  }
  .acts {
    display: flex;
    gap: 12px;
    min-height: var(--big, 52px);
    line-height: 1.2;
  }
  .acts .act {
    flex: 1;
    font-size: var(--subtitle, 20px);
  }
</style>
