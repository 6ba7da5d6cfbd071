<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { say } from '../words/words.svelte';
  import { sharedBars, type Rank } from './bars.svelte';

  // A warning or a question that concerns the whole page. Inside OneBar it waits for its turn. A child of class "whole" gets a
  // line of its own below the buttons.
  const { kind = 'plain', role = 'status', rank = 'news', label, children }: {
    kind?: 'plain' | 'stale' | 'silent' | 'order' | 'urgent';
    role?: 'status' | 'alert' | 'region';
    rank?: Rank;
    label?: string;
    children: Snippet;
  } = $props();

  const bars = sharedBars();
  const ranked = $derived(rank);
  const own = $derived({ rank: ranked });
  const waits = $derived(bars && bars.shown !== own);
  const others = $derived(bars ? bars.all.length - 1 : 0);

  $effect(() => {
    const bar = own;
    return untrack(() => bars?.join(bar));
  });
</script>

<div class={['bar', kind, { one: bars, waits, held: bars?.held }]} {role} aria-label={label}>
  {@render children()}
  {#if others > 0}<button type="button" class="next" aria-label={say('bar.next', { n: others })} onclick={() => bars?.next()}>+{others}</button>{/if}
</div>

<style>
  .bar {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: 6px 12px;
    padding: 6px 14px;
    background: var(--panel);
    color: var(--ink);
    border-bottom: 1px solid var(--edge);
    --edge: var(--line);
  }
  .bar > :global(span) {
    flex: 1 1 5em;
    overflow-wrap: anywhere;
  }
  .bar > :global(.whole) {
    flex-basis: 100%;
    order: 1;
    overflow-wrap: anywhere;
  }
  .one {
    grid-area: 1 / 1;
    align-content: center;
    gap: 2px 6px;
    min-height: 56px;
    margin: var(--around-bar, 0);
    padding: 6px 7px 6px 12px;
    border: 0;
    border-radius: 18px;
    box-shadow: inset 0 0 0 1.5px var(--edge);
    line-height: 1.3;
  }
  .one > :global(button) {
    padding: 2px 10px;
  }
  /* Bars that take turns keep the height of the tallest, so that nothing moves under a finger. */
  .waits {
    visibility: hidden;
  }
  .waits.held {
    display: none;
  }
  .stale {
    color: var(--stale-ink);
    background: var(--stale-ground);
    --edge: var(--stale);
  }
  .order {
    background: var(--honey-soft);
    --edge: var(--honey);
  }
  .urgent {
    background: var(--g1-soft);
    --edge: var(--g1);
  }
  /* Red in both themes: no alarm would be heard. */
  .silent {
    background: var(--panic);
    color: var(--on-panic);
    --edge: var(--panic);
  }
  .bar:not(.plain) > :global(button:not(.plain):not(.next):not(.act)) {
    background: var(--panel);
    color: var(--act);
    box-shadow: var(--lift);
  }
  .bar > .next {
    margin: 0 -6px;
    padding: 0;
    background: none;
    color: inherit;
  }
  .bar > :global(a) {
    display: inline-flex;
    align-items: center;
    min-height: 44px;
    color: inherit;
    font-weight: 700;
  }
</style>
