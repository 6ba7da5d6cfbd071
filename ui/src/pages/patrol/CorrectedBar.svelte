<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { correctedSinceAnswer } from '../../lib/incident/corrections';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { tab } from '../../lib/browser/storage';
  import Bar from '../../parts/Bar.svelte';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { whereWords } from '../../lib/desk/where';

  // Tells somebody who is on his way, with a tone, that the desk has corrected what it is or where.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const key = $derived(`hive.corrected.${desk.session.person?.id}.${i.id}`);
  /** The time of the correction that the person has dismissed. */
  let read = $derived(tab.read(key));
  const unread = $derived(correctedSinceAnswer(i, desk.session.person?.id) && i.corrected_at !== read ? i.corrected_at : undefined);

  $effect(() => {
    if (unread) desk.sound.play('assigned');
  });

  function dismiss(at: string): void {
    tab.write(key, at);
    read = at;
  }
</script>

{#if unread}
  <Bar kind="stale" role="alert">
    <span>{say('correct.told', { what: categoryWords(desk.county.category(i.category), i.category), place: whereWords(desk, i.place) })}</span>
    <button type="button" onclick={() => dismiss(unread)}>{say('app.ok')}</button>
  </Bar>
{/if}
