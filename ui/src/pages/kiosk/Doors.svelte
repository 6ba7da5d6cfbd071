<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say } from '../../words/words.svelte';
  import { frontOf } from './doors';
  import { ease } from './ease.svelte';
  import Tile from './Tile.svelte';
  import type { Visit } from './visit.svelte';

  // The buttons that say what has happened, at a kiosk and on a resident's phone.
  const { desk, visit }: { desk: Desk; visit: Visit } = $props();
  const front = $derived(frontOf(desk.county.categories, ease.large));
</script>

<div class="doors" class:large={ease.large} role="group" aria-label={say('kiosk.choose')}>
  <ul class="main">
    {#each front.main as button (button.id)}<li><Tile {button} {visit} /></li>{/each}
  </ul>
  <ul class="rest">
    {#each front.urgent as button (button.id)}<li class="urgent"><Tile {button} {visit} small /></li>{/each}
    {#if front.village.length + front.offers.length}
      <li class="village">
        {#each front.village as button (button.id)}<div class="matters"><Tile {button} {visit} small /></div>{/each}
        {#each front.offers as button (button.id)}<div class="offer"><Tile {button} {visit} small /></div>{/each}
      </li>
    {/if}
  </ul>
</div>

<style>
  .doors {
    flex: 1 0 auto;
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  .main {
    flex: 3 0 auto;
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    grid-auto-rows: 1fr;
    gap: 12px;
  }
  .main:empty {
    display: none;
  }
  .rest {
    flex: 1 0 auto;
    display: flex;
    flex-wrap: wrap;
    gap: 12px;
  }
  li {
    display: flex;
    min-width: 0;
  }
  .urgent {
    flex: 1 1 auto;
  }
  .urgent :global(.drawing) {
    display: none;
  }
  .village {
    flex: 1 0 100%;
    gap: 12px;
  }
  .matters,
  .offer {
    flex: 1 1 auto;
    display: flex;
    min-width: 0;
  }
  .offer :global(.tile) {
    gap: 8px;
    padding: 8px 12px;
  }
  .offer :global(.drawing) {
    font-size: 13px;
  }
  .matters :global(strong) {
    font-size: 1.625rem;
  }
  @media (orientation: landscape) {
    .large .rest li {
      flex: 1 1 0;
    }
    .large .urgent :global(.drawing) {
      display: grid;
    }
    .large .rest :global(strong) {
      font-size: 1.5rem;
    }
  }
  @media (max-width: 600px) {
    .village {
      flex-wrap: wrap;
    }
    .matters {
      flex-basis: 100%;
    }
    .offer {
      flex-basis: 0;
    }
    .matters :global(strong) {
      font-size: 1.25rem;
    }
  }
</style>
