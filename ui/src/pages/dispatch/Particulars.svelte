<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { isCall } from '../../lib/county/county.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isFromDevice, sourceOf } from '../../lib/incident/devices';
  import Covered from '../../map/Covered.svelte';
  import AlarmPlace from '../../parts/AlarmPlace.svelte';
  import Chase from '../../parts/Chase.svelte';
  import Navigate from '../../parts/Navigate.svelte';
  import Nearby from '../../parts/Nearby.svelte';
  import News from '../../parts/News.svelte';
  import Written from '../../parts/Written.svelte';
  import { cardWords } from '../../words/cards.svelte';
  import { questionAsAnswered } from '../../words/former.svelte';
  import { answerWords, cellWords, reporterWords } from '../../words/phrases';
  import { chosen, say, sayName } from '../../words/words.svelte';
  import Caller from './Caller.svelte';
  import { otherReports } from './facts';

  // What the head has no room for: the whole report, every caller, what is near, where it came from and who is responsible.
  const { desk, incident: i, answers }: { desk: Desk; incident: Shown; /** false: a form beside it has the category's questions. */ answers: boolean } = $props();

  const cell = $derived(desk.county.cells.find((c) => c.cell === i.cell));
  const category = $derived(desk.county.category(i.category));
  /** Also the questions that were answered and have been removed since. */
  const all = $derived([...new Set([...(category?.asks ?? []).map((q) => q.id), ...Object.keys(i.told ?? {})])]);
  const questions = $derived(all.filter((id) => answers || !category?.asks?.some((q) => q.id === id && !q.chooses)));
  const whose = $derived(i.jurisdiction);
  // A village with a single grid has the same name twice.
  const path = $derived((whose?.path ?? []).filter((name, k, names) => name !== names[k - 1]));
</script>

<div>
  <p>
    {#if i.caller ?? !isFromDevice(i)}<span class="quiet">{reporterWords(category)}</span> <Caller {desk} report={i} />{/if}
    <Written text={i.note} />
  </p>
  {#each otherReports(i, desk.county) as o (o.id)}
    <p><span class="quiet">{say('same.caller')}</span> <Caller {desk} report={o} /> <Written text={o.note} /></p>
  {/each}
  <News incident={i} />
  <AlarmPlace {desk} place={i.place} />
  <Navigate place={i.place} />
  {#if i.team?.drawn}<Chase {desk} incident={i} />{/if}
  <Covered {desk} incident={i} />
  <Nearby {desk} incident={i} />
</div>
<dl>
  {#each questions as id (id)}
    {const answer = $derived(i.told?.[id])}
    {const q = $derived(answer ? questionAsAnswered(category, id, answer, i) : category?.asks?.find((x) => x.id === id))}
    {#if q}
      <dt>{q.name[chosen.language]}</dt>
      <dd class={{ quiet: !answer }}><Written text={answer ? (q.chooses ? desk.county.nameOf(answer) : answerWords(q, answer)) : say('asks.none')} /></dd>
    {/if}
  {/each}
  <dt>{say('dispatch.new.grade')}</dt><dd>{say(`grade.${i.grade}`)} · {sayName('status', i.status)}</dd>
  {#if i.alarm.open && i.card.what}<dt>{say('desk.particulars.card')}</dt><dd>{cardWords(i.card.what)}</dd>{/if}
  {#if whose && path.length}
    <dt>{say('whose.path')}</dt><dd>{path.join(' › ')}</dd>
    {#if whose.handles}<dt>{say('whose.handles')}</dt><dd>{sayName('level', whose.level)} · {whose.handles}</dd>{/if}
    {#if whose.people?.length}<dt>{say('whose.people')}</dt><dd>{whose.people.map((p) => desk.county.nameOf(p)).join(' · ')}</dd>{/if}
  {/if}
  {#if i.source}<dt>{say('dispatch.source')}</dt><dd>{sayName('source', isCall(i.raised_by) ? 'call' : sourceOf(i, category))}</dd>{/if}
  {#if i.outside_number}<dt>{say('dispatch.outside')}</dt><dd class="figures">{i.outside_number}</dd>{/if}
  {#if i.raised_by && !isCall(i.raised_by) && !isFromDevice(i)}<dt>{say('desk.particulars.by')}</dt><dd>{desk.county.nameOf(i.raised_by)}</dd>{/if}
  {#if i.station}<dt>{say('dispatch.station')}</dt><dd>{desk.county.stationName(i.station)}</dd>{/if}
  {#if cell && desk.county.cells.length > 1}<dt>{say('dispatch.cell')}</dt><dd>{cellWords(cell)}</dd>{/if}
  {#if i.called?.length}
    <dt>{say('dispatch.called')}</dt>
    <dd class="figures">{i.called.map((c) => [c.service, c.number].filter(Boolean).join(' ')).join(', ')}</dd>
  {/if}
</dl>

<style>
  div {
    display: grid;
    gap: 8px;
    overflow-wrap: anywhere;
  }
  dl {
    display: grid;
    grid-template-columns: fit-content(50%) 1fr;
    gap: 2px 12px;
    margin-top: 12px;
  }
  dt {
    color: var(--quiet);
  }
</style>
