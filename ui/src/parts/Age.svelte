<script lang="ts">
  import { ageOf, clock, timeOf } from '../lib/time/clock.svelte';
  import { ageWords } from '../words/phrases';
  import { say } from '../words/words.svelte';

  // A time with its age.
  const { at, bare = false }: { at: string | number | undefined; bare?: boolean } = $props();
</script>

<span class="figures">
  {#if !bare}{timeOf(at, clock.now)}{/if}
  <span class="quiet">{say('age.ago', { age: ageWords(ageOf(at, clock.now)) })}</span>
</span>
