<script lang="ts">
  import { say } from '../../../words/words.svelte';

  // The marks of map/villages.ts.
  const { unplaced }: { unplaced: number } = $props();
</script>

<ul class="quiet">
  {#each ['silent', 'lacking', 'calling', 'help', 'answered', 'cut_off'] as const as look (look)}
    <li><span class={look} style:border-radius={look === 'lacking' ? 0 : undefined} aria-hidden="true">{look === 'cut_off' ? '×' : ''}</span>{say(`roll.legend.${look}`)}</li>
  {/each}
  {#if unplaced}<li>{say('roll.unplaced', { n: unplaced })}</li>{/if}
</ul>

<style>
  ul {
    order: 1;
    display: flex;
    flex-wrap: wrap;
    gap: 0 16px;
    padding: 8px 20px;
    font-size: 14px;
  }
  li {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  span {
    width: 16px;
    height: 16px;
    border-radius: 50%;
    line-height: 15px;
    text-align: center;
  }
  .silent {
    border: 3px solid var(--g1);
  }
  .calling,
  .answered {
    width: 11px;
    height: 11px;
  }
  .calling {
    border: 1.5px solid var(--ink);
  }
  .lacking,
  .help {
    background: var(--honey);
  }
  .answered {
    background: var(--fine);
  }
  .cut_off {
    background: var(--stale);
    color: var(--ground);
    font-weight: 700;
  }
</style>
