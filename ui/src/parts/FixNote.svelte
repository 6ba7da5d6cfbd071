<script lang="ts">
  import { clock } from '../lib/time/clock.svelte';
  import { type Fix, isGood } from '../lib/geo/fix';
  import { fixWords } from '../words/positions';

  // The age and accuracy of somebody's position.
  const { fix }: { fix: Fix } = $props();
</script>

<small class={{ doubtful: !isGood(fix, clock.now) }}>{fixWords(fix, clock.now)}</small>

<style>
  small {
    color: var(--quiet);
    font-weight: 400;
  }
  .doubtful {
    color: var(--stale);
    font-weight: 700;
  }
</style>
