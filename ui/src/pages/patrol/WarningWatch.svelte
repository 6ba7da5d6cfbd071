<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Bar from '../../parts/Bar.svelte';
  import { warningHeadline } from '../../words/warning';
  import { say } from '../../words/words.svelte';
  import { Warned } from './warned.svelte';

  // Follows one person's warnings, whichever screen is open, and enters them in `all`. A bar tells of a change that he has not read.
  const { desk, all, listed, open }: {
    desk: Desk;
    all: Map<Desk, Warned>;
    /** His first page is open, which lists them. */
    listed: boolean;
    open: (id: string) => void;
  } = $props();

  const warned = new Warned(untrack(() => desk));

  onMount(() => {
    all.set(warned.desk, warned);
    return () => all.delete(warned.desk);
  });
</script>

{#each listed ? [] : warned.list.filter((w) => warned.isUnread(w)) as w (w.id)}
  <Bar kind={w.state === 'open' ? 'urgent' : 'plain'}>
    <span><strong>{w.terms.drill ? say('app.drill') : ''} {warningHeadline(w)}</strong></span>
    <button type="button" onclick={() => open(w.id)}>{say('warned.look')}</button>
  </Bar>
{/each}
