<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say } from '../../words/words.svelte';
  import { behind, buttonOf, type Door } from './doors';
  import Sheet from './Sheet.svelte';
  import Tile from './Tile.svelte';
  import type { Visit } from './visit.svelte';

  // The categories behind one button of the first page.
  const { desk, visit, door }: { desk: Desk; visit: Visit; door: Door } = $props();

  /** How many stand one below the other. */
  const few = 3;
  const all = $derived(behind(door, desk.county.categories).map(buttonOf));
</script>

<Sheet title={say(`door.${door}`)} close={visit.home}>
  <div class={{ many: all.length > few }}>
    {#each all as button (button.id)}<Tile {button} go={(to) => visit.go(to)} small={all.length > few} />{/each}
  </div>
</Sheet>

<style>
  div {
    flex: 1 0 auto;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: 1fr;
    gap: 10px;
  }
  div :global(button.tile) {
    background: var(--ground);
    box-shadow: var(--outline, none);
  }
  .many :global(button.tile) {
    font-size: 1em;
  }
  @media (min-width: 601px) {
    .many {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
</style>
