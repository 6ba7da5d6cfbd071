<script lang="ts">
  import type { Sound } from '../../lib/sound/sound.svelte';
  import Bar from '../../parts/Bar.svelte';
  import { say } from '../../words/words.svelte';

  // Repeats the red bar on a screen that covers it. It stands above the answers, which stay in place when a touch removes it.
  const { sound }: { sound: Sound } = $props();
</script>

{#if sound.unheard}<div><Bar kind="silent"><span><strong>{say('sound.locked')}</strong> {say('phone.touch')}</span></Bar></div>{/if}

<style>
  div {
    grid-column: 1 / -1;
    margin-bottom: 8px;
  }
</style>
