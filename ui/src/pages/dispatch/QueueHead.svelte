<script lang="ts">
  import { tick } from 'svelte';
  import { say } from '../../words/words.svelte';
  import type { Listed } from './queue';

  // The queue's lists, and behind the lens its search field and the list of everything.
  let { list = $bindable(), typed = $bindable(), count, waiting, release, openFirst }: {
    list: Listed;
    typed: string;
    count: (of: Listed) => number;
    /** How many rows wait for the pointer to leave the queue. */
    waiting: number;
    release: () => void;
    /** Opens what the search has found. */
    openFirst: () => void;
  } = $props();

  const names = { open: 'queue.open', reopen: 'desk.queue.reopen', verify: 'desk.queue.verify', follow_up: 'desk.queue.follow_up' } as const;
  const lists = $derived((['open', 'reopen', 'verify', 'follow_up'] as const).filter((l) => l === 'open' || l === list || count(l) > 0));

  let searching = $state(false);
  let field = $state<HTMLInputElement>();

  export async function find(): Promise<void> {
    searching = true;
    await tick();
    field?.focus();
    field?.select();
  }

  function show(of: Listed): void {
    [list, typed, searching] = [of, '', of === 'all'];
  }

  const leave = (): void => show(list === 'all' ? 'open' : list);

  function keydown(e: KeyboardEvent): void {
    if (e.isComposing || (e.key !== 'Escape' && e.key !== 'Enter')) return;
    e.preventDefault();
    e.stopPropagation();
    field?.blur();
    if (e.key === 'Escape') leave();
    else if (typed.trim()) openFirst();
  }
</script>

<div class="head">
  <div class={['lists', { several: lists.length > 1 || searching }]} role="group" aria-label={say('desk.queue.lists')}>
    {#each lists as l (l)}
      <button type="button" class="plain list" aria-pressed={list === l && !typed} onclick={() => show(l)}>{say(names[l], { n: count(l) })}</button>
    {/each}
  </div>
  <button type="button" class="plain lens" aria-label={say('queue.find')} title="{say('queue.find')} /" aria-expanded={searching} onclick={() => (searching ? leave() : find())}>
    <svg viewBox="0 0 24 24" aria-hidden="true"><circle cx="10.5" cy="10.5" r="6.5" /><path d="m15.5 15.5 5 5" /></svg>
  </button>
  {#if waiting > 0}<button type="button" class="waiting" onclick={release}>{say('dispatch.queue.new', { n: waiting })}</button>{/if}
</div>
{#if searching}
  <div class="find several">
    <input bind:this={field} bind:value={typed} type="search" aria-label={say('desk.queue.find')} placeholder={say('desk.queue.find')} autocomplete="off" onkeydown={keydown} />
    <button type="button" class="plain list" aria-pressed={list === 'all' && !typed} onclick={() => show('all')}>{say('desk.queue.all')}</button>
  </div>
{/if}

<style>
  .head {
    position: relative;
    display: flex;
    align-items: flex-start;
    padding: 2px 8px 2px 13px;
  }
  .lists {
    flex: 1;
    display: flex;
    flex-wrap: wrap;
  }
  .list {
    flex: none;
    padding: 6px 7px;
    border-radius: 0;
    color: var(--quiet);
    font-weight: 400;
  }
  .list[aria-pressed='true'] {
    color: var(--ink);
    font-weight: 700;
  }
  .several [aria-pressed='true'] {
    box-shadow: inset 0 -3px 0 -1px var(--act);
  }
  .lens {
    display: grid;
    place-items: center;
    padding: 0;
  }
  svg {
    width: 20px;
    height: 20px;
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
  }
  /* It covers the head, so that the rows do not move. */
  .waiting {
    position: absolute;
    right: 8px;
    left: 8px;
    background: var(--honey);
    color: var(--on-honey);
  }
  .find {
    display: flex;
    gap: 4px;
    padding: 4px 8px 8px;
  }
</style>
