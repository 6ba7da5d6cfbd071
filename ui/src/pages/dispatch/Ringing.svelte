<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { Ringing } from '../../lib/duty/alarms.svelte';
  import { callOf } from '../../lib/duty/checkin';
  import { isHeld } from '../../lib/desk/deferral';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { hourOf } from '../../lib/time/times';
  import { isHandledElsewhere } from '../../lib/desk/tones.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import { categoryWords, placeWords, stationWords } from '../../words/phrases';
  import { chosen, say } from '../../words/words.svelte';
  import { alarmedAt, headerOrder } from './headerorder';
  import { whereWords } from './titles';

  // Ringing alarms in the header, which no dialog covers. As many as fit are named in full; the others are counted.
  const { desk, show }: { desk: Desk; show: (id: string) => void } = $props();

  /** More than so many side by side are not read at a glance. */
  const maxShown = 5;

  const all = $derived(desk.alarms.ringing.filter((r) => !isHandledElsewhere(desk, r) && !isHeld(desk, r)));
  const what = (r: Ringing): string => categoryWords(desk.county.category(r.frame.category), r.frame.category);
  const where = (r: Ringing): string => placeWords(r.frame.place, desk.county.gridName) || stationWords(r.frame.place, desk.county.homes);
  const nameOf = (r: Ringing): string => r.frame.support ?? `${r.frame.incident}/${r.frame.wave}`;

  const named = $derived(headerOrder(all, (r) => alarmedAt(desk.county.incidents.get(r.frame.incident)) ?? r.at));
  const village = (r: Ringing): string => whereWords(desk, (r.frame.support && desk.county.incidents.get(r.frame.incident)) || r.frame);

  let box = $state<HTMLElement>();
  let width = $state(0);
  let room = $state(maxShown);
  const labels = $derived(`${chosen.language} ${all.length} ${named.order.slice(0, maxShown).map((r) => what(r) + village(r) + r.frame.drill)}`);
  $effect(() => {
    void [width, labels];
    untrack(() => void fit());
  });

  let fitting = 0;
  async function fit(): Promise<void> {
    const turn = ++fitting;
    for (room = maxShown; room > named.least; room--) {
      await tick();
      if (turn !== fitting || !box || box.scrollWidth <= box.clientWidth) return;
    }
  }

  function callWords(r: Ringing): string {
    const support = callOf(desk.county.incidents.get(r.frame.incident), r.frame);
    const person = desk.county.nameOf(support?.by);
    if (support?.fine) return say('checkin.fine.by', { person, time: hourOf(support.fine) });
    return say(r.frame.missed ? 'checkin.missed.by' : 'dispatch.support.from', { person });
  }

  function openAlarm(r: Ringing): void {
    if (r.frame.support) {
      desk.opened(r);
      desk.alarms.answered(r.frame.incident, r.frame.support);
    }
    show(r.frame.incident);
  }

  // Announces each new alarm once to screen readers. The words go with the alarm, since its place may be erased later.
  const announced = new Set(untrack(() => desk.alarms.ringing).map(nameOf));
  let newest = $state.raw<Ringing>();
  $effect(() => {
    for (const r of all) {
      if (announced.has(nameOf(r))) continue;
      announced.add(nameOf(r));
      newest = r;
    }
    if (newest && !all.map(nameOf).includes(nameOf(newest))) newest = undefined;
  });
  // The words follow the county's names, which may come after the alarm.
  const announce = (r: Ringing): string =>
    (r.frame.drill ? `${say('app.drill')} ` : '') +
    (r.frame.support ? callWords(r) : say('desk.ringing.new', { grade: say(`grade.${r.frame.grade}`), what: what(r), where: where(r) }));
</script>

<div class="hidden" aria-live="assertive">{newest && announce(newest)}</div>
{#if all.length}
  <section aria-label={say('desk.ringing.title')} bind:this={box} bind:clientWidth={width}>
    {#each named.order.slice(0, room) as r (nameOf(r))}
      {#if r.frame.support}
        <div class={['support', { fine: callOf(desk.county.incidents.get(r.frame.incident), r.frame)?.fine }]} role="alert">
          {#if r.frame.drill}<DrillMark />{/if}
          <span class="said">
            <strong>{callWords(r)}</strong>
            <span class="where">{what(r)} · {village(r)}</span>
          </span>
          <button type="button" onclick={() => openAlarm(r)}>{say('dispatch.support.show')}</button>
        </div>
      {:else}
        <button type="button" class="alarm g{r.frame.grade}" onclick={() => openAlarm(r)}>
          {#if r.frame.drill}<DrillMark />{/if}
          <GradeMark grade={r.frame.grade} />
          <span class="said"><strong>{what(r)}</strong> <span class="where">{village(r)}</span></span>
        </button>
      {/if}
    {/each}
    {#if all.length > room}<span class="more figures">{say('desk.ringing.more', { n: all.length - room })}</span>{/if}
  </section>
{/if}

<style>
  section {
    display: flex;
    align-items: center;
    gap: 6px;
    min-width: 0;
  }
  .alarm,
  .support {
    display: flex;
    align-items: center;
    gap: 6px;
    flex: none;
    height: 44px;
    padding: 0 10px 0 6px;
    border-radius: 14px;
    white-space: nowrap;
  }
  .alarm {
    border: 2px solid var(--edge);
    background: var(--panel);
    color: var(--ink);
  }
  .alarm.g1 {
    --edge: var(--g1);
  }
  .alarm.g2 {
    --edge: var(--g2);
  }
  .alarm.g3 {
    --edge: var(--g3);
  }
  .alarm.g4 {
    --edge: var(--g4);
  }
  .support {
    padding: 0 2px 0 12px;
    background: var(--panic);
    color: var(--on-panic);
  }
  .support button {
    min-height: 40px;
    border-radius: 12px;
    background: #fff;
    color: #b00020;
  }
  .fine,
  .fine button {
    background: var(--fine-soft);
    color: var(--fine);
  }
  .said {
    display: grid;
    line-height: 1.2;
    text-align: left;
  }
  .where {
    max-width: 10em;
    overflow: hidden;
    font-size: 14px;
    font-weight: 400;
    text-overflow: ellipsis;
  }
  .more {
    flex: none;
  }
</style>
