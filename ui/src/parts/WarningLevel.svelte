<script lang="ts">
  import type { WarningTerms } from '../lib/api/api';
  import { say } from '../words/words.svelte';

  // The level of a warning, as a word on its colour.
  const { level }: { level: WarningTerms['level'] } = $props();
</script>

<span class="badge warned-{level}">{say(`warning.level.${level}`)}</span>

<style>
  .badge {
    flex: none;
    padding: 0 0.6em;
    background: var(--warned);
    color: var(--on-warned);
    white-space: nowrap;
  }
</style>
