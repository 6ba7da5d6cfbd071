<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Age from '../../parts/Age.svelte';
  import { say } from '../../words/words.svelte';

  const { desk }: { desk: Desk } = $props();
</script>

<footer aria-label={say('dispatch.stations')}>
  <strong>{say('dispatch.stations')}</strong>
  <ul>
    {#each desk.county.stations as s (s.id)}
      <li class:dead={!s.alive}>
        <span aria-hidden="true">{s.alive ? '✓' : '✕'}</span>
        {s.name}
        <span class="word">{say(s.alive ? 'dispatch.station.alive' : 'dispatch.station.dead')}</span>
        {#if !s.alive}<Age at={s.seen_at} bare />{/if}
      </li>
    {/each}
  </ul>
</footer>

<style>
  footer {
    display: flex;
    align-items: center;
    gap: 16px;
    padding: 4px 14px;
    border-top: 1px solid var(--line);
    background: var(--panel);
    font-size: 14px;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 20px;
  }
  li {
    color: var(--fine);
  }
  .dead {
    color: var(--stale);
    text-decoration: underline dashed;
  }
</style>
