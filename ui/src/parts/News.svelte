<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import { additionsOf, wordsOf } from '../lib/talk/news';
  import { hourOf } from '../lib/time/times';
  import { say } from '../words/words.svelte';
  import Written from './Written.svelte';

  // What the reporter has added to his alarm, the newest first.
  const { incident: i }: { incident: Shown } = $props();
</script>

{#each additionsOf(i) as a (a.event)}
  <p><strong>{say('news.title')} <span class="figures">{hourOf(a.at)}</span></strong> <Written text={wordsOf(a)} /></p>
{/each}

<style>
  strong {
    color: var(--g2);
  }
</style>
