<script lang="ts">
  import { isClosed } from '../../lib/incident/closed';
  import { agreedTime, mayMessage, messageIn, outgoing, visitTimes } from '../../lib/talk/conversation.svelte';
  import { clock } from '../../lib/time/clock.svelte';
  import { fromInput, inputTime } from '../../lib/time/times';
  import Written from '../../parts/Written.svelte';
  import { visitWords } from '../../words/conversation';
  import { spanWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { wishOf } from './rows';
  import type { Task } from './task.svelte';

  // The matter's one appointment. Whoever has it in hand confirms the reporter's time, offers another or calls it off.
  const { task }: { task: Task } = $props();

  const { desk, incident: i } = $derived(task);
  const told = $derived(mayMessage(i) && !isClosed(i) ? (i.conversations ?? []) : []);
  const unsent = $derived(told.flatMap((c) => outgoing(desk.outbox.items, c)).filter((x) => x.state !== 'refused' && (x.body.visit ?? x.body.no_visit)).pop()?.body);
  const agreed = $derived<ReturnType<typeof agreedTime>>(unsent ? (unsent.visit ? { at: unsent.visit } : undefined) : agreedTime(i));
  const wish = $derived(unsent ? undefined : wishOf(i));

  /** The times stay as they were when the list opened, so that none moves under a finger. */
  let times = $state<Date[]>();
  let picked = $state('');
  let list = $state<HTMLElement>();

  $effect(() => list?.scrollIntoView({ block: 'nearest' }));

  /** Without a time, the appointment is off. */
  function announce(at?: Date): void {
    for (const c of told) void desk.do(i.id, messageIn(i, c, at ? { visit: at.toISOString() } : { no_visit: true }));
    [times, picked] = [undefined, ''];
  }

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    announce(fromInput(picked));
  }
</script>

{#if agreed}<p><strong>{say('book.appointed', { time: spanWords(agreed.at, agreed.until, clock.now) })}</strong> <Written text={agreed.words} /></p>{/if}
{#if wish}<p><strong>{say(agreed ? 'course.wish.move' : 'course.wish', { time: spanWords(wish.at, wish.until, clock.now) })}</strong> <Written text={wish.words} /></p>{/if}
{#if told.length}
  <div class="row">
    {#if wish && Date.parse(wish.until ?? wish.at) > clock.now}<button type="button" onclick={() => announce(new Date(wish.at))}>{say('book.confirm')}</button>{/if}
    <button type="button" class="plain" aria-expanded={Boolean(times)} onclick={() => (times = times ? undefined : visitTimes(clock.now))}>{say((agreed ?? wish) ? 'book.move' : 'course.appoint')}</button>
    {#if agreed}<button type="button" class="plain" onclick={() => announce()}>{say('course.off')}</button>{/if}
  </div>
{/if}
{#if times}
  <div class="times" bind:this={list} role="group" aria-label={say('talk.visit.when')}>
    {#each times as at (at.getTime())}<button type="button" onclick={() => announce(at)}>{visitWords(at, clock.now)}</button>{/each}
  </div>
  <form onsubmit={submit}>
    <label>{say('talk.visit.other')}<input type="datetime-local" bind:value={picked} min={inputTime(new Date(clock.now).toISOString())} required /></label>
    {#if picked}<button type="submit">{say('talk.visit.tell')}</button>{/if}
  </form>
{/if}

<style>
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: 0 20px;
    margin-top: 4px;
  }
  .plain {
    padding: 0;
  }
  .times {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px;
  }
  .times button {
    min-height: 56px;
    padding: 4px 6px;
  }
</style>
