<script lang="ts">
  import type { Grade } from '../lib/api/api';
  import { say } from '../words/words.svelte';

  // A grade by shape and numeral, so that it can be read without colours. 一 on a red octagon would look like "no entry".
  const { grade, word = false }: { grade: Grade; word?: boolean } = $props();

  const numerals = { 1: '!', 2: '二', 3: '三', 4: '' } as const;
  const name = $derived(say(`grade.${grade}`));
</script>

<span class="mark g{grade}">
  <svg viewBox="0 0 24 24" role="img" aria-label={name}>
    {#if grade === 1}
      <path d="M7.5 1h9L23 7.5v9L16.5 23h-9L1 16.5v-9z" class="full" />
    {:else if grade === 2}
      <path d="M12 1 23.5 22.5H.5z" class="full" />
    {:else if grade === 3}
      <path d="M2 2h20v20H2z" class="full" />
    {:else}
      <circle cx="12" cy="12" r="7" class="open" />
    {/if}
    <text x="12" y={grade === 2 ? 19.5 : grade === 1 ? 18.5 : 16.5} class={{ large: grade === 1 }}>{numerals[grade]}</text>
  </svg>
  {#if word}<span aria-hidden="true">{name}</span>{/if}
</span>

<style>
  .mark {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    font-weight: 700;
    white-space: nowrap;
  }
  svg {
    width: 1.6em;
    height: 1.6em;
    flex: none;
  }
  text {
    font-size: 12px;
    font-weight: 700;
    text-anchor: middle;
    fill: var(--on-grade);
  }
  text.large {
    font-size: 18px;
    font-weight: 900;
  }
  .full {
    fill: currentColor;
  }
  .open {
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
  }
  .g1 {
    color: var(--g1);
  }
  .g2 {
    color: var(--g2);
  }
  .g3 {
    color: var(--g3);
  }
  .g4 {
    color: var(--g4);
  }
</style>
