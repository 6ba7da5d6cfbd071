<script lang="ts">
  import { untrack } from 'svelte';
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import Bar from '../parts/Bar.svelte';
  import { say } from '../words/words.svelte';
  import { givenSector, takesSectors } from './lead';
  import { heldSector } from '../lib/duty/ownsector';

  // Leads a searcher from any other screen to his sector, or to the one that waits for him.
  const { desk, incident: i, open }: { desk: Desk; incident: Shown; /** absent: the incident is on the screen */ open: (() => void) | undefined } = $props();

  const held = $derived(heldSector(desk, i.id));
  const free = $derived(Boolean(i.team?.free));
  const given = $derived(givenSector(desk, i));
  const waits = $derived(!held && free && takesSectors(desk, i));

  // One tone when sectors become free. Somebody who has just reported his own is looking at the screen.
  $effect(() => {
    if (free && untrack(() => waits && !given)) desk.sound.play('assigned');
  });

  $effect(() => {
    if (given) desk.sound.play('assigned');
  });
</script>

{#if open && (held || waits)}
  <Bar kind={held ? 'plain' : 'stale'} role={held ? 'status' : 'alert'} rank={held ? 'note' : 'news'}>
    <span><strong>{held ? say('team.now.held', { name: held.name }) : given ? say('team.now.offered', { name: given }) : say('team.waits')}</strong></span>
    <button type="button" onclick={open}>{say('team.open')}</button>
  </Bar>
{/if}
