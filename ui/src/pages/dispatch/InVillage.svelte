<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { spanWords } from '../../words/phrases';
  import { askedWords, downReasons, levelReason } from '../../words/village';
  import { say } from '../../words/words.svelte';
  import { may } from './buttons';
  import { whyCameUp, type Stuck } from './settling';

  // Whom the village is asked to settle the incident by. What came up from there can be sent back with one reason.
  const { desk, incident: i, stuck }: { desk: Desk; incident: Shown; stuck: Stuck | undefined } = $props();

  let sending = $state(false);
  const cameUp = $derived(!isClosed(i) && !i.in_village && i.level !== 'village' && Boolean(i.turns?.length) && !i.waves?.length && !i.round && may(i, 'level_changed'));
  const why = $derived(i.waves?.length ? undefined : whyCameUp(i));
  /** The page's clock ticks once a second, so the first turn of a new incident may seem to lie ahead. */
  const who = $derived(askedWords(i, Math.max(clock.now, Date.parse(i.turns?.[0]?.at ?? i.raised_at)), (id) => desk.county.nameOf(id)));

  function send(reason: string): void {
    sending = false;
    void desk.decide(i, { kind: 'level_changed', level: 'village', reason });
  }
</script>

{#if why}<p class="notice" role="note">{say('work.came_up', { why: levelReason(why) })}</p>{/if}
{#if stuck}
  <p class="notice" role="note">{say(`desk.stuck.${stuck}`)}</p>
{:else if i.mediator_asked}
  {const { until } = $derived(i.mediator_asked)}
  <p class="notice" role="note">{until ? say('work.mediator.until', { time: spanWords(until, undefined, clock.now) }) : say('work.mediator.asked')}</p>
{:else if i.in_village}
  <p class="quiet" role="note">{i.coming || i.claimed || i.assignee_closes ? say('village.desk.taken') : who ? say('village.desk', { who }) : say('desk.queue.asked')}</p>
{:else if cameUp}
  <div class="row" role="group" aria-label={say('village.down')}>
    {#if sending}
      <span>{say('village.down.why')}</span>
      {#each downReasons as r (r)}<button type="button" onclick={() => send(r)}>{levelReason(r)}</button>{/each}
      <button type="button" class="plain" onclick={() => (sending = false)}>{say('app.back')}</button>
    {:else}
      <button type="button" onclick={() => (sending = true)}>{say('village.down')}</button>
    {/if}
  </div>
{/if}

<style>
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 10px;
  }
</style>
