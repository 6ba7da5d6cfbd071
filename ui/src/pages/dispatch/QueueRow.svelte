<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isFromDevice } from '../../lib/incident/devices';
  import { shortNumber } from '../../lib/incident/number';
  import { clock } from '../../lib/time/clock.svelte';
  import DeviceMark from '../../parts/DeviceMark.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import Written from '../../parts/Written.svelte';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { isWaitingAlarm } from './queue';
  import { callsOf, clockOf, lacksOf, notesOf, reportWords, type Context } from './rownotes';
  import { whereWords } from './titles';

  // One incident in the queue: what and where with its clock, then what lacks or who has it.
  const { desk, incident: i, place, merged, stuck, found, chosen, choose }: Context & {
    desk: Desk;
    incident: Shown;
    /** Its place in the queue, for the command line. */
    place: number | undefined;
    /** A search has found it, so its number matters more than its clock. */
    found: boolean;
    chosen: boolean;
    choose: () => void;
  } = $props();

  const category = $derived(desk.county.category(i.category));
  const [what, where] = $derived([categoryWords(category, i.category), whereWords(desk, i)]);
  const time = $derived(clockOf(i, clock.now));
  const report = $derived(reportWords(desk, i));
  const notes = $derived(notesOf(desk, i, { merged, stuck }));
</script>

<button type="button" class={['row', { chosen, rings: i.grade === 1 && isWaitingAlarm(i) }]} aria-current={chosen ? 'true' : undefined} onclick={choose}>
  <span class="line">
    {#if i.drill}<DrillMark />{/if}
    {#if place}<kbd class="figures">{place}</kbd>{/if}
    <GradeMark grade={i.grade} />
    <strong class="title" title="{what} · {where}"><span class="what">{what}</span> <span class="where">· {where}</span></strong>
  </span>
  <span class={['clock figures', { lack: time.due, hidden: found }]}>{time.words}</span>
  <span class={['clock figures', { hidden: !found }]}>#{shortNumber(i.id)}</span>
  <span class="notes">
    {#if isFromDevice(i)}<DeviceMark of={i} {category} />{/if}
    {#each callsOf(desk, i) as words (words)}<span class="note call">{words}</span>{/each}
    {#each lacksOf(desk, i, { merged, stuck }) as words (words)}<span class="note lack">{words}</span>{/each}
    {#if i.provisional}<span class="note provisional">{say('mark.provisional')}</span>{/if}
    {#if notes.length || report}
      <span class="rest">
        {#each notes as words (words)}<span class="note">{words}</span>{/each}
        {#if report}<span class="note report"><Written text={report} /></span>{/if}
      </span>
    {/if}
  </span>
</button>

<style>
  .row {
    position: relative;
    display: block;
    width: 100%;
    min-height: 63px;
    padding: 7px 11px;
    border: 1px solid var(--ground);
    border-radius: 12px;
    background: transparent;
    color: var(--quiet);
    font-size: 14px;
    font-weight: 400;
    text-align: left;
    outline-offset: -3px;
  }
  .chosen {
    background: var(--raised);
    box-shadow: inset 0 0 0 1.5px var(--act);
  }
  .rings {
    background: var(--g1-soft);
  }
  /* They float, so that the clock drops to the second line before a title is cut. */
  .line {
    float: left;
    max-width: 100%;
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .title {
    display: flex;
    min-width: 0;
    color: var(--ink);
    font-size: 16px;
  }
  .what,
  .where,
  .report {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .where {
    flex: none;
    max-width: 8em;
    margin-left: 3px;
  }
  .clock {
    float: right;
    margin-left: 6px;
    line-height: 23px;
  }
  .notes {
    clear: left;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    padding-left: 30px;
  }
  .note {
    max-width: 100%;
  }
  .note + .note::before,
  .note + .rest > :first-child::before {
    content: '·';
    color: var(--quiet);
    font-weight: 400;
  }
  /* What has no room wraps out of sight, so that no word is cut in half. */
  .rest {
    flex: 1 1 0;
    display: flex;
    flex-wrap: wrap;
    height: 1.45em;
    min-width: 0;
    overflow: hidden;
    white-space: nowrap;
  }
  .note + .rest::before {
    content: '';
    height: 100%;
  }
  .report {
    flex: 1 1 5em;
  }
  .lack {
    color: var(--g2);
  }
  .provisional {
    color: var(--stale);
  }
  .call,
  .rings .lack {
    color: var(--g1);
    font-weight: 700;
  }
</style>
