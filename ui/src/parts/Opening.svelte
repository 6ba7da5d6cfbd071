<script lang="ts">
  import type { Component } from 'svelte';
  import { say } from '../words/words.svelte';

  const { View, failed }: { View: Component | undefined; failed: boolean } = $props();
</script>

{#if View}
  <View />
{:else}
  <div class="opening">
    <p role="status">{say(failed ? 'opening.failed' : 'app.loading')}</p>
    <!-- A station that was upgraded meanwhile no longer has this version's files. -->
    {#if failed}<button type="button" onclick={() => window.location.reload()}>{say('opening.again')}</button>{/if}
  </div>
{/if}

<style>
  .opening {
    box-sizing: border-box;
    height: 100%;
    padding: 16px;
    overflow: auto;
    color: var(--quiet);
    text-align: center;
  }
</style>
