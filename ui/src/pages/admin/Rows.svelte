<script lang="ts" generics="T extends { id: string }">
  import type { Snippet } from 'svelte';

  // A table whose rows can be chosen. With wrap, a row's parts may take several lines; low rows are no higher than a button.
  interface Props {
    all: T[];
    chosen: string | undefined;
    choose: (id: string) => void;
    row: Snippet<[T]>;
    wrap?: boolean;
    low?: boolean;
  }
  const { all, chosen, choose, row, wrap = false, low = false }: Props = $props();
</script>

<ul>
  {#each all as one (one.id)}
    <li><button type="button" class={['tile', { wrap, low }]} aria-pressed={one.id === chosen} onclick={() => choose(one.id)}>{@render row(one)}</button></li>
  {/each}
</ul>

<style>
  ul {
    overflow: hidden;
    border-radius: 14px;
    background: var(--raised);
    box-shadow: var(--lift);
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  .tile {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 0 12px;
    width: 100%;
    border-radius: 0;
    outline-offset: -3px;
    box-shadow: none;
    text-align: left;
  }
  .tile:not(.low) {
    min-height: 50px;
  }
  .wrap {
    flex-wrap: wrap;
  }
  .tile[aria-pressed='true'] {
    box-shadow: inset 4px 0 var(--act);
    background: var(--chosen);
  }
</style>
