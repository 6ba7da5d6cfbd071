<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { isUnsent, sentTo } from '../lib/duty/ownactions';
  import { compass } from '../lib/geo/geo';
  import { wayGiven, type Way } from '../lib/incident/way';
  import { headingWords, travelWords, wayWords } from '../words/phrases';
  import { say } from '../words/words.svelte';
  import SentMark from './SentMark.svelte';

  // Asks how and then where to the person left, with one touch each, and shows the answer. Both are sent together, since a vehicle
  // without a direction wakes the villages behind too. Key it by the incident.
  const { desk, incident: i, reporter = false }: { desk: Desk; incident: Shown; /** a witness is asked at once, and for four directions only */ reporter?: boolean } = $props();

  /** The first answer is sent alone after so many ms: the witness may have run off. */
  const patience = 20_000;
  // Props cannot be read while the row is destroyed.
  // svelte-ignore state_referenced_locally
  const [sender, id] = [desk, i.id];

  let chosen = $state<'travel' | 'heading' | 'done'>();
  let travel = '';
  let half: Way | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let question = $state<HTMLElement>();

  const last = $derived(sentTo(desk, id, ['way_given']).pop());
  const way = $derived(last && isUnsent(last) ? last.body : i.chase?.way);
  const step = $derived(chosen ?? (reporter && !way && i.chase?.witnessed ? 'travel' : 'done'));
  const travels = $derived(i.chase?.witnessed ? ['foot', 'bicycle', 'e_trike', 'car'] : ['slow_foot', 'foot', 'bicycle', 'e_trike', 'car']);
  const headings = $derived(reporter ? ['e', 's', 'w', 'n'] : compass);

  /** The pressed button disappears with its step. */
  function go(next: typeof chosen): void {
    chosen = next;
    question?.focus({ preventScroll: true });
  }

  function send(answer: Way | undefined): void {
    clearTimeout(timer);
    half = undefined;
    if (answer) void sender.do(id, wayGiven(answer));
  }

  function answer(e: MouseEvent, choice: string): void {
    if (e.detail > 1) return; // a double touch would choose the direction that appears under the finger
    if (step === 'heading') {
      send({ travel, heading: choice });
      return go('done');
    }
    travel = choice;
    half = { travel, heading: way?.heading ?? '' };
    timer = setTimeout(() => send(half), patience);
    go('heading');
  }

  onDestroy(() => send(half));
</script>

{#if i.may?.includes('way_given')}
  <div class={{ reporter }} role="group" aria-label={say('kind.way_given')}>
    <p tabindex="-1" bind:this={question}>
      <strong>{step !== 'done' ? say(`way.ask.${step}`) : way ? wayWords(way) || say('way.unknown') : say('way.ask')}</strong>
      {#if last && last.state !== 'taken'}<SentMark item={last} />{/if}
    </p>
    {#if step === 'done'}
      <button type="button" class={{ plain: !reporter }} onclick={() => go('travel')}>{say(way ? 'way.change' : 'way.add')}</button>
    {:else}
      {#each step === 'travel' ? travels : headings as choice (choice)}
        <button type="button" onclick={(e) => answer(e, choice)}>{step === 'travel' ? travelWords(choice) : headingWords(choice)}</button>
      {/each}
      <button type="button" class="plain" onclick={(e) => answer(e, '')}>{say('way.unsure')}</button>
    {/if}
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
  }
  p {
    outline: none;
  }
  .reporter {
    padding: 6px 6px 6px 22px;
    border-radius: 16px;
    background: var(--chosen);
  }
  .reporter p {
    flex: 1 1 auto;
  }
  .reporter button {
    min-width: 3.5em;
    padding-inline: 14px;
    background: var(--panel);
  }
</style>
