<script lang="ts">
  import { dayOf, hourOf } from '../../lib/time/times';
  import { isLiaisonFor, isOfDepartment } from '../../lib/county/delivery';
  import { whereWords } from '../../lib/desk/where';
  import { isClosed } from '../../lib/incident/closed';
  import { clock, timeLeft } from '../../lib/time/clock.svelte';
  import Departments from '../../parts/Departments.svelte';
  import DeviceMark from '../../parts/DeviceMark.svelte';
  import Written from '../../parts/Written.svelte';
  import { cardWords } from '../../words/cards.svelte';
  import { reporterWords, spanWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import Appointment from './Appointment.svelte';
  import AskedWork from './AskedWork.svelte';
  import { hasAgreement } from './closing.svelte';
  import { lengthWords } from './rows';
  import type { Task } from './task.svelte';
  import TimerLink from './TimerLink.svelte';
  import Told from './Told.svelte';
  import Work from './Work.svelte';

  // A matter without an alarm: what, where and by when, whom to ring, and what was done so far.
  const { task }: { task: Task } = $props();

  /** A deadline is pointed out from so many ms before it. */
  const soon = 24 * 3_600_000;

  const { desk, incident: i, category } = $derived(task);
  const note = $derived(i.mine?.note ?? i.note);
  /** A department has a deadline of its own. */
  const running = $derived(isClosed(i) || task.referred ? [] : (i.clocks ?? []).filter((c) => !c.stopped && (c.name === 'due' || c.name === 'close')));
  const due = $derived(Math.min(...running.map((c) => Date.parse(c.began) + c.limit * 1000)));
  const left = $derived(timeLeft(due, clock.now));
  const callers = $derived([...new Map([i.caller, ...Object.values(i.numbers ?? {})].flatMap((c) => (c?.number ? [[c.number, c.name] as const] : [])))]);
  const others = $derived((i.departments ?? []).filter((d) => d !== task.forDepartment));
</script>

<section class="card" aria-label={say('patrol.work')}>
  <div>
    <p class={['what', { long: (note?.length ?? 0) > 24 }]}>{#if note}<Written text={note} />{:else}{cardWords(i.card?.what)}{/if}</p>
    <p class="quiet"><DeviceMark of={i} {category} />{whereWords(desk, i.place)}</p>
    <!-- A quarrel's questions only decided who gets it. -->
    {#if !hasAgreement(i, category)}<Told {task} />{/if}
    {#if running.length && left === undefined}
      <p>{say('course.due')} {dayOf(due)} {hourOf(due)}</p>
    {:else if running.length && left !== undefined}
      <p class={{ due: left < soon }}>{say(left < 0 ? 'sheet.overdue' : 'sheet.due', { time: spanWords(new Date(due).toISOString(), undefined, clock.now), left: lengthWords(Math.abs(left)) })}</p>
    {/if}
    <Appointment {task} />
    {#if isLiaisonFor(i, desk.session.person)}<p class="quiet">{say('deliver.private')}</p>{/if}
    <TimerLink {task} />
  </div>
  {#each callers as [number, name] (number)}
    <p class="party">
      {#if name}<strong>{name}</strong>{/if} <span class="quiet">{reporterWords(category)}</span>
      <a href="tel:{number.replace(/[^+\d]/g, '')}" aria-label="{say('sheet.ring')} {number}">{say('sheet.ring')}</a>
    </p>
  {/each}
  {#each i.parties ?? [] as name (name)}<p class="party"><strong><Written text={name} /></strong> <span class="quiet">{say('sheet.party')}</span></p>{/each}
  {#if others.length}<div><Departments list={others} {category} photos={desk.photos} /></div>{/if}
  {#if i.mine?.raised && isOfDepartment(desk.session.person)}<AskedWork {desk} incident={i} />
  {:else if task.works}<Work {desk} incident={i} />{/if}
</section>

<style>
  section > :global(*) {
    padding: 14px 16px;
    overflow-wrap: anywhere;
  }
  section > :global(* + *) {
    border-top: 1px solid var(--line);
  }
  .what {
    margin-bottom: 2px;
    font-size: 24px;
    font-weight: 700;
    line-height: 1.3;
    white-space: pre-line;
  }
  .long {
    font-size: 19px;
  }
  .due {
    color: var(--g2);
    font-weight: 700;
  }
  section > .party {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 60px;
    padding: 0 16px;
  }
  .party strong {
    font-size: 19px;
  }
  a {
    flex: none;
    margin-left: auto;
    font-weight: 700;
    line-height: 44px;
    text-decoration: none;
  }
  @media (max-height: 600px) {
    section > :global(*) {
      padding: 8px 12px;
      line-height: 1.25;
    }
    .what {
      font-size: 19px;
    }
  }
</style>
