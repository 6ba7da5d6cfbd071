<script lang="ts">
  import { untrack } from 'svelte';
  import type { Ringing } from '../../lib/alarms.svelte';
  import type { Desk } from '../../lib/desk.svelte';
  import { isHandledElsewhere } from '../../lib/tones.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import { categoryWords, placeWords, stationWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';

  // Ringing alarms in the header, which no dialog covers: calls for support first, then by severity.
  const { desk, show }: { desk: Desk; show: (id: string) => void } = $props();

  /** How many alarms are shown side by side; the others are counted. */
  const maxShown = 2;

  const all = $derived(desk.alarms.ringing.filter((r) => r.frame.support || !isHandledElsewhere(desk, r)));
  const gridName = (id: string): string => desk.county.grids.grids.find((g) => g.id === id)?.name ?? id;
  const what = (r: Ringing): string => categoryWords(desk.county.category(r.frame.category), r.frame.category);
  const where = (r: Ringing): string => placeWords(r.frame.place, gridName) || stationWords(r.frame.place, desk.county.stations);
  const nameOf = (r: Ringing): string => r.frame.support ?? `${r.frame.incident}/${r.frame.wave}`;

  function by(r: Ringing): string {
    const support = desk.county.incidents.get(r.frame.incident)?.support?.find((s) => s.event === r.frame.support);
    return desk.county.nameOf(support?.by);
  }

  function openAlarm(r: Ringing): void {
    if (r.frame.support) {
      desk.opened(r);
      desk.alarms.answered(r.frame.incident, r.frame.support);
    }
    show(r.frame.incident);
  }

  // Announces each new alarm once to screen readers.
  const announced = new Set(untrack(() => desk.alarms.ringing).map(nameOf));
  let newest = $state.raw<Ringing>();
  $effect(() => {
    for (const r of all) {
      if (announced.has(nameOf(r))) continue;
      announced.add(nameOf(r));
      newest = r;
    }
  });
  // The words follow the county's names, which may come after the alarm.
  const announce = (r: Ringing): string =>
    r.frame.support ? say('dispatch.support.from', { person: by(r) }) : say('desk.ringing.new', { grade: say(`grade.${r.frame.grade}`), what: what(r), where: where(r) });
</script>

<div class="hidden" aria-live="assertive">{newest && announce(newest)}</div>
{#if all.length}
  <section aria-label={say('desk.ringing.title')}>
    {#each all.slice(0, maxShown) as r (nameOf(r))}
      {#if r.frame.support}
        <div class="support" role="alert">
          <strong>{say('dispatch.support.from', { person: by(r) })}</strong>
          <span class="where">{what(r)} · {where(r)}</span>
          <button type="button" onclick={() => openAlarm(r)}>{say('dispatch.support.show')}</button>
        </div>
      {:else}
        <button type="button" class="alarm g{r.frame.grade}" onclick={() => openAlarm(r)}>
          <GradeMark grade={r.frame.grade} />
          <strong>{what(r)}</strong>
          <span class="where">{where(r)}</span>
        </button>
      {/if}
    {/each}
    {#if all.length > maxShown}<span class="figures">{say('desk.ringing.more', { n: all.length - maxShown })}</span>{/if}
  </section>
{/if}

<style>
  section {
    display: flex;
    align-items: center;
    gap: 8px;
    min-width: 0;
  }
  .alarm,
  .support {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: 0 1 auto;
    min-width: 0;
    overflow: hidden;
    padding: 4px 14px 4px 8px;
    border-radius: 999px;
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
    padding: 2px 4px 2px 16px;
    background: var(--panic);
    color: var(--on-panic);
  }
  .support button {
    min-height: 40px;
    border-radius: 999px;
    background: #fff;
    color: #b00020;
  }
  strong,
  .where {
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
  }
</style>
