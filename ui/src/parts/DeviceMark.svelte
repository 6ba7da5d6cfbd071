<script lang="ts">
  import type { Category } from '../lib/api/api';
  import { isFromDevice, sourceOf, type Sourced } from '../lib/incident/devices';
  import { sayName } from '../words/words.svelte';

  // Marks an incident that a device or program raised: nobody has seen what happened.
  const { of, category }: { of: Sourced | undefined; category: Category | undefined } = $props();
</script>

{#if of && isFromDevice(of)}<strong>{sayName('source', sourceOf(of, category))}</strong>{/if}

<style>
  strong {
    display: inline-block;
    flex: none;
    margin: 3px 6px 3px 0;
    padding: 0 6px;
    border-radius: 4px;
    box-shadow: inset 0 0 0 1.5px currentColor;
    white-space: nowrap;
  }
  :global(.drill) + strong {
    margin-left: 6px;
  }
</style>
