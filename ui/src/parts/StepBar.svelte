<script lang="ts">
  import type { Snippet } from 'svelte';

  // The foot of a phone's screen, in two columns. A paragraph and the button of class "big" take a whole row. It grows
  // upwards, so its last row never moves.
  const { children }: { children: Snippet } = $props();
</script>

<footer>{@render children()}</footer>

<style>
  footer {
    display: grid;
    flex: none;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 10px;
  }
  footer > :global(button) {
    min-height: 60px;
    padding: 2px 6px;
    border-radius: 16px;
    font-size: 20px;
    font-weight: 700;
    line-height: 1.15;
  }
  footer > :global(.big) {
    grid-column: 1 / -1;
    min-height: 72px;
    font-size: 26px;
  }
  footer > :global(.big + button:last-child:not(.hold)) {
    grid-column: 1 / -1;
  }
  footer > :global(.hold) {
    grid-column: 2;
  }
  footer > :global(p) {
    display: flex;
    grid-column: 1 / -1;
    align-items: center;
    justify-content: space-between;
    gap: 0 10px;
    line-height: 1.25;
  }
  footer > :global(p button) {
    flex: none;
    padding: 0 4px;
  }
  footer :global(small) {
    font-size: 17px;
    font-weight: 400;
  }
  footer :global(.big small) {
    display: block;
  }
  @media (max-height: 600px) {
    footer {
      gap: 8px;
    }
    footer > :global(button) {
      min-height: 52px;
      font-size: 18px;
    }
    footer > :global(.big) {
      min-height: 54px;
      font-size: 22px;
    }
  }
</style>
