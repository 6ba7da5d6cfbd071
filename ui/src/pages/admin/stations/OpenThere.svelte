<script lang="ts" module>
  import type { Text } from '../../../lib/api/api';

  /** Whether the guard now says something that the admin has not been shown. */
  export const hasNews = (shown: Text[] = [], now: Text[] = []): boolean => now.some((line) => !shown.some((s) => s.zh === line.zh));
</script>

<script lang="ts">
  import { chosen } from '../../../words/words.svelte';

  // What is open at a station that is about to be stopped.
  const { open = [] }: { open: Text[] | undefined } = $props();
</script>

{#each open as line (line.zh)}<p role="alert"><strong>{line[chosen.language]}</strong></p>{/each}

<style>
  p {
    margin: 4px 0 0;
    padding: 6px 10px;
    border-radius: 8px;
    background: var(--g2-soft);
  }
</style>
