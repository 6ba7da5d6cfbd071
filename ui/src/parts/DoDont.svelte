<script lang="ts">
  import type { Card } from '../lib/api/api';
  import { cardWords } from '../words/cards.svelte';
  import { say } from '../words/words.svelte';

  // What to do, in bold, and what not to do.
  const { card }: { card: Card | undefined } = $props();
</script>

<div class="card-words">
  {#if card?.do}<p><strong>{cardWords(card.do)}</strong></p>{/if}
  <p class="quiet">{cardWords(card?.dont) || say('card.observe')}</p>
</div>
