<script lang="ts">
  import { chosen, say } from '../../../words/words.svelte';
  import type { Clash } from './rulesmerge';

  // Names what another admin has just changed, and this one is about to overrule.
  const { clashes }: { clashes: Clash[] } = $props();

  function words({ title, theirs, ring }: Clash): string {
    const row = title[chosen.language];
    if (!theirs) return say('rules.clash.removed', { row });
    return say('rules.clash', { row, field: ring ? say('rules.ring', { n: ring }) : theirs.label[chosen.language], theirs: theirs.shown[chosen.language] });
  }
</script>

{#if clashes.length}
  <div class="notice">
    {#each clashes as clash, k (k)}<p>{words(clash)}</p>{/each}
  </div>
{/if}

<style>
  div {
    max-height: 20vh;
    overflow-y: auto;
  }
</style>
