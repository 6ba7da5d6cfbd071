<script module lang="ts">
  /** In ms. The slip before takes the place of one that was taken back, and a double tap must not take both. */
  const restsFor = 1_000;
  let resting = $state(false);
</script>

<script lang="ts">
  import { say } from '../words/words.svelte';

  const { undo }: { undo: () => void } = $props();

  function press(): void {
    resting = true;
    setTimeout(() => (resting = false), restsFor);
    undo();
  }
</script>

<button type="button" disabled={resting} onclick={press}>{say('ending.undo')}</button>

<style>
  button {
    flex: none;
  }
</style>
