<script lang="ts">
  import type { Reader } from '../lib/desk/reader.svelte';
  import { say } from '../words/words.svelte';

  // Shows the part of a long list that comes before what is on the screen.
  const { reader, label, onMore }: { reader: Reader; label: string; onMore?: () => void } = $props();

  function more(): void {
    onMore?.();
    reader.more();
  }
</script>

<button type="button" aria-busy={reader.loading} onclick={more}>
  {reader.failed ? say('earlier.failed') : reader.loading ? say('earlier.loading') : label}
</button>

<style>
  button {
    display: block;
    margin: 4px auto 12px;
  }
</style>
