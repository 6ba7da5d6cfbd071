<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Bar from '../../parts/Bar.svelte';
  import { holdsWords, isOrder, warningHeadline } from '../../words/warning';
  import { say } from '../../words/words.svelte';
  import { Warned } from './warned.svelte';

  // Follows one person's warnings, whichever screen is open, and enters them in `all`. A bar tells of a change that he has not read, or a question.
  const { desk, all, listed, opened, open }: {
    desk: Desk;
    all: Map<Desk, Warned>;
    /** His first page is open, which lists them. */
    listed: boolean;
    opened: string | undefined;
    open: (id: string) => void;
  } = $props();

  const warned = new Warned(untrack(() => desk));

  onMount(() => {
    all.set(warned.desk, warned);
    return () => all.delete(warned.desk);
  });
</script>

{#each warned.list.filter((w) => w.id !== opened && (warned.asks(w) || (!listed && warned.isUnread(w)))) as w (w.id)}
  <Bar kind={w.state === 'open' && !w.terms.drill ? 'urgent' : 'plain'} rank={isOrder(w) ? 'order' : 'news'}>
    <span><strong>{w.terms.drill ? say('app.drill') : ''} {warningHeadline(w)}</strong>{#if w.state !== 'open'}<br />{holdsWords(w, warned.list)}{/if}</span>
    <button type="button" onclick={() => open(w.id)}>{say(warned.asks(w) ? 'warned.answer' : 'warned.look')}</button>
  </Bar>
{/each}
