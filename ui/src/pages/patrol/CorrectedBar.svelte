<script lang="ts">
  import type { Shown } from '../../lib/api';
  import { correctedSinceAnswer } from '../../lib/corrections';
  import type { Desk } from '../../lib/desk.svelte';
  import Bar from '../../parts/Bar.svelte';
  import { categoryWords, placeWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';

  // Tells somebody who is on his way, with a tone, that the desk has corrected what it is or where.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  let read = $state<string>();
  const unread = $derived(correctedSinceAnswer(i, desk.session.person?.id) && i.corrected_at !== read ? i.corrected_at : undefined);

  $effect(() => {
    if (unread) desk.sound.play('assigned');
  });
</script>

{#if unread}
  <Bar kind="stale" role="alert">
    <span>{say('correct.told', { what: categoryWords(desk.county.category(i.category), i.category), place: placeWords(i.place, desk.county.gridName) })}</span>
    <button type="button" onclick={() => (read = unread)}>{say('app.ok')}</button>
  </Bar>
{/if}
