<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { asksLastSeen } from '../../lib/county/lastseen';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import { isFromDevice } from '../../lib/incident/devices';
  import { additionsOf, wordsOf } from '../../lib/talk/news';
  import { clock } from '../../lib/time/clock.svelte';
  import { hourOf } from '../../lib/time/times';
  import Photo from '../../parts/Photo.svelte';
  import Written from '../../parts/Written.svelte';
  import { sightingWords, spotWords } from '../../words/lastseen';
  import { missingWords, reporterWords, wayWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import Caller from './Caller.svelte';
  import { descriptionOf, forPostOf, otherReports } from './facts';
  import { closingLacks, shortfallWords, type Shortfall } from './shortfall';

  // The few facts that the next minute needs: the description, the last sighting, whom to call back, and what lacks.
  const { desk, incident: i, shortfall, more }: { desk: Desk; incident: Shown; shortfall: Shortfall; more: () => void } = $props();

  const category = $derived(desk.county.category(i.category));
  const closed = $derived(isClosed(i));
  const photo = $derived((i.description ?? i.kept_description)?.photo ?? i.card?.photo);
  const described = $derived(descriptionOf(i, category).join(say('desk.comma')));
  const news = $derived(additionsOf(i)[0]);
  const seen = $derived(sightingWords(i, desk.county, clock.now));
  const way = $derived(wayWords({ travel: i.chase?.told ? i.chase.travel : '', heading: i.chase?.unplaced ? '' : (i.chase?.heading ?? '') }));
  const others = $derived(otherReports(i, desk.county));
  const lacks = $derived(closed ? '' : shortfallWords(shortfall, i.team?.free ?? 0, desk.county.skills));
  const undone = $derived(closingLacks(i).map((m) => missingWords(m, category)));

  let [room, height] = $state([0, 0]);
</script>

{#if photo || described || i.note}
  <div class="said">
    {#if photo}<Photo photos={desk.photos} hash={photo} />{/if}
    <div class="room" bind:clientHeight={room}>
      <div bind:clientHeight={height}>
        {#if described}<p class={{ what: !closed }}><Written text={described} /></p>{/if}
        {#if i.note}<p class={{ what: !closed && !described }}><Written text={i.note} /></p>{/if}
      </div>
    </div>
    {#if height > room}<button type="button" class="plain" onclick={more}>{say('desk.whole')}</button>{/if}
  </div>
{/if}
{#each forPostOf(i, desk.county) as a (a.answer)}
  <p class="lacks">{a.telling ? a.answer : say('desk.answered', { question: a.question, answer: a.answer })}</p>
{/each}
<div class="rows">
  {#if i.moved_from}<p><span class="quiet">{say('answer.moved')}</span> <span>{say('answer.moved.to', { from: spotWords(i.moved_from, desk.county.gridName), to: spotWords(i.place, desk.county.gridName) })}</span></p>{/if}
  {#if news}<p><span class="lacks">{say('news.title')}</span> <span>{hourOf(news.at)} <Written text={wordsOf(news)} /></span></p>{/if}
  {#if !closed && (seen || way || asksLastSeen(i))}
    <p>
      <span class="quiet">{say('desk.seen')}</span>
      <span class={{ quiet: !seen && !way }}>{seen || (way ? '' : say('desk.seen.none'))}{seen && way ? say('desk.comma') : ''}<strong>{way}</strong></span>
    </p>
  {/if}
  {#if isFromDevice(i) && !i.caller && !others.length}
    <p class="quiet whole">{say('inputs.no.reporter')}</p>
  {:else}
    <p>
      <span class="quiet">{reporterWords(category)}</span>
      <span>
        <Caller {desk} report={[i, ...others].find((o) => o.caller?.number) ?? i} />
        {#if others.length}<button type="button" class="plain inline" onclick={more}>{say('desk.callers', { n: others.length + 1 })}</button>{/if}
      </span>
    </p>
  {/if}
  {#if lacks}<p><span class="quiet">{say('desk.lacks')}</span> <span class="lacks">{lacks}</span></p>{/if}
  {#if undone.length}<p><span class="quiet">{say('course.lacks')}</span> <span>{undone.join(' · ')}</span></p>{/if}
</div>

<style>
  .said {
    display: flex;
    align-items: flex-end;
    gap: 10px;
  }
  .said :global(.thumb) {
    flex: none;
    border-radius: 12px;
  }
  .said :global(.thumb img) {
    width: 64px;
    height: 72px;
  }
  .room {
    flex: 1;
    align-self: center;
    max-height: 72px;
    overflow: hidden;
    line-height: 24px;
    overflow-wrap: anywhere;
  }
  .what {
    font-size: 17px;
    font-weight: 700;
  }
  .rows {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 2px 12px;
    overflow-wrap: anywhere;
  }
  .rows p:not(.whole) {
    display: contents;
  }
  .whole {
    grid-column: 1 / -1;
  }
  .lacks {
    color: var(--g2);
    font-weight: 700;
  }
  button {
    flex: none;
    padding: 0 4px;
  }
  .inline {
    margin: -11px 0;
    font-weight: 400;
  }
</style>
