<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Departments from '../../parts/Departments.svelte';
  import Written from '../../parts/Written.svelte';
  import { timeOfLast, wordedAt } from '../../words/former.svelte';
  import { ageWords, codedWords, doneWords, missingWords, spanWords, codeWords } from '../../words/phrases';
  import { say, sayName } from '../../words/words.svelte';
  import { may } from './buttons';
  import { nextPossibleStep, isAllowedFor, missingSteps } from '../../lib/incident/requiredsteps';

  // The incident's workflow besides its alarm: steps done and missing, deadlines, the count of verdicts.
  const { desk, incident: i, step }: { desk: Desk; incident: Shown; step: (id: string) => void } = $props();

  const category = $derived(desk.county.category(i.category));
  const running = $derived((i.clocks ?? []).filter((c) => !c.stopped));
  const left = (began: string, limit: number): number => new Date(began).getTime() / 1000 + limit - clock.now / 1000;
  const when = (at: string | undefined): string => timeOf(at, clock.now);

  /** The form itself asks for words. */
  const lacks = $derived((i.lacks ?? []).filter((m) => m !== 'evidence: words'));
  /** The steps required before closing, each replaced by the one that is possible now. */
  const first = $derived([...new Set(missingSteps(i, category).map((row) => nextPossibleStep(i, category, row)))]);
</script>

{#if i.supervision}<p class="notice" role="note"><Written text={say('course.supervised', { reason: sayName('clock', i.supervision.reason) })} /></p>{/if}
{#if i.unattended}<p class="notice" role="note">{say(`unattended.${i.unattended}`)}</p>{/if}
{#if i.round}<p>{say('course.round', { n: i.round })}</p>{/if}
{#if i.claimed}<p>{say('course.claimed', { code: codeWords(wordedAt(category, timeOfLast(i, (body) => body['done'])), i.claimed) })}</p>{/if}
{#if i.appointment}<p>{say('course.appointment', { time: spanWords(i.appointment.at, i.appointment.until, clock.now) })} <Written text={i.appointment.words} /></p>{/if}
{#if i.wish && !isClosed(i)}
  <p class={i.appointment ? 'warn' : ''}>
    <Written text={say(i.appointment ? 'course.wish.move' : 'course.wish', { time: i.wish.words || spanWords(i.wish.at, i.wish.until, clock.now) })} />
  </p>
{/if}

{#if i.departments?.length}<Departments list={i.departments} {category} photos={desk.photos} />{/if}
{#if running.length}
  <ul class="clocks" aria-label={say('course.clocks')}>
    {#each running as c (c.name)}
      {@const rest = left(c.began, c.limit)}
      <li class:over={rest < 0}>
        <span>{sayName('clock', c.name)}</span>
        <strong class="figures">{say(rest < 0 ? 'clock.over' : 'clock.left', { age: ageWords(Math.abs(rest)) })}</strong>
      </li>
    {/each}
  </ul>
{/if}

{#if lacks.length}
  <p class="lacks">
    <span class="quiet">{say('course.lacks')}: {lacks.map((m) => missingWords(m, category)).join(' · ')}</span>
    {#if may(i, 'stepped')}
      {#each first.filter((r) => isAllowedFor(r, desk.session.person?.roles)) as row (row.id)}
        <button type="button" onclick={() => step(row.id)}>{say('desk.first.do', { what: codedWords(category?.steps, row.id) })}</button>
      {/each}
    {/if}
  </p>
{/if}
{#if i.steps?.length}
  <ol>
    {#each i.steps as s (s.at + s.step)}
      {@const [what, result] = doneWords(category, s)}
      <li>
        {what}
        {#if s.result}· <strong>{result}</strong>{/if}
        {#if s.due}· {say('course.due')} {when(s.due)}{/if}
        {#if s.words}<span class="quiet"><Written text={s.words} /></span>{/if}
      </li>
    {/each}
  </ol>
{/if}
{#if i.judgement}
  {@const j = i.judgement}
  <p>{say('course.judgement', { satisfied: j.satisfied, partly: j.partly, unsatisfied: j.unsatisfied, none: j.no_opinion })}</p>
{/if}

<style>
  .clocks {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 16px;
  }
  .over {
    color: var(--grade-1);
  }
  ol {
    padding-left: 20px;
    list-style: decimal;
  }
  .lacks {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
  }
</style>
