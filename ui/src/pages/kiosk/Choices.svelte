<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say } from '../../words/words.svelte';
  import { behind, buttonOf, type Door } from './doors';
  import { ease } from './ease.svelte';
  import Sheet from './Sheet.svelte';
  import Tile from './Tile.svelte';
  import type { Visit } from './visit.svelte';

  // The categories behind one button of the first page.
  const { desk, visit, door }: { desk: Desk; visit: Visit; door: Door } = $props();

  /** How many stand one below the other, and how many fit on a page in large mode. */
  const [few, largePage] = [3, 6];
  let from = $state(0);

  const all = $derived(behind(door, desk.county.categories, ease.large).map(buttonOf));
  const page = $derived(ease.large ? largePage : all.length);

  function back(): void {
    if (from) from -= page;
    else visit.home();
  }
</script>

<Sheet title={say(`door.${door}`)} close={back}>
  <ul class:many={all.length > few}>
    {#each all.slice(from, from + page) as button (button.id)}<li><Tile {button} {visit} small={all.length > few} /></li>{/each}
  </ul>
  {#if from + page < all.length}<button type="button" onclick={() => (from += page)}>{say('ease.next')} ›</button>{/if}
</Sheet>

<style>
  ul {
    flex: 1;
    display: grid;
    grid-auto-rows: 1fr;
    gap: 12px;
  }
  li {
    display: flex;
  }
  li :global(.tile) {
    background: var(--ground);
  }
  @media (min-width: 601px) {
    .many {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
</style>
