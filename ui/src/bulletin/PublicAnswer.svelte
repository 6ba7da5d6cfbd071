<script lang="ts">
  import type { Desk } from '../lib/desk/desk.svelte';
  import { codeWords } from '../words/phrases';
  import { say } from '../words/words.svelte';

  // A proposal with its answer as the village reads them: on its page, and before they are released.
  const { desk, words, code, answer }: { desk: Desk; words: string; code: string; answer: string } = $props();
</script>

<p class="words">{words}</p>
<p><strong>{say('proposal.outcome', { outcome: codeWords(desk.county.category('proposal'), code) })}</strong> {answer}</p>

<style>
  p {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  .words {
    font-size: 1.1em;
    font-weight: 700;
  }
</style>
