<script lang="ts">
  import { say } from '../words/words.svelte';

  // Marks what is not on the record yet, or has lost against another decision.
  const { lost = false }: { lost?: boolean } = $props();
</script>

<span class={['mark', { lost }]}>
  <svg viewBox="0 0 16 16" aria-hidden="true">
    {#if lost}
      <path d="M3 3l10 10M13 3 3 13" />
    {:else}
      <circle cx="8" cy="8" r="6.2" stroke-dasharray="2.6 2" />
      <path d="M8 4.6V8l2.4 1.6" />
    {/if}
  </svg>
  {say(lost ? 'mark.lost' : 'mark.provisional')}
</span>

<style>
  .mark {
    display: inline-flex;
    align-items: center;
    gap: 4px;
    color: var(--stale);
    white-space: nowrap;
  }
  .lost {
    color: var(--quiet);
  }
  svg {
    width: 1.1em;
    height: 1.1em;
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
    flex: none;
  }
</style>
