<script lang="ts">
  import { clock } from '../../lib/time/clock.svelte';
  import { dayWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { ahead, days, parts, wishFor, type Wish } from './days';

  // Chooses a day and a part of it with two taps.
  const { choose }: { choose: (w: Wish, words: string) => void } = $props();

  let day = $state<Date>();
  const offered = $derived(days(clock.now));
</script>

<ul class="days" aria-label={say('book.day')}>
  {#each offered as d (d.getTime())}
    <li>
      <button type="button" aria-pressed={day?.getTime() === d.getTime()} onclick={() => (day = d)}>{dayWords(d, clock.now)}</button>
    </li>
  {/each}
</ul>
{#if day}
  {const chosen = $derived(day)}
  <ul class="parts" aria-label={say('book.part')}>
    {#each parts as p (p.id)}
      <li>
        <button
          type="button"
          class="act"
          disabled={!ahead(chosen, p, clock.now)}
          onclick={() => choose(wishFor(chosen, p), `${dayWords(chosen, clock.now)} ${say(`book.${p.id}`)}`)}>{say(`book.${p.id}`)}</button
        >
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    gap: 14px;
  }
  .parts {
    grid-template-columns: repeat(2, 1fr);
  }
  li {
    display: flex;
  }
  button {
    flex: 1;
    min-height: 84px;
  }
  [aria-pressed='true'] {
    box-shadow: inset 0 0 0 3px var(--act);
    font-weight: 700;
  }
  @media (orientation: portrait) {
    ul {
      grid-template-columns: repeat(2, 1fr);
    }
  }
</style>
