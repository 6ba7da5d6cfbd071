<script lang="ts">
  import type { Component } from 'svelte';
  import { say } from '../words/words.svelte';

  const { View, trouble }: { View: Component | undefined; trouble: 'cut' | 'gone' | undefined } = $props();
</script>

{#if View}
  <View />
{:else}
  <div class="opening">
    {#if trouble === 'gone'}
      <p role="status">{say('page.newer')}</p>
      <button type="button" onclick={() => window.location.reload()}>{say('page.renew')}</button>
    {:else}
      <p role="status">{say(trouble ? 'opening.failed' : 'app.loading')}</p>
    {/if}
  </div>
{/if}

<style>
  .opening {
    height: 100%;
    padding: 16px;
    overflow: auto;
    color: var(--quiet);
    text-align: center;
  }
</style>
