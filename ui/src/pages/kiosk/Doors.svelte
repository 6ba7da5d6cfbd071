<script lang="ts">
  import type { Category } from '../../lib/api/api';
  import { say } from '../../words/words.svelte';
  import { frontOf, type Button, type Front } from './doors';
  import Tile from './Tile.svelte';

  // The buttons that say what has happened, at a kiosk and on a phone. last: one more button for the lower row.
  const { categories, go, last }: { categories: Category[]; go: (to: Front) => void; last?: Button } = $props();
  const front = $derived(frontOf(categories));
</script>

<div class="doors" role="group" aria-label={say('kiosk.choose')}>
  <div class="main">
    {#each front.main as button (button.id)}<Tile {button} {go} />{/each}
  </div>
  <div class="rest">
    {#each last ? [...front.rest, last] : front.rest as button (button.id)}<Tile {button} {go} small />{/each}
  </div>
</div>

<style>
  .doors {
    flex: 1 0 auto;
    display: grid;
    grid-template: 1fr minmax(var(--big, 52px), auto) / minmax(0, 1fr);
    gap: var(--gap, 8px);
  }
  .main {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    grid-auto-rows: 1fr;
    gap: inherit;
  }
  /* Two phrases stand one below the other, however wide the door. */
  .main :global(strong) {
    max-width: min(7.5em, 100%);
  }
  .rest {
    display: flex;
    gap: inherit;
  }
  .rest :global(button.tile) {
    justify-content: center;
    gap: 0.3em;
    padding: 2px 4px;
    text-align: center;
  }
  :global(html[lang='en']) .rest :global(strong) {
    font-size: max(0.8em, 17px);
  }
  @media (orientation: portrait) {
    .main :global(button.tile) {
      flex-direction: column;
      justify-content: center;
      padding: 4px;
      text-align: center;
    }
  }
  /* The words stay, and the drawings give way. */
  @media (max-height: 620px) {
    .doors :global(span.drawing) {
      display: none;
    }
  }
</style>
