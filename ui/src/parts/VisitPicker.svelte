<script lang="ts">
  import type { Snippet } from 'svelte';
  import { clock } from '../lib/time/clock.svelte';
  import { visitTimes, type Messaged } from '../lib/talk/conversation.svelte';
  import { fromInput, inputTime } from '../lib/time/times';
  import { visitWords } from '../words/conversation';
  import { say } from '../words/words.svelte';

  // Announces a visit to the reporter's home, moves it, or calls it off.
  const { visit, tell, children }: { visit: string | undefined; tell: (body: Pick<Messaged, 'visit' | 'no_visit'>) => void; /** other buttons of its row */ children?: Snippet } = $props();

  /** The times stay as they were when the list opened, so that none moves under a finger. */
  let times = $state<Date[]>();
  let picked = $state('');
  let list = $state<HTMLElement>();

  $effect(() => list?.scrollIntoView({ block: 'nearest' }));

  /** Without a time, the visit is off. */
  function announce(at?: Date): void {
    tell(at ? { visit: at.toISOString() } : { no_visit: true });
    [times, picked] = [undefined, ''];
  }

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    announce(fromInput(picked));
  }
</script>

<div class="row">
  {#if visit}<p><strong>{say('talk.visit.agreed', { time: visitWords(visit, clock.now) })}</strong></p>{/if}
  {@render children?.()}
  <button type="button" class="plain" aria-expanded={Boolean(times)} onclick={() => (times = times ? undefined : visitTimes(clock.now))}>{say(visit ? 'book.move' : 'talk.visit.announce')}</button>
  {#if visit}<button type="button" class="plain" onclick={() => announce()}>{say('talk.visit.cancel')}</button>{/if}
</div>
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
  }
  .row > :global(button) {
    padding: 0;
  }
  p {
    flex-basis: 100%;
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
