<script lang="ts">
  import type { VillagePage } from '../../bulletin/bulletin.svelte';
  import Headline from '../../bulletin/Headline.svelte';
  import type { Ended } from '../../lib/duty/alarms.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { confirmedFirst } from '../../lib/incident/confirmed';
  import { realFirst } from '../../lib/incident/drills';
  import { pointOf } from '../../lib/geo/geo';
  import { loadedNearby } from '../../lib/desk/nearby.svelte';
  import { numberOf, readable } from '../../lib/incident/number';
  import DrillMark from '../../parts/DrillMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import NearbyList from '../../parts/NearbyList.svelte';
  import QrCode from '../../parts/QrCode.svelte';
  import { placeWords, categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { ease } from './ease.svelte';
  import { comingWords } from './headline';
  import type { Call, Visit } from './visit.svelte';

  // This kiosk's own calls and the alarms nearby, each one tap away. The row is always there, so that a new alarm moves no
  // button. While there is no alarm, the village's notices stand in it.
  const { desk, visit, page }: { desk: Desk; visit: Visit; page: VillagePage } = $props();

  /** How many fit into the row, and beside the code. */
  const [room, besideCode] = [3, 2];
  /** How long the end of an alarm is shown, in ms. */
  const thanked = 10 * 60_000;
  let all = $state(false);

  const front = $derived(visit.front);
  // The bar of a muted kiosk takes the code's room.
  const code = $derived(front.at === 'home' && !ease.large && !desk.sound.locked ? visit.code : '');
  const fits = $derived(code ? besideCode : room);
  const calls = $derived(visit.receipts.filter((c) => !(front.at === 'call' && front.id === c.id)));
  const rung = $derived(new Set(desk.alarms.ringing.map((r) => r.frame.incident)));
  /** A witness's receipt needs the room for its questions. */
  const witnesses = $derived(visit.calls.some((c) => front.at === 'call' && front.id === c.id && visit.shownOf(c)?.chase?.witnessed));
  // Anybody passing can read this row: incidents that only the police may see are left out.
  const going = $derived(
    [...desk.county.incidents.values()].filter(
      (i) =>
        i.alarm?.open &&
        (!witnesses || rung.has(i.id)) &&
        ((rung.has(i.id) && !i.mine?.raised) || (!i.unconfirmed && !i.held && desk.county.category(i.category)?.wakes.includes('kiosk'))) &&
        !(front.at === 'alarm' && front.incident === i.id) &&
        !visit.calls.some((c) => c.incident === i.id),
    ).sort((a, b) => realFirst(a, b) || a.grade - b.grade || confirmedFirst(a, b)),
  );
  /** An alarm that was raised here is open, listed or not. The kiosk is never told of a silent one. */
  const calling = $derived([...desk.county.incidents.values()].some((i) => i.mine?.raised && i.alarm?.open && !visit.isSealed(i.category)));
  const count = $derived(calls.length + going.length);
  const left = $derived(all ? Infinity : count > fits ? fits - 1 : fits);
  const ended = $derived(desk.alarms.ended.find((e) => nameOf(e) && !visit.calls.some((c) => c.incident === e.incident)));
  /** Under a receipt or an alarm, the end of another incident would be read as that one's. */
  const thanks = $derived(['call', 'found', 'alarm'].includes(front.at) ? undefined : ended);
  /** The open receipt's incident, if hydrants or the like fit it. They stand in this row, because a full receipt scrolls. */
  const reported = $derived.by(() => {
    const call = visit.calls.find((c) => front.at === 'call' && front.id === c.id);
    if (!call || ease.large) return undefined;
    return [visit.secondOf(call), call]
      .map((c) => c && visit.shownOf(c))
      .map((i) => desk.county.incidents.get(i?.mine?.merged_into ?? '') ?? i)
      .find((i) => i?.alarm.open && desk.county.category(i.category)?.nearby?.length);
  });
  const near = $derived(reported && loadedNearby(reported)?.landmarks.length);

  /** What has ended, or nothing if passers-by may not read that. */
  function nameOf(e: Ended): string {
    const i = desk.county.incidents.get(e.incident);
    const id = i?.category ?? e.category ?? '';
    const category = desk.county.category(id);
    const open = category?.wakes.includes('kiosk') || (e.category && !i?.mine?.raised && !visit.isSealed(id));
    return open ? categoryWords(category, id) : '';
  }

  function stateOf(c: Call): string {
    if (!c.incident) return `${say('kiosk.yours')} ${say(visit.itemOf(c)?.state === 'refused' ? 'kiosk.receipt.refused' : 'kiosk.unsent')}`;
    return `${say('kiosk.yours')} ${visit.waits(c) ? say('kiosk.waits') : readable(numberOf(c.incident))}`;
  }

  $effect(() => {
    if (!ended) return;
    const over = ended;
    const timer = setTimeout(() => desk.alarms.dismissEnded(over), thanked);
    return () => clearTimeout(timer);
  });
</script>

<section aria-label={say('kiosk.hears')}>
  {#if reported}<NearbyList {desk} incident={reported} here={pointOf(desk.county.stationOf(desk.session.station)?.place)} brief />{/if}
  {#if thanks}
    {@const place = desk.county.incidents.get(thanks.incident)?.place}
    <button type="button" class="tile ended" onclick={() => desk.alarms.dismissEnded(thanks)}>
      <span class="what">
        <strong>{say(thanks.kind === 'police' ? 'phone.end.police' : 'kiosk.ended')}</strong>
        <small class="quiet">{[nameOf(thanks), place && placeWords(place, desk.county.gridName), say('kiosk.ended.thanks')].filter(Boolean).join(' · ')}</small>
      </span>
      ✕
    </button>
  {/if}
  {#each calls.slice(0, left) as c (c.id)}
    {@const shown = visit.shownOf(c)}
    <button type="button" class="tile own" onclick={() => visit.go({ at: 'call', id: c.id })}>
      {#if shown && visit.waits(c)}<GradeMark grade={shown.grade} />{/if}
      <span class="what">
        <strong>{categoryWords(desk.county.category(c.category), c.category)}</strong>
        <small class="quiet figures">{stateOf(c)}</small>
      </span>
      ›
    </button>
  {/each}
  {#each going.slice(0, Math.max(0, left - calls.length)) as i (i.id)}
    <button type="button" class="tile" onclick={() => visit.go({ at: 'alarm', incident: i.id })}>
      {#if i.drill}<DrillMark />{/if}
      <GradeMark grade={i.grade} />
      <span class="what">
        <strong>{categoryWords(desk.county.category(i.category), i.category)}</strong>
        <small class="quiet">{comingWords(i)[0] ?? say('kiosk.coming.none')}</small>
      </span>
      ›
    </button>
  {/each}
  {#if count > fits && !all}
    <button type="button" class="tile" onclick={() => (all = true)}>{say('kiosk.others', { n: count - left })}</button>
  {/if}
  {#if front.at === 'home' && !page.empty && !going.length && !thanks && !calling && count < fits}
    <div class="news" class:stacked={code}>
      <Headline {page} lines={code ? 2 : 1} open={() => visit.go({ at: 'bulletin' })} />
      {#if !count}<p class="quiet">{say('start.beside')}</p>{/if}
    </div>
  {:else if !count && !thanks && !near}<p class="quiet still">{front.at === 'home' && !calling ? `${say('kiosk.quiet')} · ` : ''}{say('start.beside')}</p>{/if}
  {#if code}
    <button type="button" class="tile code" onclick={() => visit.go({ at: 'code' })}>
      <span class="what"><strong>{say('report.code')}</strong></span>
      <span class="qr"><QrCode text={code} label={say('report.code')} /></span>
    </button>
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 12px;
    min-height: 64px;
    margin-top: auto;
    font-size: 1.125rem;
  }
  section :global(.nearby) {
    flex: 1 0 100%;
  }
  .tile {
    flex: 1 1 0;
    display: flex;
    align-items: center;
    gap: 10px;
    min-width: 220px;
    padding: 6px 16px;
    text-align: left;
  }
  .what {
    flex: 1;
    min-width: 0;
    line-height: 1.25;
  }
  strong,
  small {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .own {
    background: var(--honey-soft);
  }
  .news {
    flex: 1 1 0;
    display: flex;
    align-items: center;
    gap: 4px 12px;
    min-width: 0;
    --headline-flex: 2 1 0;
  }
  /* The code's tile is tall enough for both, so that a notice moves no button. */
  .stacked {
    flex-direction: column;
    align-items: stretch;
    --headline-flex: none;
  }
  .news p {
    flex: 1;
    font-size: 0.9375rem;
    line-height: 1.25;
  }
  .still {
    flex: 1;
    min-width: 0;
  }
  .code {
    flex: 0 0 auto;
    min-width: 0;
    margin-left: auto;
    padding: 4px 4px 4px 18px;
    text-align: right;
  }
  /* Small, but a phone reads it from an arm's length; a touch shows it large. */
  .qr {
    width: 6rem;
  }
  .ended {
    background: var(--fine-soft);
  }
  @media (max-width: 600px) {
    section {
      min-height: 0;
      font-size: 0.9375rem;
    }
    .tile {
      min-width: 140px;
    }
    .code {
      display: none;
    }
  }
</style>
