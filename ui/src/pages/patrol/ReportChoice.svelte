<script lang="ts">
  import { offered } from '../../lib/county/categories';
  import type { Category } from '../../lib/api/api';
  import Dialog from '../../parts/Dialog.svelte';
  import { say } from '../../words/words.svelte';
  import { behind, buttonOf, frontOf, type Button, type Door, type Front } from '../kiosk/doors';
  import Tile from '../kiosk/Tile.svelte';

  // What to report, by the kiosk's doors. The door for missing persons stands open: there every second counts.
  const { categories, kind, choose, close }: { categories: Category[]; kind: 'urgent' | 'village'; choose: (category: string) => void; close: () => void } = $props();

  let urgent = $derived(kind === 'urgent');
  let door = $state<Door>();
  const isDoor = (b: Button, id: Door): boolean => b.to.at === 'choices' && b.to.door === id;
  const buttons = $derived.by(() => {
    if (door) return behind(door, categories).map(buttonOf);
    // Staff also note their rounds, which residents do not.
    if (!urgent) return [...behind('village', categories), ...offered(categories).filter((c) => c.id === 'inspection')].map(buttonOf);
    const { main, rest } = frontOf(categories);
    const others = rest.filter((b) => !isDoor(b, 'village'));
    return [...main, ...others].flatMap((b) => (isDoor(b, 'missing') ? behind('missing', categories).map(buttonOf) : [b]));
  });

  function go(to: Front): void {
    if (to.at === 'choices') door = to.door;
    else if ('category' in to) choose(to.category);
  }
</script>

<Dialog title={door ? say(`door.${door}`) : say(urgent ? 'phone.report.urgent' : 'phone.report.village')} {close}>
  <ul>
    {#each buttons as button (button.id)}<li><Tile {button} {go} small /></li>{/each}
  </ul>
  {#if door}<button type="button" class="plain" onclick={() => (door = undefined)}>{say('app.back')}</button>
  {:else if !urgent}<button type="button" class="plain" onclick={() => (urgent = true)}>{say('phone.report.urgent')} ›</button>{/if}
</Dialog>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    grid-auto-rows: minmax(72px, auto);
    gap: 8px;
  }
  li {
    display: flex;
  }
  button {
    width: 100%;
    margin-top: 8px;
  }
  @media (max-width: 340px) {
    ul {
      grid-template-columns: minmax(0, 1fr);
      grid-auto-rows: minmax(52px, auto);
    }
  }
</style>
