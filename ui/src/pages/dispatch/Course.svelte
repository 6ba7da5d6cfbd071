<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { clock, timeLeft, timeOf } from '../../lib/time/clock.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Departments from '../../parts/Departments.svelte';
  import Written from '../../parts/Written.svelte';
  import { timeOfLast, wordedAt } from '../../words/former.svelte';
  import { ageWords, codeWords, spanWords } from '../../words/phrases';
  import { say, sayName } from '../../words/words.svelte';

  // The incident's workflow besides its alarm: appointments, departments and deadlines.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const category = $derived(desk.county.category(i.category));
  const running = $derived((i.clocks ?? []).filter((c) => !c.stopped));
  const due = $derived(isClosed(i) ? undefined : i.steps?.[i.steps.length - 1]?.due);
</script>

{#if i.round}<p>{say('course.round', { n: i.round })}</p>{/if}
{#if i.claimed && !isClosed(i)}<p>{say('course.claimed', { code: codeWords(wordedAt(category, timeOfLast(i, (body) => body['done'])), i.claimed) })}</p>{/if}
{#if i.appointment && !isClosed(i)}<p>{say('course.appointment', { time: spanWords(i.appointment.at, i.appointment.until, clock.now) })} <Written text={i.appointment.words} /></p>{/if}
{#if i.wish && !isClosed(i)}
  <p class={{ notice: i.appointment }}>
    <Written text={say(i.appointment ? 'course.wish.move' : 'course.wish', { time: i.wish.words || spanWords(i.wish.at, i.wish.until, clock.now) })} />
  </p>
{/if}

{#if i.departments?.length}<Departments list={i.departments} {category} photos={desk.photos} />{/if}
{#if running.length && clock.known}
  <ul class="clocks" aria-label={say('course.clocks')}>
    {#each running as c (c.name)}
      {const rest = $derived(timeLeft(Date.parse(c.began) + c.limit * 1000, clock.now) ?? 0)}
      <li class={{ over: rest < 0 }}>
        <span>{sayName('clock', c.name)}</span>
        <strong class="figures">{say(rest < 0 ? 'clock.over' : 'clock.left', { age: ageWords(Math.abs(rest) / 1000) })}</strong>
      </li>
    {/each}
  </ul>
{/if}
{#if due}<p>{say('course.due')} {timeOf(due, clock.now)}</p>{/if}

<style>
  .clocks {
    display: flex;
    flex-wrap: wrap;
    gap: 0 16px;
    color: var(--quiet);
    font-size: 14px;
  }
  .over {
    color: var(--g2);
  }
</style>
