<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { ageOf, clock } from '../../lib/time/clock.svelte';
  import { unattended } from '../../lib/talk/conversation.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isFromDevice } from '../../lib/incident/devices';
  import { shortNumber } from '../../lib/incident/number';
  import { isUntaken } from '../../lib/incident/uptake';
  import { latestWords } from '../../lib/talk/news';
  import { seenIn, unseen } from '../../lib/talk/thread.svelte';
  import DeviceMark from '../../parts/DeviceMark.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import Recorded from '../../parts/Recorded.svelte';
  import Written from '../../parts/Written.svelte';
  import { newestWords } from '../../words/lastseen';
  import { ageWords, apartWords, categoryWords, spanWords } from '../../words/phrases';
  import { roleName } from '../../words/roles.svelte';
  import { levelReason } from '../../words/village';
  import { openCalls } from '../../lib/desk/support';
  import { say, sayName } from '../../words/words.svelte';
  import { descriptionOf, forPostOf, hidesWords } from './facts';
  import type { MergedIn } from './merged';
  import { isComplainedOf, isUnanswered, wasLeft } from './queue';
  import { lacksPolice, lackWords } from './runcard';
  import { whyCameUp, type Stuck } from './settling';
  import { whereWords } from './titles';

  // One incident in the queue: category, place, age, one fact, and how many are coming.
  const {
    desk,
    incident: i,
    place,
    merged,
    stuck,
    chosen,
    choose,
  }: { desk: Desk; incident: Shown; place: number | undefined; merged: MergedIn | undefined; stuck: Stuck | undefined; chosen: boolean; choose: () => void } = $props();

  const category = $derived(desk.county.category(i.category));
  const same = $derived(isClosed(i) ? undefined : desk.county.similar[i.id]?.[0]);
  const seen = $derived(seenIn(i, desk.session.person?.id));
  const fresh = $derived(isClosed(i) ? 0 : unseen(i, desk.session.person?.id, desk.county, seen));
  const letters = $derived(isClosed(i) ? 0 : unattended(i, desk.session.person?.id ?? ''));
  const unanswered = $derived(isUnanswered(i));
  const hidden = $derived(hidesWords(i, category));
  const line = $derived(hidden ? '' : descriptionOf(i, category)[0] ?? latestWords(i) ?? i.note ?? (i.place.grid ? i.place.words : '') ?? '');
  const sighting = $derived(hidden ? '' : newestWords(i, desk.county, clock.now));
  const grave = $derived(hidden || isClosed(i) ? [] : forPostOf(i, desk.county).filter((a) => a.telling));
  const handlers = $derived((i.responders ?? []).flatMap((r) => (r.name ? desk.county.nameOf(r.person, r.name) : [])).join(say('village.and')));
  const handedUp = $derived(!isClosed(i) && i.level !== 'village' && Boolean(i.turns?.length) && !i.assigned?.length && !i.departments?.length);
  const why = $derived(hidden || i.waves?.length ? undefined : whyCameUp(i));
  const byRules = $derived(isClosed(i) ? undefined : i.departments?.find((d) => d.by_rules && d.due && !d.past));
  const share = $derived(i.wanted ? Math.min(1, (i.coming ?? 0) / i.wanted) : 0);
  const calls = $derived(i.support ? openCalls(i, clock.now) : []);
</script>

<button
  type="button"
  class="row g{i.grade}"
  class:chosen
  class:flash={unanswered && i.grade === 1}
  class:ended={isClosed(i)}
  aria-current={chosen ? 'true' : undefined}
  onclick={choose}
>
  <span class="line">
    {#if i.drill}<DrillMark />{/if}
    {#if place}<kbd class="figures">{place}</kbd>{/if}
    <GradeMark grade={i.grade} />
    <strong class="what">{categoryWords(category, i.category)} · {whereWords(desk, i)}</strong>
    <span class="quiet figures">{ageWords(ageOf(i.raised_at, clock.now))}</span>
  </span>
  {#if line || isFromDevice(i)}<span class="words"><DeviceMark of={i} {category} /><Written text={line} /></span>{/if}
  {#if sighting}<strong class="strong">{sighting}</strong>{/if}
  {#if !isClosed(i) && i.alarm?.open && share}
    <span class="bar" class:full={share === 1 && !i.unfilled?.length && !isUntaken(i)}><i style:width="{share * 100}%"></i></span>
  {/if}
  <span class="small">
    <span class="number quiet figures">#{shortNumber(i.id)}</span>
    {#if i.held}<strong class="strong">{say('held.tag')}</strong>
    {:else if unanswered}<strong class="strong">{say(wasLeft(i) ? 'dispatch.left' : 'dispatch.unanswered')}</strong>
    {:else if category?.alarm && !i.waves?.length && !isClosed(i)}<strong class="strong">{say('same.uncalled')}</strong>
    {:else if stuck}<strong class="strong">{say(`desk.stuck.${stuck}`)}</strong>
    {:else if why}<strong class="strong">{say('work.came_up', { why: levelReason(why) })}</strong>
    {:else if byRules}<span>{say('kind.referred.rules', { department: roleName(byRules.department) })}</span>
    {:else if !isClosed(i) && !i.waves?.length && handlers}<span>{say('desk.queue.handles', { who: handlers })}</span>
    {:else if i.in_village && !i.assigned?.length && i.status === 'reported'}<span>{say('desk.queue.asked')}</span>
    {:else if !isClosed(i) && i.on_scene && i.on_scene >= (i.wanted ?? 0)}<span>{say('desk.queue.there', { n: i.on_scene })}</span>
    {:else if !isClosed(i) && i.alarm?.ended_at && !i.alarm.open && i.coming}<span>{say('phone.end.stood_down')}</span>
    {:else if !isClosed(i) && i.alarm?.open}<span>{say('desk.queue.coming', { n: i.coming ?? 0, wanted: i.wanted ?? 0 })}</span>
    {:else if handedUp}<span>{say('desk.queue.up')}</span>
    {:else if i.status === 'reported'}<span>{say('desk.queue.reported')}</span>
    {:else}<span>{sayName('status', i.status)}</span>{/if}
    {#if i.coming && i.unfilled?.length}<span class:tag={lacksPolice(i)} class:strong={lacksPolice(i)}>{lackWords(i, i.unfilled, desk.county.skills)}</span>{/if}
    {#if i.coming && isUntaken(i)}<span class="tag strong">{say('desk.queue.reported')}</span>{/if}
    {#if i.mediator_asked}<span class="tag">{say('work.mediator.tag')}</span>{/if}
    {#each grave as a (a.answer)}<span class="tag strong">{a.answer}</span>{/each}
    {#if i.appointment && !isClosed(i)}<span>{spanWords(i.appointment.at, i.appointment.until, clock.now)}</span>{/if}
    {#if i.unattended}<span class="tag strong">{say(`unattended.${i.unattended}`)}</span>{:else if i.supervision && !isClosed(i)}<span class="tag">{say('kind.supervised')}</span>{/if}
    {#if i.unconfirmed}<span class="tag strong">{say('unconfirmed')}</span>{/if}
    {#if isComplainedOf(i)}<span class="tag strong">{say('rating.unsatisfied')}</span>{/if}
    {#if i.reopen_asked}<span class="tag strong">{say('kind.reopen_asked')}</span>{/if}
    {#if i.words_lost}<span class="tag strong">{say('lost.tag')}</span>{/if}
    {#if calls.length}<span class="tag strong">{say(calls.every((s) => s.missed) ? 'checkin.tag.missed' : 'dispatch.support')}</span>
    {:else if !isClosed(i) && i.support?.every((s) => s.fine && !s.settled_by)}<span class="tag">{say('checkin.tag.fine')}</span>{/if}
    {#if i.short && !unanswered && i.coming < i.wanted}<span class="tag strong">{say('escalation.short')}</span>{/if}
    {#if i.found_said}<span class="tag strong">{say(i.cancel_reason === 'found' ? 'desk.found.said' : 'kind.found_reported')}</span>{:else if i.cancel_asked}<span class="tag">{say('kind.cancel_requested')}</span>{/if}
    {#if same}<span>{say('similar.row', { n: shortNumber(same.incident), metres: apartWords(same) })}</span>{/if}
    {#if letters}<strong class="strong">{say('talk.new.reporter', { n: letters })}</strong>{/if}
    {#if fresh}<span>{say('thread.new', { n: fresh })}</span>{/if}
    {#if i.provisional}<Recorded provisional />{/if}
    {#if merged}
      <span class="tag">{say('similar.merged.row', { n: merged.n })}</span>
      {#if merged.fresh}<strong class="strong">{say('similar.fresh', { n: merged.fresh })}</strong>{/if}
    {/if}
  </span>
</button>

<style>
  .row {
    --edge: var(--g4);
    position: relative;
    display: grid;
    gap: 2px;
    width: 100%;
    margin-bottom: 2px;
    padding: 7px 12px 9px;
    border: 2px solid transparent;
    border-radius: 14px;
    background: transparent;
    color: var(--ink);
    font-weight: 400;
    text-align: left;
  }
  .row:focus-visible {
    outline-offset: -3px;
  }
  .g1 {
    --edge: var(--g1);
  }
  .flash {
    border-color: var(--g1);
  }
  .chosen {
    background: var(--raised);
  }
  .ended {
    opacity: 0.8;
  }
  .line {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .what {
    flex: 1;
    min-width: 0;
    font-size: 16px;
  }
  .words {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
  /* In the row's padding: the rows below do not move when it appears. */
  .bar {
    position: absolute;
    right: 12px;
    bottom: 2px;
    left: 12px;
    height: 4px;
    border-radius: 3px;
    background: var(--line);
    overflow: hidden;
  }
  .bar i {
    display: block;
    height: 100%;
    background: var(--honey);
  }
  .full i {
    background: var(--fine);
  }
  .small {
    font-size: 13px;
    color: var(--quiet);
  }
  .small > :global(*) {
    display: inline-block;
    margin-right: 4px;
  }
  .strong {
    color: var(--g2);
  }
  .tag {
    padding: 0 8px;
    border-radius: 999px;
    box-shadow: inset 0 0 0 1px currentColor;
    font-weight: 700;
  }
  .small > .number {
    float: right;
    margin-right: 0;
  }
</style>
