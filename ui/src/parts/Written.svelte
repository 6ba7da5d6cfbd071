<script lang="ts">
  import { textParts } from '../words/texts';

  // What somebody wrote. A text that is not at this station or was erased is shown as such, not as somebody's words.
  const { text }: { text: string | undefined } = $props();
</script>

{#each textParts(text ?? '') as part, k (k)}{#if part.state}<span class="state">{part.words}</span>{:else}{part.words}{/if}{/each}

<style>
  .state {
    color: var(--quiet);
    font-weight: 400;
  }
</style>
